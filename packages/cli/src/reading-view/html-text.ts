/** Reads and edits the text of HTML that Podium generated, in which every element is closed. */

const RE_TAG_OR_TEXT = /<(?:"[^"]*"|[^">])*>|[^<]+/g
const RE_BLOCK_END = /<(?:\/(?:p|li|tr|pre|h\d|div)|br)>/g
const RE_LABEL = /<text\b.*?<\/text>/gs
const RE_LABEL_LINE = /^<tspan\b.* (?:x|y|dy)=/s
const RE_ENTITY = /&(?:#(x[\da-f]+|\d+)|(amp|lt|gt|quot));/gi
const RE_INLINE_TAG = /^<\/?(?:[abis]|code|del|em|kbd|mark|span|strong|sub|sup)\b/
const UNSHOWN_ELEMENTS = ['svg', 'annotation', 'rp', 'rt']
const ENTITIES: Record<string, string> = { amp: '&', lt: '<', gt: '>', quot: '"' }

/** A word, and its offsets in the HTML. */
export interface HtmlWord {
  text: string
  start: number
  end: number
}

function decodeEntity(entity: string, code?: string, name?: string): string {
  return code ? String.fromCodePoint(Number(`0${code}`)) : (ENTITIES[name ?? ''] ?? entity)
}

/** Calls `replace` for each run of escaped text, and tells it whether the run is inside one of `elements`. */
function replaceRuns(
  html: string,
  elements: readonly string[],
  replace: (text: string, isInside: boolean) => string,
): string {
  let depth = 0
  return html.replace(RE_TAG_OR_TEXT, piece => {
    if (!piece.startsWith('<')) return replace(piece, depth > 0)
    const [, end, name = ''] = /^<(\/?)([\w-]+)/.exec(piece) ?? []
    if (elements.includes(name) && !piece.endsWith('/>')) depth += end ? -1 : 1
    return piece
  })
}

/** Replaces each run of escaped text that is outside the `skipped` elements. */
export function replaceHtmlText(html: string, skipped: readonly string[], replace: (text: string) => string): string {
  return replaceRuns(html, skipped, (text, isSkipped) => (isSkipped ? text : replace(text)))
}

/** Returns the visible text, with one line per paragraph, list item, table row or line of code. */
export function extractHtmlText(html: string): string {
  const separated = html
    .replace(/<pre[\s\S]*?<\/pre>|\n/g, match => (match === '\n' ? ' ' : match))
    .replace(RE_BLOCK_END, '$&\n')
    .replace(/<\/t[dh]>/g, '$& ')
  return replaceRuns(separated, UNSHOWN_ELEMENTS, (text, isHidden) => (isHidden ? '' : text))
    .replace(RE_TAG_OR_TEXT, piece => (piece.startsWith('<') ? '' : piece))
    .replace(RE_ENTITY, decodeEntity)
    .split('\n')
    .map(line => line.replace(/[ \t]+/g, ' ').trim())
    .filter(Boolean)
    .join('\n')
}

/** Lists the visible words. One may span inline tags. */
export function listHtmlWords(html: string): HtmlWord[] {
  const visible = replaceRuns(html, UNSHOWN_ELEMENTS, (text, isHidden) => (isHidden ? ' '.repeat(text.length) : text))
  const masked = visible.replace(RE_TAG_OR_TEXT, piece =>
    piece.startsWith('<') ? (RE_INLINE_TAG.test(piece) ? '<' : ' ').repeat(piece.length) : piece,
  )

  return Array.from(masked.matchAll(/[^\s<]+(?:<+[^\s<]+)*/g), ({ 0: word, index }) => ({
    text: word.replaceAll('<', '').replace(RE_ENTITY, decodeEntity),
    start: index,
    end: index + word.length,
  }))
}

/** Returns the text of each SVG `<text>` element, without the parts that a drawing hides at this step. */
export function listSvgLabels(html: string): string[] {
  const openElements: { isHidden: boolean }[] = []
  const visible = html.replace(RE_TAG_OR_TEXT, piece => {
    if (!piece.startsWith('<')) return openElements.some(({ isHidden }) => isHidden) ? '' : piece
    if (piece.startsWith('</')) openElements.pop()
    else if (!piece.endsWith('/>')) openElements.push({ isHidden: piece.includes(' visibility="hidden"') })
    return RE_LABEL_LINE.test(piece) ? ` ${piece}` : piece
  })
  return (visible.match(RE_LABEL) ?? []).map(extractHtmlText).filter(Boolean)
}
