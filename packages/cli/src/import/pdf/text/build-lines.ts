/** Groups a page's runs into lines. Content-stream order is kept, because it follows the columns. */
import type { PdfPage, TextRun } from '../pages/types.ts'
import type { Figure, Line, LineRun, TextPage } from './types.ts'
import { findCommonest } from './typography.ts'

/** In em. Justified text has narrower spaces. */
const WIDE_GAP = 2
const MIN_SPACE = 0.15
const MAX_SCRIPT_SCALE = 0.9
const MIN_SCRIPT_SHIFT = 0.08
const RE_URL = /^https?:\S+$/
const RE_WORD = /[\p{L}\p{N}]/u

/** Starts in a script that has no spaces between words. */
export const RE_UNSPACED =
  /^[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Thai}\u3000-\u303F\u30FC\uFF00-\uFF60]/u

export const getLines = ({ items }: TextPage): Line[] => items.filter(item => item.type === 'line')

function continuesLine(runs: TextRun[], run: TextRun): boolean {
  const last = runs.at(-1)!
  const size = Math.max(last.size, run.size)
  const isLevel = [runs[0]!, last].some(({ baseline }) => Math.abs(baseline - run.baseline) < size * 0.65)

  // A subscript starts where the superscript above it does.
  return isLevel && run.left > last.left - size * 0.3
}

export function createLine(runs: TextRun[], page: number): Line {
  const size = findCommonest(runs.map(run => [run.size, run.text.length]))!
  const mainRuns = runs.filter(run => run.size >= size * MAX_SCRIPT_SCALE)
  const baseline = findCommonest(mainRuns.map(run => [run.baseline, run.text.length]))!
  const getGapAfter = (index: number) => ((runs[index + 1]?.left ?? -Infinity) - runs[index]!.right) / size

  const lineRuns = runs.map((run, index): LineRun => {
    const isScript = run.size < size * MAX_SCRIPT_SCALE && Math.abs(run.baseline - baseline) > size * MIN_SCRIPT_SHIFT
    const script = run.baseline < baseline ? 'sup' : 'sub'
    const needsSpace = getGapAfter(index) > MIN_SPACE && !run.text.endsWith(' ')
    // Some fonts name their hyphen as the soft one.
    const text = run.text.replaceAll('\u00AD', '-')
    return { ...run, text: needsSpace ? `${text} ` : text, script: isScript ? script : undefined }
  })
  const words = lineRuns.filter(run => !run.script && RE_WORD.test(run.text))
  const text = lineRuns.map(run => run.text).join('')

  const isColored = words.every(run => run.isColored && !run.url) && !text.includes('://')

  return {
    type: 'line',
    runs: lineRuns,
    text: text.replaceAll(/\s+/g, ' ').trim(),
    page,
    left: runs[0]!.left,
    right: runs.at(-1)!.right,
    baseline,
    size,
    isBold: words.length > 0 && (words.every(run => run.font.isBold) || isColored),
    isCode: runs[0]!.font.isMonospace && words.every(run => run.font.isMonospace) && !RE_URL.test(text),
    isUncertain: runs[0]!.isUncertain,
    // The gap after the first run may follow a list marker or a heading's number.
    hasGap: runs.some((run, index) => getGapAfter(index) > WIDE_GAP * (index === 0 && run.text.length < 8 ? 2 : 1)),
  }
}

/** Browsers and word processors may draw a box or a footer first. In one column, its position says where it belongs. */
function sortSingleColumn(items: TextPage['items']): TextPage['items'] {
  const getTop = (item: Line | Figure): number => (item.type === 'line' ? item.baseline - 0.7 * item.size : item.top)
  const sorted = items.toSorted((a, b) => getTop(a) - getTop(b))
  const lines = sorted.filter(item => item.type === 'line')
  const [widest] = lines.toSorted((a, b) => b.right - b.left - (a.right - a.left))
  const isInColumn = (line: Line, index: number): boolean =>
    line.left < widest!.right && line.right > widest!.left && getTop(line) > (lines[index - 1]?.baseline ?? -Infinity)

  return lines.every(isInColumn) ? sorted : items
}

/** Uncertain lines come last, so that they share neither a line nor a paragraph with visible text. */
export function buildLines({ number, width, height, runs, figures }: PdfPage): TextPage {
  const figuresByRun = Map.groupBy(figures, figure => figure.runIndex)
  const visible: (TextRun[] | Figure)[] = []
  const uncertain: TextRun[][] = []

  for (let index = 0; index <= runs.length; index++) {
    for (const figure of figuresByRun.get(index) ?? []) visible.push({ ...figure, type: 'figure' })

    const run = runs[index]
    if (!run?.text.trim() || run.isRotated) continue

    const groups = run.isUncertain ? uncertain : visible
    const last = groups.at(-1)
    if (Array.isArray(last) && continuesLine(last, run)) last.push(run)
    else groups.push([run])
  }

  const shown = visible.map(item => (Array.isArray(item) ? createLine(item, number) : item))
  const items = [
    ...(height > width ? sortSingleColumn(shown) : shown),
    ...uncertain.map(line => createLine(line, number)),
  ]
  return { number, width, height, items }
}

/** Returns a line's runs without its first characters, such as a list marker. */
export function dropCharacters(runs: LineRun[], count: number): LineRun[] {
  let remaining = count

  return runs.flatMap(run => {
    const text = run.text.slice(remaining)
    remaining = Math.max(0, remaining - run.text.length)
    return text ? [{ ...run, text }] : []
  })
}
