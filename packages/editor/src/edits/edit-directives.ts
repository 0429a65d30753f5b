import type { DirectivePosition, SlideRange, SourcePassage, SourceRange } from '#compiler/source'

/**
 * Inserts and removes the directives of docs/reference/directives.md. The functions take the article's text and
 * return the edited text; undo restores the previous text.
 */
const splice = (text: string, start: number, end: number, replacement: string) =>
  text.slice(0, start) + replacement + text.slice(end)

const RE_COMMENT = /<!--[\s\S]*?-->/g

/** Finds the range of the directives around a position. */
function findDirectiveRange(text: string, { at, side }: DirectivePosition): SourceRange {
  const above = side === 'above' ? /(?:<!--(?:(?!-->)[\s\S])*-->\s*)*$/.exec(text.slice(0, at))![0].length : 0
  const below = side === 'behind' ? 0 : /^(?:\s*<!--[\s\S]*?-->)*/.exec(text.slice(at))![0].length
  return { start: at - above, end: at + below }
}

/** Writes `slide: NAME` for a slide, replacing an existing directive of that name. */
export function setDirective(text: string, place: DirectivePosition, name: string, value = ''): string {
  const { at, side, of, nth } = place
  const scope = nth > 1 ? `this ${nth}, ` : 'this, '
  const prefix = `slide: ${of === 'one' ? scope : ''}${name}`
  const directive = `<!-- ${prefix}${value && ` ${value.trim()}`} -->`
  const { start, end } = findDirectiveRange(text, place)
  const old = [...text.slice(start, end).matchAll(RE_COMMENT)].find(([comment]) =>
    new RegExp(`^<!--\\s*${prefix}\\b`).test(comment),
  )
  if (old) return splice(text, start + old.index, start + old.index + old[0].length, directive)
  return splice(text, at, at, { below: `\n\n${directive}`, above: `${directive}\n\n`, behind: ` ${directive}` }[side])
}

const RE_KEY = /<!--\s*slide:\s*key\s*-->/g

/** Returns a paragraph's range, including a `slide: key` directive right before it. */
function includeLeadingKey(text: string, { start, end }: SourcePassage): SourceRange {
  return { start: /<!--\s*slide:\s*key\s*-->[ \t]*$/.exec(text.slice(0, start))?.index ?? start, end }
}

/** Counts the sentences of a paragraph that are marked with `slide: key`. */
export function countKeySentences(text: string, passage: SourcePassage): number {
  const { start, end } = includeLeadingKey(text, passage)
  return text.slice(start, end).match(RE_KEY)?.length ?? 0
}

/** Marks exactly these sentences of a paragraph with `slide: key`. They must be in source order. */
export function setKeySentences(text: string, passage: SourcePassage, sentences: SourceRange[]): string {
  const { start, end } = includeLeadingKey(text, passage)
  const cuts = [start, ...sentences.map(sentence => sentence.start), end]
  const parts = cuts.slice(1).map((cut, i) => text.slice(cuts[i], cut).replaceAll(RE_KEY, ''))
  return splice(text, start, end, parts.join('<!-- slide: key -->'))
}

/** Inserts `slide: break` before a passage. */
export function insertBreak(text: string, { start }: SourcePassage): string {
  const line = text.lastIndexOf('\n', start - 1) + 1
  return splice(text, line, line, '<!-- slide: break -->\n\n')
}

/** Inserts `slide: public` above a line. */
export function insertPublicMarker(text: string, line: number): string {
  const newline = text.includes('\r\n') ? '\r\n' : '\n'
  return text
    .split(/(?<=\n)/)
    .toSpliced(line - 1, 0, '<!-- slide: public -->', newline, newline)
    .join('')
}

/** Adds a line with `slide: hide start` above a range, and one with `slide: hide end` below it. */
export function insertRangeMarkers(text: string, { first, last }: SlideRange): string {
  const lines = text.split(/(?<=\n)/)
  const newline = text.includes('\r\n') ? '\r\n' : '\n'
  const hidden = lines.slice(first - 1, last).join('')
  const [ending = ''] = /\r?\n$/.exec(hidden) ?? []
  const marked = [
    '<!-- slide: hide start -->',
    hidden.slice(0, hidden.length - ending.length),
    '<!-- slide: hide end -->',
  ]
  return [...lines.slice(0, first - 1), marked.join(newline), ending, ...lines.slice(last)].join('')
}

/** Removes both markers of a hidden range, and the lines that they have to themselves. */
export function removeRangeMarkers(text: string, { start, end }: SourceRange): string {
  let content = text.slice(text.indexOf('-->', start) + '-->'.length, text.lastIndexOf('<!--', end - 1))
  if (/(?:^|\n)[ \t>]*$/.test(text.slice(0, start))) {
    const indent = start - text.lastIndexOf('\n', start) - 1
    content = content.replace(new RegExp(`^\\r?\\n[ \\t>]{${indent}}`), '')
  }
  if (/^(?:\r?\n|$)/.test(text.slice(end))) content = content.replace(/\r?\n[ \t>]*$/, '')
  return splice(text, start, end, content)
}

/** Removes a directive, and its blank line if it was on a line of its own. */
export function removeDirective(text: string, at: number, length: number): string {
  const isAlone = /\n\s*$/.test(text.slice(0, at)) && /^\s*\n/.test(text.slice(at + length))
  return isAlone ? text.slice(0, at).trimEnd() + text.slice(at + length) : splice(text, at, at + length, '')
}
