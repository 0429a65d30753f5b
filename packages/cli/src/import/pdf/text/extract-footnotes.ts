import type { Footnote, Line, LineRun, TextPage } from './types.ts'
import { createLine, dropCharacters, getLines } from './build-lines.ts'
import { isSameSize } from './typography.ts'

const RE_LABEL = /^(\d{1,3}|[*∗†‡§¶]{1,3})(?:\.? |(?=\p{Lu}))(?=\S)/u
const MAX_FOOTNOTE_SCALE = 0.95

/** Finds a superscript with the footnote's label. One after a single letter or a digit is an exponent. */
function findReference(lines: Line[], note: Line, label: string): LineRun | undefined {
  const isReference = (run: LineRun, index: number, runs: LineRun[]) =>
    run.script === 'sup' &&
    !run.footnote &&
    run.text.trim().replace('∗', '*') === label.replace('∗', '*') &&
    /(?:\p{L}{2}|\d{4}|\p{P}) ?$/u.test(runs[index - 1]?.text ?? '')

  return lines.slice(0, lines.indexOf(note)).flatMap(line => line.runs.filter(isReference))[0]
}

function extractFromPage(page: TextPage, bodySize: number, footnotes: Footnote[]): void {
  const lines = getLines(page).filter(line => !line.isUncertain)
  const moved = new Set<unknown>()

  for (const [index, line] of lines.entries()) {
    if (line.baseline < page.height / 2) continue

    const [first] = line.runs
    const above = lines[index - 1]
    const isSmall = line.size < bodySize * MAX_FOOTNOTE_SCALE && !line.isCode
    // A wrapped line may start with a reference.
    const hasRaisedLabel = first!.script === 'sup' && !(above && !moved.has(above) && isNextLine(above, line))

    // A raised label may stand directly before a digit.
    const [prefix = '', label] = RE_LABEL.exec(first!.script ? `${first!.text.trim()} _` : line.text) ?? []
    const reference = label && (isSmall || hasRaisedLabel) ? findReference(lines, line, label) : undefined
    const text = dropCharacters(line.runs, first!.script ? first!.text.length : prefix.length)

    if (reference && text.length > 0) {
      reference.footnote = String(footnotes.length + 1)
      footnotes.push({ identifier: reference.footnote, lines: [createLine(text, page.number)] })
      moved.add(line)
    } else if (above && moved.has(above) && isNextLine(above, line)) {
      footnotes.at(-1)!.lines.push(line)
      moved.add(line)
    }
  }

  page.items = page.items.filter(item => !moved.has(item))
}

function isNextLine(above: Line, line: Line): boolean {
  const distance = line.baseline - above.baseline
  return isSameSize(above.size, line.size) && distance > 0 && distance < line.size * 1.6
}

/** Takes the footnotes out of their pages, so that they don't interrupt a paragraph, and marks their references. */
export function extractFootnotes(pages: TextPage[], bodySize: number): Footnote[] {
  const footnotes: Footnote[] = []
  for (const page of pages) extractFromPage(page, bodySize, footnotes)

  return footnotes
}
