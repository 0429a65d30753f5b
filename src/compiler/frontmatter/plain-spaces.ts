/**
 * Spaces that keyboards write where a plain one is meant:
 * no-break (Alt and space on a Mac), narrow, wide (Japanese), and their kin.
 */
const OTHER = '\\u00A0\\u1680\\u2000-\\u200A\\u202F\\u205F\\u3000\\uFEFF'
const RE_ANY = new RegExp(`[${OTHER}]`)
const RE_ALL = new RegExp(`[${OTHER}]`, 'g')
const RE_FENCE = new RegExp(`^[ \\t>${OTHER}]*(\`{3,}(?!\`)|~{3,}(?!~))(.*)$`)
/** The marks that open a line, each with the space that makes it one; a task's box belongs to its mark. */
const RE_MARKS = new RegExp(
  `^(?:[ \\t${OTHER}]*(?:[>*+:-]|#{1,6}|\\d{1,9}[.)])(?=[ `
  + `\\t${OTHER}]|$))+[ \\t${OTHER}]*(?:\\[[ x${OTHER}]\\][ \\t${OTHER}])?`,
  'i',
)
const RE_MARGIN = new RegExp(`^[ \\t]*[${OTHER}][ \\t${OTHER}]*(?=(?:[*+>-]|\\d{1,9}[.)])[ \\t${OTHER}])`)
/** Lines of signs alone: below a table's head or a title, between paragraphs. */
const RE_RULE = new RegExp(`^[ \\t|:=\\-*_${OTHER}]+$`)
/** `##Title`, as older kinds of Markdown have it; with a single # it is a word to be found by. */
const RE_TIGHT_HEADING = /^(#{2,6})(?=\p{L})/u

const RE_KEY = new RegExp(`^[ \\t${OTHER}]*(?:-[ ${OTHER}]+)?(?:[\\w-]+:[ ${OTHER}]+)?`, 'gm')

/** Front matter in which plain spaces stand before and after its keys. */
export function plainKeys(raw: string): string {
  return RE_ANY.test(raw) ? raw.replace(RE_KEY, opening => opening.replace(RE_ALL, ' ')) : raw
}

/**
 * A text in which plain spaces stand where Markdown asks for them: after the marks that open a line, and before them.
 * Spaces within sentences, and in code, are the author's.
 */
export function plainSpaces(text: string): string {
  if (!RE_ANY.test(text) && !/^#{2,6}\p{L}/mu.test(text))
    return text
  let fence = ''
  const plain = (words: string) => words.replace(RE_ALL, ' ')
  return text.split('\n').map((line) => {
    const [, mark = '', info = ''] = RE_FENCE.exec(line) ?? []
    if (fence !== '') {
      const isEnd = mark.startsWith(fence) && info.trim() === ''
      fence = isEnd ? '' : fence
      return isEnd ? plain(line) : line
    }
    if (mark !== '' && !(mark.startsWith('`') && info.includes('`'))) {
      fence = mark
      return plain(line)
    }
    return RE_RULE.test(line)
      ? plain(line)
      : line.replace(RE_MARKS, plain).replace(RE_MARGIN, plain).replace(RE_TIGHT_HEADING, '$1 ')
  }).join('\n')
}
