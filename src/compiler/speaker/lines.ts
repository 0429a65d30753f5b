/** Lines that part slides: of reveal.js, remark, Deckset, Marp and GitPitch, and of converters. */
const RE_SEPARATOR = /^(?:-{2,4}|\+{3}|<!--\s*slide number:\s*\d+\s*-->|<!--\s*slide:\s*break\b.*-->)[ \t]*$/i
const RE_HEADING = /^#{1,6}[ \t]/

/** A text by its lines, counted from 0, with what ends notes. */
export interface Lines {
  text: string
  lines: string[]
  /** Where each line begins in the text. */
  starts: number[]
  isCode: (line: number) => boolean
  isHeading: (line: number) => boolean
  /** Lines between slides. */
  separators: Set<number>
  /**
   * The next line, from one on, that begins another slide; of a part, a heading does too; of a paragraph, a blank line.
   */
  endOf: Record<'slide' | 'part' | 'paragraph', (from: number) => number>
}

/**
 * Reads a text's lines.
 * @param text Markdown
 * @param codeAt the end of the code that a place lies in, if it does
 */
export function linesOf(text: string, codeAt: (offset: number) => number | undefined): Lines {
  const lines = text.split('\n')
  const starts = startsOf(lines)
  const isCode = (line: number) => codeAt(starts[line]! + lines[line]!.search(/\S|$/)) !== undefined
  const isHeading = (line: number) => RE_HEADING.test(lines[line]!) && !isCode(line)
  const separators = new Set(lines.flatMap((line, at) => RE_SEPARATOR.test(line) && !isCode(at) ? [at] : []))
  const endOf = {
    slide: nextWhere(lines, at => separators.has(at)),
    part: nextWhere(lines, at => separators.has(at) || isHeading(at)),
    paragraph: nextWhere(lines, at => separators.has(at) || lines[at]!.trim() === ''),
  }
  return { text, lines, starts, isCode, isHeading, separators, endOf }
}

/** Where each line begins. */
export function startsOf(lines: string[]): number[] {
  let next = 0
  return lines.map(({ length }) => {
    const start = next
    next += length + 1
    return start
  })
}

/** Finds the next line, from one on, that is an end; the number of lines where none is. */
function nextWhere(lines: string[], isEnd: (line: number) => boolean): (from: number) => number {
  const ends = Array.from<number>({ length: lines.length + 1 }).fill(lines.length)
  for (let at = lines.length - 1; at >= 0; at--)
    ends[at] = isEnd(at) ? at : ends[at + 1]!
  return from => ends[Math.min(from, lines.length)]!
}
