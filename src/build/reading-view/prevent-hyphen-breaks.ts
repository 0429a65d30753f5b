import { RE_SHORT_HYPHENATED } from '../../components/slide-viewer/prevent-hyphen-breaks.ts'
import { replaceHtmlText } from './html-text.ts'

const VERBATIM_ELEMENTS = ['code', 'pre', 'svg', 'math', 'style', 'script', 'noscript']

/** Keeps short hyphenated words such as "node-2" on one line. Skips code, formulas, SVG and scripts. */
export function preventHyphenBreaks(html: string): string {
  return replaceHtmlText(html, VERBATIM_ELEMENTS, text =>
    text.replace(RE_SHORT_HYPHENATED, word => `<span class="whole">${word}</span>`),
  )
}
