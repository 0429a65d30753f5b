import type { Dialect } from './dialect.ts'
import { admonitionFences } from './admonition-fences.ts'
import { asciidoc } from './asciidoc.ts'
import { blogPlatforms } from './blog-platforms.ts'
import { citations } from './citations.ts'
import { colonDirectives } from './colon-directives.ts'
import { criticMarkup } from './critic-markup.ts'
import { deckset } from './deckset.ts'
import { docsify, javascriptInfo, microsoftLearn, vuepress } from './documentation-sites.ts'
import { github } from './github.ts'
import { html } from './html.ts'
import { includeLines } from './include-lines.ts'
import { kramdown } from './kramdown.ts'
import { latex } from './latex.ts'
import { liascript } from './liascript.ts'
import { localImages } from './local-images.ts'
import { mdx } from './mdx.ts'
import { mkdocs } from './mkdocs.ts'
import { myst } from './myst.ts'
import { obsidian } from './obsidian.ts'
import { org } from './org.ts'
import { pandoc } from './pandoc/pandoc.ts'
import { pdf } from './pdf/pdf.ts'
import { plainTextConventions } from './plain-text.ts'
import { quarto } from './quarto.ts'
import { remarkSlides } from './remark-slides.ts'
import { siteTemplates } from './site-templates.ts'
import { slidev } from './slidev.ts'

/**
 * All supported dialects. The first rule that matches wins, so syntax unique to one tool comes before syntax
 * that several share.
 */
export const dialects: readonly Dialect[] = [
  // Whole documents in other formats.
  asciidoc,
  org,
  pdf,
  // HTML, components and templates.
  html,
  mdx,
  siteTemplates,
  includeLines,
  // Articles and notes.
  localImages,
  citations,
  admonitionFences,
  myst,
  mkdocs,
  vuepress,
  docsify,
  latex,
  kramdown,
  pandoc,
  quarto,
  obsidian,
  criticMarkup,
  microsoftLearn,
  javascriptInfo,
  blogPlatforms,
  colonDirectives,
  github,
  // Slides and courses.
  remarkSlides,
  deckset,
  slidev,
  liascript,
  // Plain-text conventions.
  plainTextConventions,
]
