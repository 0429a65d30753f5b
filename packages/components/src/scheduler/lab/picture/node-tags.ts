/** Draws a node's cordon and taints as lids, and its labels. */
import type { LabLid, LabNode } from '#scenes/frames'
import type { Box, Shape } from '#scenes/shapes'
import type { LabContext } from './lab-context.ts'
import { centreLabel, fillBox, HIGHLIGHT, measureLabel } from '#scenes/charts'
import { soft } from '#scenes/shapes'
import { STYLES } from '../../picture/jars.ts'
import { pickFittingText } from '../../picture/text.ts'

export const TAG_HEIGHT = 24
export const MAX_LIDS = 2
export const MAX_LABELS = 2

const TEXT_SIZE = 18
const MAX_LID_WIDTH = 232
const LID_PADDING = 10
const RADIUS = 4
const LABEL_PADDING = 12

/** A taint has its effect after it, or in a narrow lane below it. */
export function listLidLines({ taint, effect }: LabLid, laneWidth: number): string[] {
  if (!taint) return ['']

  const text = `${taint}:${effect}`
  const fits = measureLabel(text, { size: TEXT_SIZE }) <= Math.min(laneWidth, MAX_LID_WIDTH) - LID_PADDING
  return fits ? [text] : [taint, effect!]
}

/** The last lid that is drawn counts the others. Those that rule the pod out come first. */
export function selectLids({ chart }: LabContext, { name, lids }: LabNode): (LabLid & { more: string })[] {
  const deciding = chart.decision?.nodes
    .find(node => node.name === name)
    ?.taint?.name.split('/')
    .at(-1)
  const getRank = ({ taint, isRemoved }: LabLid) =>
    Number(!taint || Boolean(isRemoved) || taint.split('=')[0] === deciding)
  const shown = lids.toSorted((a, b) => getRank(b) - getRank(a)).slice(0, MAX_LIDS)
  const more = lids.length > MAX_LIDS ? ` +${lids.length - MAX_LIDS}` : ''

  return lids
    .filter(lid => shown.includes(lid))
    .map((lid, index) => ({ ...lid, more: index === MAX_LIDS - 1 ? more : '' }))
}

function listRemovedTexts({ t }: LabContext, { taint }: LabLid): string[] {
  return taint
    ? [t('removed', { name: taint }), t('removed', { name: 'taint' }), t('removed-short')]
    : [t('uncordoned')]
}

export function createLid(
  context: LabContext,
  lid: LabLid & { more: string },
  lines: readonly string[],
  box: Box,
): Shape[] {
  const style = STYLES[lid.isRemoved || lid.effect === 'PreferNoSchedule' ? 'softLid' : 'lid']
  const text = { ...style.text, size: TEXT_SIZE, maxWidth: box.w - 2 }
  const own = lid.taint ? lines : [context.canvas.t('cordoned')]
  const shown = lid.isRemoved
    ? [
        ...own.slice(0, -1),
        own.length > 1 ? context.t('removed-short') : pickFittingText(listRemovedTexts(context, lid), text.maxWidth),
      ]
    : own

  const height = box.h / shown.length
  const labels = shown.map((line, row) =>
    centreLabel({ ...box, y: box.y + row * height, h: height }, row === 0 ? line + lid.more : line, text),
  )
  return [fillBox(box, { r: RADIUS, ...style.box }), ...labels]
}

export function selectLabels({ labels }: LabNode): LabNode['labels'] {
  const shown = labels.toSorted((a, b) => Number(b.isChanged) - Number(a.isChanged)).slice(0, MAX_LABELS)
  return labels.filter(label => shown.includes(label))
}

export function formatNodeLabel({ name, value }: LabNode['labels'][number]): string {
  return value ? `${name}=${value}` : name
}

/** One that the command has changed is highlighted, and struck out if it is gone. */
export function createNodeLabel(label: LabNode['labels'][number], box: Box): Shape[] {
  const style = { size: TEXT_SIZE, fill: label.isChanged ? HIGHLIGHT.text : soft }
  const text = pickFittingText([formatNodeLabel(label), label.value || label.name], box.w - LABEL_PADDING)
  const shape = { ...centreLabel(box, text, style), struck: label.value === undefined }
  if (!label.isChanged) return [shape]

  const width = Math.min(box.w, measureLabel(text, style) + LABEL_PADDING)
  return [fillBox({ ...box, x: box.x + (box.w - width) / 2, w: width }, { r: RADIUS, fill: HIGHLIGHT.fill }), shape]
}
