/** The card that lists the pods: where each one is, and why. */
import type { LabelStyle } from '#scenes/charts'
import type { Box, RectStyle, Shape } from '#scenes/shapes'
import type { LabChart, LabContext } from './lab-context.ts'
import { CHANGE, createBox, createLabel, fadeIn, fillBox, LEAD, measureLabel, morph } from '#scenes/charts'
import { getColour, ink, paper, raised, red, soft } from '#scenes/shapes'
import { STYLES } from '../../picture/jars.ts'
import { pickFittingText } from '../../picture/text.ts'
import { LINE_HEIGHT } from '../../picture/theme.ts'
import { POD_MOVES_AT } from './timing.ts'

type ListedPod = LabChart['pods'][number]

const CARD = { title: 28, baseline: 21, padding: 5, radius: 8 }
const ROW = { padding: 2, gap: 3, indent: 7, baseline: 19, radius: 6 }
const TEXT_SIZE = 18

function getRowHeight(lineCount: number): number {
  return lineCount * LINE_HEIGHT + 2 * ROW.padding + ROW.gap
}

/** The height with which every pod has room. */
export function measurePodList({ pods }: LabChart): number {
  return pods.reduce((sum, { note }) => sum + getRowHeight(note ? 2 : 1), CARD.title + CARD.padding)
}

/** Returns how many lines each listed pod gets. The waiting pods and the latest changes are served first. */
function allotLines({ chart, canvas }: LabContext, height: number): Map<ListedPod, number> {
  const getRank = ({ changedAt = -1, state }: ListedPod) => (state === 'pending' ? canvas.frame.index + 1 : changedAt)
  const isSubject = ({ name }: ListedPod) => Number(name === chart.decision?.pod.name)
  const ranked = chart.pods.toSorted((a, b) => isSubject(b) - isSubject(a) || getRank(b) - getRank(a))
  const involved = ranked.filter(pod => getRank(pod) >= 0)
  const lineCounts = new Map<ListedPod, number>()
  let free = height

  const grant = (pods: readonly ListedPod[], lineCount: number) => {
    for (const pod of pods.filter(({ note }) => note || lineCount === 1)) {
      const current = lineCounts.get(pod) ?? 0
      const cost = getRowHeight(lineCount) - (current && getRowHeight(current))
      if (lineCount <= current || cost > free) continue

      lineCounts.set(pod, lineCount)
      free -= cost
    }
  }

  grant(involved.slice(0, 1), 2)
  grant(involved, 1)
  grant(involved, 2)
  grant(ranked, 1)
  return lineCounts
}

/** Pending is dashed, and what has left is grey. */
function getStyle({ state }: ListedPod, isCurrent: boolean): { box: RectStyle; text: LabelStyle } {
  if (state === 'pending') return { box: STYLES.trial.box!, text: STYLES.trial.text }
  if (state !== 'bound') return { box: { fill: raised }, text: { fill: soft } }
  return isCurrent
    ? { box: STYLES.match.box!, text: STYLES.match.text }
    : { box: { fill: raised }, text: { fill: ink } }
}

function listTitles({ t, chart }: LabContext, { name, state, node }: ListedPod, hasNote: boolean): string[] {
  const label = chart.nodes.find(other => other.name === node)?.label ?? node
  if (state === 'bound') return [`${name} → ${label}`, name]
  return state !== 'terminating' && hasNote ? [name] : [t('with-state', { pod: name, state }), name]
}

function createRow(context: LabContext, pod: ListedPod, box: Box, hasNote: boolean): Shape[] {
  const style = getStyle(pod, pod.changedAt === context.canvas.frame.index)
  const text = { size: TEXT_SIZE, maxWidth: box.w - 2 * ROW.indent }
  const titleStyle = { ...text, ...style.text, weight: 700 }
  const x = box.x + ROW.indent
  const y = box.y + ROW.baseline

  const title = pickFittingText(listTitles(context, pod, hasNote), text.maxWidth, titleStyle)
  const shapes = [fillBox(box, { r: ROW.radius, ...style.box }), createLabel(x, y, title, titleStyle)]
  if (!hasNote) return shapes

  // A note lists its wordings from the fullest to the shortest.
  const note = pickFittingText(pod.note!.split(' | '), text.maxWidth)
  return [...shapes, createLabel(x, y + LINE_HEIGHT, note, { ...text, fill: pod.hasFailed ? red : soft })]
}

function drawFrame({ canvas, t }: LabContext, box: Box, hiddenCount: number): void {
  const colour = getColour('kube-apiserver')
  const y = box.y + CARD.baseline
  const indent = CARD.padding + ROW.indent
  const title = { ...box, h: CARD.title }
  const more = hiddenCount > 0 ? t('more-pods', { count: hiddenCount }) : ''
  const moreStyle = { size: TEXT_SIZE, fill: soft }

  canvas.add('pods', box, [fillBox(box, { r: CARD.radius, fill: paper, stroke: colour, width: 2 })])
  canvas.add('pods/title', title, [
    createLabel(box.x + indent, y, t('pods'), { weight: 700, fill: colour }),
    more ? createLabel(box.x + box.w - indent - measureLabel(more, moreStyle), y, more, moreStyle) : [],
  ])
}

/** Returns the box of each pod's row, by its ID. */
export function drawPodList(context: LabContext): Map<string, Box> {
  const { canvas, chart, charts, layout } = context
  const card = { ...layout.header, h: Math.min(layout.header.h, Math.max(...charts.map(measurePodList))) }
  const lineCounts = allotLines(context, card.h - CARD.title - CARD.padding)
  const existing = chart.pods.filter(({ state }) => state !== 'gone')
  drawFrame(context, card, existing.filter(pod => !lineCounts.has(pod)).length)

  const rows = new Map<string, Box>()
  let y = card.y + CARD.title

  for (const pod of chart.pods.filter(other => lineCounts.has(other))) {
    const height = getRowHeight(lineCounts.get(pod)!)
    const box = createBox(card.x + CARD.padding, y, card.w - 2 * CARD.padding, height - ROW.gap)
    // All rows change at once, so that none covers another.
    const start = chart.decision ? POD_MOVES_AT : LEAD
    const motion = pod.changedAt === canvas.frame.index ? fadeIn(start) : morph(start, CHANGE)

    canvas.add(`pods/${pod.id}`, box, createRow(context, pod, box, lineCounts.get(pod) === 2), motion)
    rows.set(pod.id, box)
    y += height
  }
  return rows
}
