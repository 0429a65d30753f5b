/** An outline's quiz beside a figure. It keeps the figure's layout, and a click reveals its ticks (question.css). */
import type { Html, List, ListItem, RootContent } from 'mdast'
import type { Slide } from '../../model/slide.ts'
import { isText } from '../../model/blocks.ts'
import { withData } from '../../model/nodes.ts'
import { getRole } from '../layouts/registry.ts'

const TICK: Html = { type: 'html', value: '<span class="tick">✓</span>' }

function isChoices(block: RootContent): block is List {
  return block.type === 'list' && block.data?.answerKey !== undefined
}

/** Whether a quiz has more than text and choices. A figure inside a choice splits the list, which rules that out. */
export function isFigureQuiz(blocks: RootContent[]): boolean {
  const choices = blocks.filter(isChoices)
  return (
    choices.every(({ data }) => !data?.leads && !data?.isResumed) && blocks.filter(block => !isText(block)).length > 1
  )
}

/** Everything below the choices appears with the answer. The question needs its figure, so that goes above them. */
export function orderQuizBlocks(blocks: RootContent[]): RootContent[] {
  const start = blocks.findIndex(isChoices)
  const figure = blocks.findIndex(block => !isText(block) && block.type !== 'list')
  const unpaused = blocks.map((block, index) => (index > start ? withData(block, { startsClick: false }) : block))

  const staysInPlace = figure < start || blocks[figure]?.data?.side !== undefined
  return staysInPlace ? unpaused : unpaused.toSpliced(figure, 1).toSpliced(start, 0, unpaused[figure]!)
}

function tickItem(item: ListItem): ListItem {
  const [head, ...rest] = item.children
  if (head?.type !== 'paragraph') return item

  return { ...item, children: [{ ...head, children: [...head.children, TICK] }, ...rest] }
}

function tickChoices(block: RootContent): RootContent {
  if (!isChoices(block)) return block

  const children = block.children.map((item, index) => (block.data?.answerKey?.[index] ? tickItem(item) : item))
  return { ...block, children }
}

/** Adds the ticks for Slidev only, so that the checks and the reading view never see them. */
export function tickRightChoices(slide: Slide): Slide {
  if (!slide.props.revealsAnswer || getRole(slide) === 'question') return slide

  const slots = slide.slots.map(slot => ({ ...slot, nodes: slot.nodes.map(tickChoices) }))
  return { ...slide, body: slide.body.map(tickChoices), slots }
}
