/** Adapts the Markdown of a cell, which Jupyter renders on its own and more leniently. */
import type { Nodes } from 'mdast'
import { parseCached, RE_SPEAKER_LINE, toPlainText } from '#compiler/source'

/** A line with only images or line breaks, directly above text. CommonMark would read that text as HTML too. */
const RE_TAG_LINE = /^((?:<(?:img|br|hr)\b[^<>]*>[ \t]*)+\n)(?=[ \t]*[^\s<])/gim
const RE_STEP = /^(\p{L}+ \d[\d.]{0,5}?)[.:)] +(?=\p{L})/u
/** What may start private content, whose extent depends on the headings. */
const RE_PRIVATE_START = /<!--|%%|:::|<(?:details|aside)\b|\bhidden\b|display: ?none/i
const RE_HIDES_SECTION = /<!--\s*slide:[^>]*\bhide\b|\{[^{}\n]*hidden/
const RE_MACRO = /\\(?:(?:re)?newcommand|g?def|DeclareMathOperator)\b/
/** In characters. */
const MAX_TITLE_LENGTH = 60
const MAX_CELLS_BEFORE_TITLE = 2

interface Edit {
  start: number
  end: number
  text: string
}

const getRange = ({ position }: Nodes) => ({ start: position?.start.offset ?? 0, end: position?.end.offset ?? 0 })

function applyEdits(markdown: string, edits: Edit[]): string {
  const pieces = edits.map(({ start, text }, at) => markdown.slice(edits[at - 1]?.end ?? 0, start) + text)
  return pieces.join('') + markdown.slice(edits.at(-1)?.end ?? 0)
}

export function separateTagsFromText(markdown: string): string {
  const blocks = parseCached(markdown).children.filter(({ type }) => type === 'html')
  const edits = blocks.map(getRange).map(range => ({
    ...range,
    text: markdown.slice(range.start, range.end).replace(RE_TAG_LINE, (line, _, at) => (at === 0 ? `${line}\n` : line)),
  }))
  return applyEdits(markdown, edits)
}

/**
 * Notebook authors use headings for large type. A whole sentence becomes a paragraph. On a slide that the author has
 * marked, a heading after the title becomes a bold line, so that it starts no other slide.
 */
export function demoteHeadings(markdown: string, keeps: 'all' | 'first' | 'none'): string {
  const edits = parseCached(markdown).children.flatMap((block, at): Edit[] => {
    const [first, last] = block.type === 'heading' ? [block.children[0], block.children.at(-1)] : []
    if (block.type !== 'heading' || !first || !last) return []
    const title = toPlainText(block)
    const isSentence = block.depth > 2 && title.length > MAX_TITLE_LENGTH && /[.?!:]$/.test(title)
    const isInner = block.depth > 1 && (keeps === 'none' || (keeps === 'first' && at > 0))
    if ((!isSentence && !isInner) || /\{#[^{}]*\}$/.test(title)) return []
    const content = markdown
      .slice(getRange(first).start, getRange(last).end)
      .replace(/^(\d+)([.)] )/, isSentence ? '$1\\$2' : '$&')
    // "Step 5." remains the title of its cells.
    const [step, label] = (isInner ? undefined : RE_STEP.exec(content)) ?? []
    if (step)
      return [{ ...getRange(block), text: `${'#'.repeat(block.depth)} ${label}\n\n${content.slice(step.length)}\n` }]
    const isPlain = isSentence || block.children.some(({ type }) => type === 'strong')
    return [{ ...getRange(block), text: `\n${isPlain ? content : `**${content}**`}\n` }]
  })
  return applyEdits(markdown, edits)
}

/**
 * Moves the first heading above a logo or a licence line, so that it is the title and not a section.
 * @param cells the Markdown of each cell
 */
export function hoistTitle(cells: string[]): string[] {
  for (const [index, markdown] of cells.slice(0, MAX_CELLS_BEFORE_TITLE + 1).entries()) {
    const heading = parseCached(markdown).children.find(block => block.type === 'heading')
    const { start, end } = heading ? getRange(heading) : { start: markdown.length, end: 0 }
    const before = markdown.slice(0, start)
    const hasNotes = before.split('\n').some(line => RE_SPEAKER_LINE.test(line))
    if (hasNotes || RE_PRIVATE_START.test(before)) break
    if (!heading) continue
    // A hidden section would take the text before it along.
    const [section = ''] = [markdown.slice(start), ...cells.slice(index + 1)].join('\n').split(/\n#{1,6} /, 1)
    if (heading.depth > 1 || index + start === 0 || RE_HIDES_SECTION.test(section)) break
    return [markdown.slice(start, end), ...cells.with(index, markdown.slice(0, start) + markdown.slice(end))]
  }
  return cells
}

/** Returns the formulas of a hidden cell that only define macros, which visible cells need. */
export function extractMacros(markdown: string): string {
  const formulas = Array.from(markdown.matchAll(/\$\$?([^$]+)\$\$?/g), ([, tex = '']) => tex)
  const definitions = formulas.flatMap(tex =>
    tex.split('\n').filter(line => RE_MACRO.test(line) && /^\s*\\/.test(line)),
  )
  const isBalanced = (line: string) => line.split('{').length === line.split('}').length
  const lines = definitions.filter(isBalanced).map(line => line.trim())
  return lines.length > 0 ? `$$\n${lines.join('\n')}\n$$` : ''
}
