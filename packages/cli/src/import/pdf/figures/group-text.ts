import type { InkedRun } from '../pages/join-glyphs.ts'
import type { Box } from '../pages/types.ts'
import { sharesColumn, unite } from '../pages/boxes.ts'

/** Runs side by side without a wide gap, such as a line of a column or a table's cell. */
export interface Phrase extends Box {
  runs: InkedRun[]
  text: string
  size: number
  baseline: number
}

/** Phrases below each other, such as a paragraph or a label. */
export interface TextBlock extends Box {
  phrases: Phrase[]
  text: string
  size: number
  /** What it is the caption of. */
  captionOf?: 'figure' | 'table'
}

const FIGURE_WORDS =
  'fig|figure|figura|figuur|abb|abbildung|bild|illustration|ilustración|schéma|graphique|gráfico|grafico|chart|diagram|exhibit|image|imagen|photo|rys|rysunek|obr|kuva|рис|рисунок|[图圖図]|그림'
const TABLE_WORDS = 'tab|table|tableau|tabelle|tabla|tabela|tabella|tabel|tabell|cuadro|таблица|[表표]'
const RE_CAPTION = new RegExp(
  String.raw`^(?:(?<figure>${FIGURE_WORDS})|${TABLE_WORDS})\.? ?(?:[a-z]\.?)?(?:\d{1,3}(?:[.-]\d{1,3}){0,2}[a-z]?|[ivx]{1,5})(?![\p{L}\d]|\.\d)(?<rest>.{0,3})`,
  'iu',
)
/** "Figure 2 shows" and "Figure 2, which" start sentences. */
const RE_AFTER_NUMBER = /^ ?(?:$|[:.|–—\p{Lu}\p{Lo}-])/u

function getCaptionKind(text: string): TextBlock['captionOf'] {
  const groups = RE_CAPTION.exec(text)?.groups
  if (!groups || !RE_AFTER_NUMBER.test(groups.rest!)) return undefined
  return groups.figure ? 'figure' : 'table'
}

/** Splits a list wherever an item doesn't continue the group before it. */
export function splitWhere<T>(items: T[], isContinued: (group: T[], item: T) => boolean): T[][] {
  const groups: T[][] = []
  for (const item of items) {
    const group = groups.at(-1)
    if (group && isContinued(group, item)) group.push(item)
    else groups.push([item])
  }
  return groups
}

function continuesPhrase(runs: InkedRun[], run: InkedRun): boolean {
  const last = runs.at(-1)!
  const em = Math.max(last.size, run.size)
  const gap = run.left - last.right
  const isAfterLabel = runs.length <= 3 && getCaptionKind(runs.map(({ text }) => text).join(''))
  return Math.abs(run.baseline - last.baseline) < 0.7 * em && gap > -em && gap < (isAfterLabel ? 3 : 1) * em
}

function toPhrase(runs: InkedRun[]): Phrase {
  const { size, baseline } = runs.reduce((longest, run) => (run.text.length > longest.text.length ? run : longest))
  const text = runs.map(run => run.text).join('')
  return { ...unite(runs.map(run => run.ink)), runs, text: text.trim(), size, baseline }
}

function continuesBlock(phrases: Phrase[], phrase: Phrase): boolean {
  const last = phrases.at(-1)!
  const step = (phrase.baseline - last.baseline) / last.size
  if (Math.abs(phrase.size - last.size) > 0.06 * last.size) return false

  // A justified line may have wide gaps.
  if (Math.abs(step) < 0.2)
    return (
      phrases.length > 1 &&
      phrase.right < phrases[0]!.right + last.size &&
      last.left - phrases[0]!.left < last.size &&
      phrases[0]!.text.length > 35
    )

  const isUnderLabel = getCaptionKind(phrase.text) && last.text.length < 30
  const isAligned =
    phrase.left < phrases[0]!.left + 2 * last.size ||
    Math.abs(phrase.left + phrase.right - last.left - last.right) < 2 * last.size
  return step > 0.8 && step < 1.55 && isAligned && sharesColumn(phrase, phrases[0]!) && !isUnderLabel
}

export function groupText(runs: InkedRun[]): TextBlock[] {
  const phrases = splitWhere(runs, continuesPhrase).map(toPhrase)

  return splitWhere(phrases, continuesBlock).map(members => {
    const { text, size } = members[0]!
    const allText = members.map(phrase => phrase.text).join(' ')
    return { ...unite(members), phrases: members, text: allText, size, captionOf: getCaptionKind(text) }
  })
}

/** Sorts phrases into rows, each from left to right. */
export function toRows(phrases: Phrase[]): Phrase[][] {
  const sorted = phrases.toSorted((a, b) => a.baseline - b.baseline)
  const rows = splitWhere(sorted, (row, phrase) => phrase.baseline - row[0]!.baseline < 0.6 * phrase.size)
  return rows.map(row => row.sort((a, b) => a.left - b.left))
}

/** The share of the characters that pass a test. */
export function getShare(phrases: Phrase[], test: (run: InkedRun) => boolean): number {
  const runs = phrases.flatMap(phrase => phrase.runs)
  const count = (counted: InkedRun[]): number => counted.reduce((sum, run) => sum + run.text.length, 0)
  return count(runs.filter(test)) / (count(runs) || 1)
}
