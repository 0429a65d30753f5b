import type { Dialect, Syntax } from './dialect.ts'
import { admonitionFences } from './admonition-fences.ts'
import { asciidoc } from './asciidoc.ts'
import { attributes } from './attributes.ts'
import { blogPlatforms } from './blog-platforms.ts'
import { citations } from './citations.ts'
import { containers, directives } from './colon-directives.ts'
import { components } from './components.ts'
import { criticMarkup } from './critic-markup.ts'
import { crossReferences } from './cross-references.ts'
import { deckset } from './deckset.ts'
import { docsify, javascriptInfo, microsoftLearn, vuepress } from './documentation-sites.ts'
import { figures } from './figures.ts'
import { github } from './github.ts'
import { hedgedoc } from './hedgedoc.ts'
import { highlights } from './highlights.ts'
import { html } from './html.ts'
import { includeLines } from './include-lines.ts'
import { kramdown } from './kramdown.ts'
import { latex } from './latex.ts'
import { liascript } from './liascript.ts'
import { localImages } from './local-images.ts'
import { looseEmphasis } from './loose-emphasis.ts'
import { mathFences } from './math-fences.ts'
import { mdx } from './mdx.ts'
import { mkdocs } from './mkdocs.ts'
import { myst } from './myst.ts'
import { notion } from './notion.ts'
import { obsidian } from './obsidian.ts'
import { org } from './org.ts'
import { definitionLists } from './pandoc/definition-lists.ts'
import { inlineFootnotes } from './pandoc/inline-footnotes.ts'
import { pandoc } from './pandoc/pandoc.ts'
import { superscripts } from './pandoc/superscripts.ts'
import { pdf } from './pdf/pdf.ts'
import { plainTextConventions } from './plain-text.ts'
import { quarto } from './quarto.ts'
import { remarkSlides } from './remark-slides.ts'
import { siteGenerators } from './site-generators.ts'
import { siteTemplates } from './site-templates.ts'
import { slidev } from './slidev.ts'
import { tableOfContents } from './table-of-contents.ts'
import { theorems } from './theorems.ts'

/**
 * The dialects, and the syntax that applies to every file. The first rule that matches wins, so syntax unique to one
 * tool comes before syntax that several share.
 */
export const syntaxes: readonly Syntax[] = [
  // Whole documents in other formats.
  asciidoc,
  org,
  pdf,
  // HTML, components and templates.
  notion,
  html,
  components,
  mdx,
  siteTemplates,
  includeLines,
  ...siteGenerators,
  // Articles and notes.
  localImages,
  citations,
  admonitionFences,
  myst,
  mkdocs,
  tableOfContents,
  vuepress,
  docsify,
  latex,
  theorems,
  kramdown,
  mathFences,
  pandoc,
  definitionLists,
  inlineFootnotes,
  superscripts,
  attributes,
  figures,
  quarto,
  crossReferences,
  obsidian,
  highlights,
  criticMarkup,
  microsoftLearn,
  javascriptInfo,
  blogPlatforms,
  hedgedoc,
  directives,
  containers,
  github,
  // Slides and courses.
  remarkSlides,
  deckset,
  slidev,
  liascript,
  // Plain-text conventions.
  plainTextConventions,
  looseEmphasis,
]

export function isDialect(syntax: Syntax): syntax is Dialect {
  return 'selectors' in syntax
}

export const dialects: readonly Dialect[] = syntaxes.filter(isDialect)
