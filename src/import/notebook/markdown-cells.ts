/** Adapts the Markdown of a cell, which Jupyter renders on its own and more leniently. */
import type { Html, Nodes } from 'mdast'
import { parseCached, toPlainText } from '#compiler/source'

/** A line with only images or line breaks, directly above text. CommonMark would read that text as HTML too. */
const RE_TAG_LINE = /^((?:<(?:img|br|hr)\b[^<>]*>[ \t]*)+\n)(?=[ \t]*[^\s<])/gim
const RE_EXERCISE = /^\W*(?:exerci[sc]e|task|problem|challenge|your turn|homework|übung|aufgabe|ejercicio)/i
/** A Bootstrap alert with one paragraph that reads the same as HTML and as Markdown. */
const RE_PLAIN_ALERT = /^(<div class="alert[\w -]*">)((?:[^<*_`[\\$~|#]|<\/?(?:b|strong|i|em|code)>)+)<\/div>$/
const RE_MACRO = /\\(?:(?:re)?newcommand|g?def|DeclareMathOperator)\b/
/** In characters. */
const MAX_TITLE_LENGTH = 60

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
    const isPlain = isSentence || block.children.some(({ type }) => type === 'strong')
    return [{ ...getRange(block), text: `\n${isPlain ? content : `**${content}**`}\n` }]
  })
  return applyEdits(markdown, edits)
}

/**
 * Marks every sentence of an exercise with `slide: key`, so that none is left off its slide.
 * @param markdown the cell
 * @param state shared by all cells, because an exercise with a heading lasts until the next heading
 * @param state.isInExercise whether the previous cell ended inside one
 */
export function pinExerciseText(markdown: string, state: { isInExercise: boolean }): string {
  let isExercise = state.isInExercise
  const edits = parseCached(markdown).children.flatMap((block): Edit[] => {
    const isLabel = block.type === 'paragraph' && block.children[0]?.type === 'strong'
    if (block.type === 'heading') isExercise = state.isInExercise = RE_EXERCISE.test(toPlainText(block))
    else if (isLabel) isExercise ||= RE_EXERCISE.test(toPlainText(block))
    if (block.type === 'html') return pinAlertText(block, isExercise)
    if (!isExercise || block.type !== 'paragraph' || block.children[0]?.type === 'image') return []
    const { start, end } = getRange(block)
    // Dialects read these at the start of a line.
    if (/^(?:[$:\\]|!!!|\?\?\?|Speaker|Notes?\b)/i.test(markdown.slice(start, end))) return []
    const sentences = block.children.flatMap(child => {
      const range = getRange(child)
      const ends = child.type === 'text' ? [...markdown.slice(range.start, range.end).matchAll(/[.!?]\s+/g)] : []
      return ends.map(({ index, 0: { length } }) => range.start + index + length)
    })
    const isInFormula = (at: number) => markdown.slice(start, at).split(/\$+/).length % 2 === 0
    return [start, ...sentences.filter(at => !isInFormula(at))].map(at => ({
      start: at,
      end: at,
      text: '<!-- slide: key -->',
    }))
  })
  return applyEdits(markdown, edits)
}

/** Directives aren't read inside HTML, so the alert's text becomes a Markdown paragraph. */
function pinAlertText(block: Html, isExercise: boolean): Edit[] {
  const [, tag, content = ''] = RE_PLAIN_ALERT.exec(block.value.trim()) ?? []
  const text = content
    .replaceAll(/\s+/g, ' ')
    .trim()
    .replace(/^<(b|strong)>([^<]*[^<\s])<\/\1>(?=[\s:.])/, '**$2**')
  if (!tag || !/^(?:\*\*)?\p{L}/u.test(text) || !(isExercise || RE_EXERCISE.test(text))) return []
  return [{ ...getRange(block), text: `${tag}\n\n${pinExerciseText(text, { isInExercise: true })}\n\n</div>` }]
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
