/** etcd's column of cards. Lengths are in px. */
import type { ChartCanvas } from '#scenes/charts'
import type { Box, Motion, Shape } from '#scenes/shapes'
import type { Card } from './layout.ts'
import { sum } from '#compiler/sum'
import { createBox, createLabel, fillBox, measureLabel } from '#scenes/charts'
import { createSymbol, getColour, ink, paper, raised, red, soft } from '#scenes/shapes'
import { drawWindow, getBaseline } from './draw-window.ts'
import { CARD_SPACING, GAP, measureCard, TITLE_HEIGHT } from './sizes.ts'
import { countLines, drawFittedText, LINE_HEIGHT, MIN_SIZE } from './text.ts'

export interface CardLayout {
  card: Card
  box: Box
  /** Of its subject, and then of each detail. */
  lines: number[]
}

const INSET = 4
const PADDING = 7
const NUMBER_GAP = 8
const SYMBOL = { size: 18, indent: 34 }
const MAX_TEXT_LINES = 3
/** What `by` adds to a writer's name. */
const WRITER_PREFIX_WIDTH = 32
const SUBJECT_STYLE = { size: MIN_SIZE, weight: 700 }
const TEXT_STYLE = { size: MIN_SIZE }

/** A range would claim the revisions in between, so only consecutive ones get a dash. */
export function formatRevisions({ revisions }: Card): string {
  const [first, ...others] = revisions
  const last = others.at(-1)
  if (last === undefined) return String(first ?? '')

  return `${first}${last - first! === others.length ? '–' : '…'}${last}`
}

function measureNumber(card: Card): number {
  return card.revisions.length > 0 ? measureLabel(formatRevisions(card), SUBJECT_STYLE) + NUMBER_GAP : 0
}

/** The width of a column in which nothing on the card wraps. */
export function measureCardWidth(card: Card): number {
  const subject = measureLabel(card.subject, SUBJECT_STYLE) + measureNumber(card)
  const details = card.details.map(detail => measureLabel(detail, TEXT_STYLE))
  const writer = card.writer ? measureLabel(card.writer.name, TEXT_STYLE) + WRITER_PREFIX_WIDTH : 0

  return Math.max(subject, writer, ...details) + 2 * (INSET + PADDING) + 1
}

function listLines(card: Card, columnWidth: number): number[] {
  const width = columnWidth - 2 * (INSET + PADDING)
  const subject = countLines(card.subject, width - measureNumber(card), SUBJECT_STYLE)

  return [subject, ...card.details.map(detail => countLines(detail, width))].map(count =>
    Math.min(Math.max(count, 1), MAX_TEXT_LINES),
  )
}

function measureHeight(card: Card, lines: readonly number[]): number {
  return measureCard(sum(lines) + Number(card.writer !== undefined))
}

export function measureCardsHeight(cards: readonly Card[], width: number): number {
  return TITLE_HEIGHT + GAP + sum(cards.map(card => measureHeight(card, listLines(card, width))))
}

/** The first card is usually the command's own write. */
export const isRequiredCard = ({ isHighlighted }: Card, index: number): boolean => index === 0 || Boolean(isHighlighted)

/** The script fills a slide's column, and a phone can have less room. Earlier cards give way first. */
export function selectFittingCards(cards: readonly Card[], etcd: Box): readonly Card[] {
  const omitted = cards.findIndex((card, index) => !isRequiredCard(card, index))
  if (omitted < 0 || measureCardsHeight(cards, etcd.w) <= etcd.h) return cards

  return selectFittingCards(cards.toSpliced(omitted, 1), etcd)
}

/** If the texts wrap more than the script has expected, those of earlier cards are shortened first. */
export function layOutCards(shown: readonly Card[], etcd: Box): CardLayout[] {
  const cards = shown.map(card => ({ card, lines: listLines(card, etcd.w) }))
  let excess = measureCardsHeight(shown, etcd.w) - etcd.h

  for (const { lines } of cards.toSorted((a, b) => Number(!b.card.isHighlighted) - Number(!a.card.isHighlighted))) {
    while (excess > 0 && Math.max(...lines) > 1) {
      lines[lines.indexOf(Math.max(...lines))]!--
      excess -= LINE_HEIGHT
    }
  }

  let y = etcd.y + TITLE_HEIGHT + CARD_SPACING.gap
  return cards.map(({ card, lines }) => {
    const height = measureHeight(card, lines)
    const box = createBox(etcd.x + INSET, y, etcd.w - 2 * INSET, height - CARD_SPACING.gap)

    y += height
    return { card, box, lines }
  })
}

