import { RE_CODE_WORD, RE_SHORT_HYPHENATED } from '../../components/slide-viewer/prevent-hyphen-breaks.ts'
import { replaceHtmlText } from './html-text.ts'

const VERBATIM_ELEMENTS = ['code', 'pre', 'svg', 'math', 'style', 'script', 'noscript']

const RE_CODE = /<pre[\s\S]*?<\/pre>|<code>([^<]*)<\/code>/g

function wrapMatches(text: string, pattern: RegExp): string {
  return text.replace(pattern, word => `<span class="whole">${word}</span>`)
}

/** Keeps short hyphenated words such as "node-2", and those of inline code, on one line. */
export function preventHyphenBreaks(html: string): string {
  return replaceHtmlText(html, VERBATIM_ELEMENTS, text => wrapMatches(text, RE_SHORT_HYPHENATED)).replace(
    RE_CODE,
    (element, code?: string) => (code ? `<code>${wrapMatches(code, RE_CODE_WORD)}</code>` : element),
  )
}
