import { RE_SHORT_HYPHENATED } from '../../components/reader/prevent-hyphen-breaks.ts'

const RE_VERBATIM = /^<(\/?)(?:code|pre|svg|math|style|script|noscript)[\s>]/i

/** Keeps short hyphenated words such as "node-2" on one line. Skips code, formulas, SVG and scripts. */
export function preventHyphenBreaks(html: string): string {
  let depth = 0
  return html.replace(/<(?:"[^"]*"|[^">])*>|[^<]+/g, piece => {
    const [tag, end] = RE_VERBATIM.exec(piece) ?? []
    if (tag) depth += end ? -1 : 1
    return piece.startsWith('<') || depth > 0
      ? piece
      : piece.replace(RE_SHORT_HYPHENATED, word => `<span class="whole">${word}</span>`)
  })
}
