import type { InkedRun } from '../pages/join-glyphs.ts'
import type { Phrase } from './group-text.ts'
import { getGap, getHeight, intersect, sharesColumn, unite } from '../pages/boxes.ts'
import { splitWhere } from './group-text.ts'

const RE_MATH_FONT = /math|symbol|^(?:cm|lm|eu|tx|px|rtx|rpx|ntx|mt)-?(?:mi|sy|ex)|^ms[ab]m/i
/** It includes symbols that the PDF has no text for. */
const RE_RELATION = /[\uFFFD=<>≤≥≈≠≡∝∈⊂⊆→←⇒⇔∑∏∫]/
const RE_WORD = /[\p{Script=Latin}\p{Script=Cyrillic}]{4,}/gu
const RE_BULLET = /^[•◦▪■▶►‣–\uE000-\uF8FF]/

export const isMath = (run: InkedRun): boolean => RE_MATH_FONT.test(run.font.name)

function isWordy({ runs, text }: Phrase): boolean {
  const words = runs.filter(run => !isMath(run)).flatMap(run => run.text.match(RE_WORD) ?? [])
  return runs.some(isMath) ? words.join('').length > 0.4 * text.length && words.length > 1 : words.length > 2
}

/** Finds formulas on lines of their own, whose fractions and indexes plain text would scramble. */
export function findEquations(phrases: Phrase[]): Phrase[][] {
  const prose = new Set(phrases.filter(isWordy))

  function continuesFormula(group: Phrase[], phrase: Phrase): boolean {
    if (prose.has(phrase) || prose.has(group[0]!)) return false

    const box = unite(group)
    const overlap = getHeight(intersect(box, phrase))
    const isNextLine = phrase.runs.some(isMath) || phrase.text.length < 6
    return overlap > 0 || (isNextLine && overlap > -phrase.size && phrase.left > box.left - 6 * phrase.size)
  }

  function isDisplayed(group: Phrase[]): boolean {
    const { size } = group[0]!
    const box = unite(group)
    const runs = group.flatMap(phrase => phrase.runs)
    if (prose.has(group[0]!) || !runs.some(isMath) || RE_BULLET.test(runs[0]!.text)) return false
    if (!runs.some(run => RE_RELATION.test(run.text))) return false

    const column = [...prose].filter(line => sharesColumn(line, box)).sort((a, b) => getGap(a, box) - getGap(b, box))
    const isInline = [...prose].some(line => getHeight(intersect(line, box)) > size / 3 && getGap(line, box) < size)
    return !isInline && (column.length === 0 || box.left > unite(column.slice(0, 3)).left + 1.8 * size)
  }

  // A paragraph's short last line may be followed by a formula.
  phrases.forEach((phrase, index) => {
    const above = phrases[index - 1]
    if (
      above &&
      prose.has(above) &&
      Math.abs(phrase.left - above.left) < phrase.size / 2 &&
      !RE_RELATION.test(phrase.text)
    )
      prose.add(phrase)
  })
  return splitWhere(phrases, continuesFormula).filter(isDisplayed)
}
