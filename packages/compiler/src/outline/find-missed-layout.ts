/** Finds the layout that a slide was written for and didn't get. A model repairs each, so a slide in doubt has none. */
import type { List, ListItem, RootContent } from 'mdast'
import type { LayoutName } from '../model/deck-config.ts'
import type { Slide } from '../model/slide.ts'
import { readBarValues } from '../layout/layouts/bar-values.ts'
import { BAR_ROWS } from '../layout/layouts/bars.ts'
import { parseContent } from '../layout/layouts/content.ts'
import { isOutlineFigure, startsWithAmount } from '../layout/layouts/figure-names.ts'
import { joinHedge } from '../layout/layouts/figures.ts'
import { findFlatList, readBoldItems } from '../layout/layouts/items.ts'
import { isProsAndCons } from '../layout/layouts/pros-cons.ts'
import { getPlacedBlocks, LAYOUTS } from '../layout/layouts/registry.ts'
import { isDate } from '../layout/layouts/timeline.ts'
import { isVersionList } from '../layout/layouts/versions.ts'
import { parseNamedItems, stripNameMarkup } from '../model/blocks.ts'
import { toPlainText } from '../model/nodes.ts'
import { RE_HEDGE } from '../text/word-lists/hedges.ts'

interface MissedLayout {
  layout: LayoutName
  /** The cause, and then a sentence with the fix. */
  reason: string
}

/** Any other layout already gives the content a shape. */
const PLAIN_LAYOUTS = new Set<LayoutName>(['short-list', 'long-list', 'bullets', 'statement', 'stack', 'table'])

const MAX_ITEMS = { timeline: 6, figure: 1, figures: 4, steps: 5, cards: 6 }
type ListLayout = keyof typeof MAX_ITEMS

/** An amount after other words, as in "costs $5". "Step 2" is a name. */
const RE_LATER_AMOUNT = /\d\s?[%×]|\p{Sc}\d|^\p{Ll}\D*\s\d[\d.,]*\s\p{L}/u

/** Returns the bold text that an item starts with, without its hedge. */
function readName({ children: [head] }: ListItem): string {
  const [first] = head?.type === 'paragraph' ? joinHedge(head.children) : []
  return first?.type === 'strong' ? toPlainText(stripNameMarkup([first])).replace(RE_HEDGE, '') : ''
}

function toList(item: ListItem): List {
  return { type: 'list', children: [item] }
}

/** Returns the layout that all items of a list are shaped for, or all but one. */
function guessListLayout(list: List, language: string): ListLayout | undefined {
  const { children: items, ordered } = list
  const isUsual = (matches: unknown[]) => matches.length >= Math.max(items.length - 1, Math.min(items.length, 2))
  const names = items.map(readName)
  if (items.length > 2 && isUsual(names.filter(name => isDate(name, language)))) return 'timeline'

  const flat = findFlatList(parseContent([list]), 1, Infinity)
  if (flat && isVersionList(flat)) return undefined

  const amounts = names.filter(name => startsWithAmount(name, language) || RE_LATER_AMOUNT.test(name))
  if (!ordered && isUsual(amounts)) return items.length === 1 ? 'figure' : 'figures'

  const named = items.filter(item => readName(item) && parseNamedItems(toList(item)))
  if (items.length < 2 || !isUsual(named)) return undefined
  return ordered ? 'steps' : 'cards'
}

function explainItem(item: ListItem, layout: ListLayout, language: string): string | undefined {
  const list = toList(item)
  const flat = findFlatList(parseContent([list]), 1, 1)
  if (!flat) return 'is more than one line of text. Remove its sub-items, further paragraphs or marker'
  if (layout === 'cards' || layout === 'steps')
    return parseNamedItems(list) ? undefined : 'has no short name before a dash. Write it as `**Name** – text`'

  const name = readName(item)
  if (layout === 'timeline') {
    if (!isDate(name, language)) return "doesn't start with only a date in bold. Write it as `**2024** – text`"
  } else if (!/\p{Nd}/u.test(name) || isDate(name, language)) {
    return "doesn't start with an amount in bold. Write it as `**64×** text`, or make it the closing line"
  } else if (!isOutlineFigure(name, language)) {
    return 'has more in bold than a number and its unit. Move the other words after the bold text'
  }

  const runsOn = !readBoldItems({ list, rows: flat.rows.map(joinHedge) })
  return runsOn ? 'has punctuation right after its bold text. Remove it' : undefined
}

function explainLength(layout: LayoutName): string {
  return `its text doesn't fit. Shorten the title and any other lines, or write ${LAYOUTS[layout].needs}`
}

function explainList({ children: items }: List, layout: ListLayout, language: string): string {
  if (items.length > MAX_ITEMS[layout])
    return `it has ${items.length} items. Keep at most ${MAX_ITEMS[layout]}, or split the slide`

  for (const [index, item] of items.entries()) {
    // A timeline may end with "Today".
    if (layout === 'timeline' && item === items.at(-1) && /^\D+$/.test(readName(item))) continue

    const problem = explainItem(item, layout, language)
    if (problem) return `item ${index + 1} ${problem}`
  }

  return explainLength(layout)
}

function isFlatBulletList(block: RootContent): boolean {
  return findFlatList(parseContent([block]), 1, Infinity)?.list.ordered === false
}

export function findMissedLayout(slide: Slide, language: string): MissedLayout | undefined {
  // A directive or a pause is the author's choice.
  const isChosen = slide.config.layout ?? slide.config.picture ?? slide.body.some(({ data }) => data?.startsClick)
  if (isChosen || !PLAIN_LAYOUTS.has(slide.layout)) return undefined

  const { lead, figure, figures } = parseContent(getPlacedBlocks(slide))
  if (figure?.type === 'list') {
    const layout = guessListLayout(figure, language)
    return layout && { layout, reason: explainList(figure, layout, language) }
  }

  if (figure?.type === 'table') {
    const rows = figure.children.length - 1
    const isChart = rows >= BAR_ROWS.min && rows <= BAR_ROWS.max && readBarValues(figure, language).isCertain
    const reason = "its text doesn't fit. Shorten the headers and labels to about 25 characters, or remove a row"
    return isChart ? { layout: 'bars', reason } : undefined
  }

  const hasSides = isProsAndCons([...lead.slice(-1), ...figures]) && figures.filter(isFlatBulletList).length === 2
  return hasSides ? { layout: 'pros-cons', reason: explainLength('pros-cons') } : undefined
}
