// oxlint-disable-next-line no-control-regex
const RE_ANSI_ESCAPE = /\u001B\[[\d;]*[a-z]/gi

/** Removes byte order marks, carriage returns, ANSI colours and NUL characters, and normalizes to NFC. */
export function normalizeSource(text: string): string {
  return text
    .toWellFormed()
    .normalize('NFC')
    .replace(/^\uFEFF+/, '')
    .replace(/\r\n?/g, '\n')
    .replace(RE_ANSI_ESCAPE, '')
    .replace(/\0/g, '')
}

/** Spaces often typed instead of a plain one: non-breaking (Option+Space on a Mac), narrow, ideographic and similar. */
const UNICODE_SPACES = '\\u00A0\\u1680\\u2000-\\u200A\\u202F\\u205F\\u3000\\uFEFF'
const RE_ANY = new RegExp(`[${UNICODE_SPACES}]`)
const RE_ALL = new RegExp(`[${UNICODE_SPACES}]`, 'g')
const RE_FENCE = new RegExp(`^[ \\t>${UNICODE_SPACES}]*(\`{3,}(?!\`)|~{3,}(?!~))(.*)$`)
/** Block markers at the start of a line, with their trailing space and a task list checkbox. */
const RE_LINE_MARKERS = new RegExp(
  `^(?:[ \\t${UNICODE_SPACES}]*(?:[>*+:-]|#{1,6}|\\d{1,9}[.)])(?=[ ` +
    `\\t${UNICODE_SPACES}]|$))+[ \\t${UNICODE_SPACES}]*(?:\\[[ x${UNICODE_SPACES}]\\][ \\t${UNICODE_SPACES}])?`,
  'i',
)
const RE_MARGIN = new RegExp(
  `^[ \\t]*[${UNICODE_SPACES}][ \\t${UNICODE_SPACES}]*(?=(?:[*+>-]|\\d{1,9}[.)])[ \\t${UNICODE_SPACES}])`,
)
/** A table delimiter row, a setext underline or a thematic break. */
const RE_RULE = new RegExp(`^[ \\t|:=\\-*_${UNICODE_SPACES}]+$`)
/** `##Title`, which older Markdown accepts. With a single # it is a hashtag. */
export const RE_TIGHT_HEADING = /^(#{2,6})(?=\p{L})/u
/** A sentence or several tags, as in `##ing is a suffix.` */
const RE_NOT_A_TITLE = /^#+\p{Ll}.*[.,;]$|\s#+\p{L}/u

const RE_KEY = new RegExp(
  `^[ \\t${UNICODE_SPACES}]*(?:-[ ${UNICODE_SPACES}]+)?(?:[\\w-]+:[ ${UNICODE_SPACES}]+)?`,
  'gm',
)

/** Normalizes the spaces around frontmatter keys. */
export function normalizeKeySpaces(raw: string): string {
  return RE_ANY.test(raw) ? raw.replace(RE_KEY, opening => opening.replace(RE_ALL, ' ')) : raw
}

/** Normalizes the spaces around block markers, where Markdown requires plain ones. Prose and code are unchanged. */
export function normalizeMarkerSpaces(text: string): string {
  if (!RE_ANY.test(text) && !/^#{2,6}\p{L}/mu.test(text)) return text
  let fence = ''
  const toAsciiSpaces = (part: string) => part.replace(RE_ALL, ' ')
  return text
    .split('\n')
    .map(line => {
      const [, marker = '', info = ''] = RE_FENCE.exec(line) ?? []
      if (fence !== '') {
        const isEnd = marker.startsWith(fence) && info.trim() === ''
        fence = isEnd ? '' : fence
        return isEnd ? toAsciiSpaces(line) : line
      }
      if (marker !== '' && !(marker.startsWith('`') && info.includes('`'))) {
        fence = marker
        return toAsciiSpaces(line)
      }
      if (RE_RULE.test(line)) return toAsciiSpaces(line)
      if (RE_TIGHT_HEADING.test(line) && !RE_NOT_A_TITLE.test(line)) return line.replace(RE_TIGHT_HEADING, '$1 ')

      return line.replace(RE_LINE_MARKERS, toAsciiSpaces).replace(RE_MARGIN, toAsciiSpaces)
    })
    .join('\n')
}