/** A card without a revision is dashed. */
function getPaint({ kind, isHighlighted, isCompacted }: Card) {
  const green = getColour('etcd')
  const contrast = getColour('etcd', 'on')
  const plain = { subject: ink, text: ink, number: green, writer: soft }
  const dashed = { fill: paper, width: isHighlighted ? 2.5 : 1.5, dash: '6 4' }

  if (kind === 'failure') return { ...plain, subject: red, box: { ...dashed, stroke: red } }
  if (kind === 'command') return { ...plain, box: { ...dashed, stroke: soft } }
  if (isCompacted) return { subject: soft, text: soft, number: soft, writer: soft, box: { fill: raised } }
  if (!isHighlighted) return { ...plain, box: { fill: paper } }

  return { subject: contrast, text: contrast, number: contrast, writer: contrast, box: { fill: green } }
}

function formatWriter(canvas: ChartCanvas, { kind, writer }: Card, width: number): string {
  if (kind !== 'revision') return canvas.t('no-revision')

  const text = canvas.t('by', { name: writer!.name })
  return measureLabel(text, TEXT_STYLE) <= width ? text : writer!.name
}

function drawCard(canvas: ChartCanvas, { card, box, lines }: CardLayout): Shape[] {
  const paint = getPaint(card)
  const left = box.x + PADDING
  const width = box.w - 2 * PADDING
  const top = box.y + CARD_SPACING.padding / 2
  const getLineBox = (line: number, count = 1, w = width) =>
    createBox(left, top + line * LINE_HEIGHT, w, count * LINE_HEIGHT)

  const subjectBox = getLineBox(0, lines[0], width - measureNumber(card))
  const shapes = drawFittedText(subjectBox, [{ text: card.subject, style: { ...SUBJECT_STYLE, fill: paint.subject } }])

  for (const [index, text] of card.details.entries()) {
    const detailBox = getLineBox(sum(lines.slice(0, index + 1)), lines[index + 1])
    shapes.push(...drawFittedText(detailBox, [{ text, style: { ...TEXT_STYLE, fill: paint.text } }]))
  }

  if (card.revisions.length > 0) {
    const style = { ...SUBJECT_STYLE, anchor: 'end', fill: paint.number } as const
    shapes.push(createLabel(left + width, getBaseline(getLineBox(0)), formatRevisions(card), style))
  }

  if (card.writer) {
    const style = { ...TEXT_STYLE, fill: paint.writer, maxWidth: width }
    shapes.push(createLabel(left, getBaseline(getLineBox(sum(lines))), formatWriter(canvas, card, width), style))
  }

  const texts = shapes.map(shape => (card.isCompacted ? { ...shape, struck: true } : shape))
  return [fillBox(box, { r: 6, ...paint.box }), ...texts]
}

export function drawEtcd(
  canvas: ChartCanvas,
  etcd: Box,
  cards: readonly CardLayout[],
  getMotion: (card: Card) => Motion,
): void {
  const fill = getColour('etcd', 'on')
  const baseline = getBaseline({ ...etcd, h: TITLE_HEIGHT })
  const headingStyle = { ...TEXT_STYLE, anchor: 'end', fill } as const

  canvas.add('etcd', etcd, [
    drawWindow(etcd, TITLE_HEIGHT, 'etcd', { fill: getColour('etcd', 'soft') }),
    createSymbol('etcd', etcd.x + INSET + PADDING, etcd.y + (TITLE_HEIGHT - SYMBOL.size) / 2, SYMBOL.size, fill),
    createLabel(etcd.x + SYMBOL.indent, baseline, 'etcd', { weight: 700, fill }),
    createLabel(etcd.x + etcd.w - INSET - PADDING, baseline, canvas.t('revision-heading'), headingStyle),
  ])

  for (const layout of cards)
    canvas.add(`card/${layout.card.id}`, layout.box, drawCard(canvas, layout), getMotion(layout.card))
}
