import type { Dialect } from './dialect.ts'
import { admonitionFences } from './admonition-fences.ts'
import { pandoc } from './pandoc/pandoc.ts'
import { siteTemplates } from './site-templates.ts'
import { theorems } from './theorems.ts'

/** Quarto, R Markdown and bookdown. */
export const quarto: Dialect = {
  name: 'quarto',
  selectors: {
    fileName: /\.(?:qmd|rmd|rmarkdown)$/i,
    projectFiles: ['_quarto.yml', '_quarto.yaml', '_bookdown.yml'],
    frontmatter:
      /^(?:execute|knitr):|^output:\s+(?:\w+::\w|\w+_(?:document|presentation)\b)|^format:\s+[\w-]*revealjs/m,
    fence: /^`+\{(?:r|python|julia|ojs)[\s,}]|^:+\{\.(?:callout-|panel-tabset)/,
  },
  extends: [pandoc, siteTemplates, admonitionFences, theorems],
}
