import type { Heading, RootContent } from 'mdast'
import type { Arrangement, SlideContent, SlideSpace } from './definition.ts'
import { isLabel, stripNameMarkup } from '../../model/blocks.ts'
import { toPlainText } from '../../model/nodes.ts'
import { sum } from '../../model/sum.ts'
import { columns } from '../../text/measure/geometry.ts'
import { consLabels, prosLabels } from '../../text/word-lists/pros-cons.ts'
import { buildWordPattern } from '../../text/word-lists/word-pattern.ts'
import { parseContent } from './content.ts'
import { findFlatList } from './items.ts'
import { findSizes, getFigureHeight, measureDisplay, measureText } from './measure.ts'

/** Whether blocks are two lists, each below a bold label. */
export function isProsAndCons([first, pros, second, cons, ...others]: RootContent[]): boolean {
  return (
    others.length === 0 &&
    [first, second].every(block => block !== undefined && isLabel(block)) &&
    [pros, cons].every(block => block?.type === 'list')
  )
}

const RE_PROS = new RegExp(`^(?:the |les |die )?${buildWordPattern(prosLabels)}$`, 'iu')
const RE_CONS = new RegExp(`^(?:the |les |die )?${buildWordPattern(consLabels)}$`, 'iu')

/** Only labels that say so get the colours of good and bad. "Before" and "After" stay neutral. */
function getKind([first = '', second = '']: string[], isRequested: boolean): string {
  if (RE_CONS.test(first) && RE_PROS.test(second)) return 'cons-pros'
  return isRequested || (RE_PROS.test(first) && RE_CONS.test(second)) ? 'pros-cons' : 'neutral'
}

const WIDTH = (columns.full - 48) / 2
/** The rule below a label, with the space around it. */
const RULE_HEIGHT = 12 + 3 + 20

export function arrangeProsAndCons(content: SlideContent, space: SlideSpace): Arrangement | undefined {
  const blocks = [...content.lead.slice(-1), ...content.figures]
  if (!isProsAndCons(blocks)) return undefined
  const sides = blocks.filter(({ type }) => type === 'list').map(list => findFlatList(parseContent([list]), 1, 6))
  if (!sides.every(side => side !== undefined) || sides.some(({ list }) => list.ordered)) return undefined
  const labels = blocks.filter(isLabel).map(({ children }) => stripNameMarkup(children))
  const lead = content.lead.slice(0, -1)
  const height = getFigureHeight({ ...content, lead }, space) - RULE_HEIGHT
  const sizes = findSizes([32, 28, 25], [28, 25, 22, 20], (name, text) => {
    const measureItem = (row: (typeof labels)[number]) => measureText(row, text, WIDTH - 1.25 * text, 1.22) + 0.7 * text
    const lists = sides.map(({ rows }) => sum(rows.map(measureItem)) - 0.7 * text)
    return height - Math.max(...labels.map(label => measureDisplay(label, name, WIDTH))) - Math.max(...lists)
  })
  const headed = sides.flatMap(({ list }, i) => [
    { type: 'heading', depth: 2, children: labels[i] ?? [] } satisfies Heading,
    list,
  ])
  const kind = getKind(labels.map(toPlainText), space.isRequested)
  return sizes && { sizes, body: [...lead, ...headed, ...content.closing], props: { kind } }
}
