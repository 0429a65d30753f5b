/** Other tools put a slide's background in attributes and comments, which are removed. */
import type { BodyContext, ReadContext } from './context.ts'
import { reportProblem } from './report-problems.ts'
import { scanSource } from './scanner/scan-source.ts'

const BACKGROUND_SYNTAXES = [
  // Quarto, Pandoc and reveal.js. A plain `background` can also be a colour.
  /[{\s](?:data-)?background(?:-image=|=[^=]{1,500}\.(?:png|jpe?g|gif|svg|webp|avif)\b)/i,
  // remark and Marp
  /^(?:<!--\s*)?_?background-?image:[ "']*url\(/i,
]
const RE_COVER_BACKGROUND = /^\s+(?:data-)?background-image:/

const SLIDE_NOTICE =
  'this background image is left out. To fill a slide with it, write <!-- slide: layout photo --> and ![alt](path) below the heading'
const COVER_NOTICE = 'front matter: this background image is left out. To show it on the cover, write image: path'

export function reportSlideBackgrounds(context: BodyContext): void {
  const source = context.classified.conversion.before
  if (!/background/i.test(source)) return

  for (const [line, text] of scanSource(source).withoutCode.split('\n').entries()) {
    if (BACKGROUND_SYNTAXES.some(syntax => syntax.test(text)))
      reportProblem({ line, message: SLIDE_NOTICE, isNotice: true }, 'unsupported-markup', context)
  }
}

/** For Quarto's `title-slide-attributes`. `source` is the whole file. */
export function reportCoverBackground(source: string, { bodyLine, report }: ReadContext): void {
  const index = source.split('\n', bodyLine - 1).findIndex(line => RE_COVER_BACKGROUND.test(line))
  if (index >= 0) report.notify(index + 1, COVER_NOTICE, 'unsupported-markup')
}
