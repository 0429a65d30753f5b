/** The text of the cards and tokens that stand for one event or for several. */
import type { EventCount, EventGroup } from '../../../../scenes/command-watch-types.ts'
import type { Localized } from '../../localize.ts'
import type { Box, Shape } from '../../shapes.ts'
import { createBox, createLabel, measureLabel } from '../chart-builder.ts'
import { drawFittedText } from './text.ts'

export interface CardText {
  /** One line per type. */
  types: string[]
  /** Beside the type of a single event. */
  revision?: string
  /** The last line. */
  label: string
}

export const CARD_LINE_HEIGHT = 21
const CARD = { fontSize: 18, paddingLeft: 7, paddingRight: 6, paddingY: 2, baselineShift: 6 }
/** Fits the narrowest card, so that an object reads the same on all of them. */
const MAX_LABEL_WIDTH = 144

const isSingle = ({ firstRevision, lastRevision }: EventGroup) => firstRevision === lastRevision
const formatCount = ({ type, count }: EventCount) => `${type} ×${count}`

/** Drops the kind from a long label, such as `configmap/NAME`. */
function shortenLabel(label: string): string {
  const isLong = measureLabel(label, { size: CARD.fontSize }) > MAX_LABEL_WIDTH
  return isLong ? label.slice(label.indexOf('/') + 1) : label
}

export function describeEvents(group: Localized<EventGroup>): CardText {
  const { counts, firstRevision, shortLabel: label } = group
  if (isSingle(group)) return { types: [counts[0]!.type], revision: `rv ${firstRevision}`, label }
  return { types: counts.map(formatCount), label }
}

/** The watch cache has DELETED for etcd's DELETE, and ADDED or MODIFIED for its PUT. */
export function describeOperations(group: Localized<EventGroup>): CardText {
  const { counts, firstRevision, lastRevision, shortLabel: label } = group
  const operations = new Map<string, number>()
  for (const { type, count } of counts) {
    const operation = type === 'DELETED' ? 'DELETE' : 'PUT'
    operations.set(operation, (operations.get(operation) ?? 0) + count)
  }

  if (isSingle(group)) return { types: [...operations.keys()], revision: String(firstRevision), label }
  return {
    types: [...operations].map(([type, count]) => formatCount({ type, count })),
    label: `${firstRevision} … ${lastRevision}`,
  }
}

/** The label is left out if the box has room only for the types. */
export function drawCardText({ x, y, w, h }: Box, { types, revision, label }: CardText, fill: string): Shape[] {
  const hasLabel = types.length === 1 || (types.length + 1) * CARD_LINE_HEIGHT <= h
  const lineCount = types.length + Number(hasLabel)
  const pitch = Math.min((h - 2 * CARD.paddingY) / lineCount, CARD_LINE_HEIGHT)
  const top = y + (h - lineCount * pitch) / 2
  const getBaseline = (line: number) => top + (line + 0.5) * pitch + CARD.baselineShift

  const left = x + CARD.paddingLeft
  const style = { size: Math.min(CARD.fontSize, Math.floor(pitch)), fill }
  const shapes = types.map((type, line) => createLabel(left, getBaseline(line), type, { ...style, weight: 800 }))
  if (revision)
    shapes.push(
      createLabel(x + w - CARD.paddingRight, getBaseline(0), revision, { ...style, weight: 600, anchor: 'end' }),
    )
  if (!hasLabel) return shapes

  const labelBox = createBox(left, top + types.length * pitch, w - 2 * CARD.paddingRight, pitch)
  return [...shapes, ...drawFittedText(labelBox, [{ text: shortenLabel(label), style: { fill } }])]
}
