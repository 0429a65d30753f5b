import type { Dialect } from './dialect.ts'
import { asTyped } from './as-typed.ts'
import { asciidoc } from './asciidoc.ts'
import { boxFences } from './box-fences.ts'
import { criticMarkup } from './critic-markup.ts'
import { deckset } from './deckset.ts'
import { directives } from './directives.ts'
import { docsify } from './docsify.ts'
import { github } from './github.ts'
import { html } from './html.ts'
import { inclusions } from './inclusions.ts'
import { javascriptInfo } from './javascript-info.ts'
import { kramdown } from './kramdown.ts'
import { latex } from './latex.ts'
import { liascript } from './liascript.ts'
import { mdx } from './mdx.ts'
import { microsoftLearn } from './microsoft-learn.ts'
import { mkdocs } from './mkdocs.ts'
import { myst } from './myst.ts'
import { obsidian } from './obsidian.ts'
import { org } from './org.ts'
import { pandoc } from './pandoc/pandoc.ts'
import { pdf } from './pdf/pdf.ts'
import { quarto } from './quarto.ts'
import { remark } from './remark.ts'
import { siteTemplates } from './site-templates.ts'
import { slidev } from './slide-heads.ts'
import { vuepress } from './vuepress.ts'
import { webEditors } from './web-editors.ts'

/**
 * All that is read beside Markdown, a file a tool. Where two know a line or a mark, the first has it:
 * what one tool alone writes so comes before what several do.
 */
export const dialects: readonly Dialect[] = [
  // Whole texts in another language.
  asciidoc,
  org,
  pdf,
  // What stands around Markdown.
  html,
  mdx,
  siteTemplates,
  inclusions,
  // Articles and notes.
  boxFences,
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
  webEditors,
  directives,
  github,
  // Slides and courses.
  remark,
  deckset,
  slidev,
  liascript,
  // What no tool writes.
  asTyped,
]
