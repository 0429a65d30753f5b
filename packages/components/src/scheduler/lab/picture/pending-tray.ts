/** The tray of Pending pods. Those that one rule holds back are together, above its name. */
import type { ChartCanvas } from '#scenes/charts'
import type { JarPod } from '#scenes/jars'
import type { Box, Shape } from '#scenes/shapes'
import type { DescribePods, LabPod } from './describe-pods.ts'
import type { LabChart, LabContext } from './lab-context.ts'
import {
  centreLabel,
  centreLines,
  createBox,
  fillBox,
  LINE_HEIGHT,
  measureLabel,
  wrapFittingText,
} from '#scenes/charts'
import { getColour, ink, soft } from '#scenes/shapes'
import { listBlockingRules } from '../../picture/pod-rules.ts'
import { groupPods, isSubject } from './describe-pods.ts'
import { listWordings } from './lab-context.ts'

/** Positions are on the canvas. */
export interface TrayContents {
  pods: { pod: JarPod; box: Box }[]
  notes: { box: Box; shapes: Shape[] }[]
  bottom: number
}

/** The height of a tray that has one row of pods beside its title. */
export const STRIP_HEIGHT = 54

const TITLE = { width: 112, height: 38 }
const PADDING = 7
const GAP = 5
const HEXAGON = { widthRatio: 0.87, padding: 9 }
const NAME_STYLE = { size: 18, weight: 700 }

/** From the most spacious to the most compact. */
const DENSITIES = [
  { height: 84, isGrouped: false, noteLines: 4 },
  { height: 44, isGrouped: false, noteLines: 4 },
  { height: 44, isGrouped: true, noteLines: 4 },
  { height: 34, isGrouped: true, noteLines: 2 },
  { height: 34, isGrouped: true, noteLines: 1 },
]

type Density = (typeof DENSITIES)[number]

export function listPending({ pods }: LabChart): LabPod[] {
  return pods.filter(({ state }) => state === 'pending')
}

/** The pods that one rule holds back, with its wordings. A pod that the scheduler hasn't tried has none. */
export function groupByRule(
  t: ChartCanvas['t'],
  chart: LabChart,
  pods = listPending(chart),
): { pods: LabPod[]; texts: string[] }[] {
  const rules = chart.rejections.map(rejection => listBlockingRules(t, rejection)[0]?.texts ?? [])
  const getTexts = ({ note, rejection = -1 }: LabPod) => (note ? listWordings(note) : (rules[rejection] ?? []))

  return groupPods(pods, pod => getTexts(pod).join()).map(group => ({ pods: group, texts: getTexts(group[0]!) }))
}

function splitTray(tray: Box): { title: Box; area: Box } {
  const { x, y, w, h } = tray
  if (h <= STRIP_HEIGHT)
    return {
      title: { ...tray, w: TITLE.width },
      area: createBox(x + TITLE.width, y + GAP, w - TITLE.width - GAP, h - GAP),
    }

  return {
    title: { ...tray, h: TITLE.height },
    area: createBox(x + PADDING, y + TITLE.height, w - 2 * PADDING, h - TITLE.height),
  }
}

function placeHexagons(pods: readonly JarPod[], area: Box, height: number): TrayContents['pods'] {
  // A tall hexagon has a second line for the version.
  const lines = pods.map(({ texts: [text = ''] }) => (height > STRIP_HEIGHT ? text.split(' ')[0]! : text))
  const widths = lines.map(line => measureLabel(line, NAME_STYLE) + 2 * HEXAGON.padding)
  const width = Math.min(area.w, Math.max(height * HEXAGON.widthRatio, ...widths))
  const columns = Math.min(pods.length, Math.floor((area.w + GAP) / (width + GAP)))
  const left = area.x + (area.h < STRIP_HEIGHT ? 0 : (area.w - columns * (width + GAP) + GAP) / 2)

  return pods.map((pod, index) => {
    const x = left + (index % columns) * (width + GAP)
    const y = area.y + Math.floor(index / columns) * (height + GAP)
    return { pod, box: createBox(x, y, width, height) }
  })
}

function createNote(lines: readonly string[], area: Box, top: number, fill = ink): TrayContents['notes'][number] {
  const box = createBox(area.x, top, area.w, lines.length * LINE_HEIGHT)
  return { box, shapes: centreLines(box, lines, { fill }) }
}

function stack(
  groups: ReturnType<typeof groupByRule>,
  area: Box,
  describe: (pods: LabPod[]) => JarPod[],
  density: Density,
): TrayContents {
  const contents: TrayContents = { pods: [], notes: [], bottom: area.y }

  for (const { pods, texts } of groups) {
    const placed = placeHexagons(describe(pods), { ...area, y: contents.bottom }, density.height)
    contents.pods.push(...placed)
    contents.bottom = placed.at(-1)!.box.y + density.height + GAP
    if (texts.length === 0) continue

    const lines = wrapFittingText(texts, area.w, density.noteLines)
    contents.notes.push(createNote(lines, area, contents.bottom))
    contents.bottom += lines.length * LINE_HEIGHT + GAP
  }
  return contents
}

/** If even the most compact form is too tall, the last owners are only counted. The step's own pod never is. */
export function layOutTray(
  { canvas, t }: LabContext,
  chart: LabChart,
  tray: Box,
  describePods: DescribePods,
): TrayContents {
  const area = splitTray(tray).area
  const place = (pods: LabPod[], density: Density) =>
    stack(groupByRule(canvas.t, chart, pods), area, group => describePods(group, chart, density.isGrouped), density)
  const withRemark = (contents: TrayContents, text: string): TrayContents => ({
    ...contents,
    notes: [...contents.notes, createNote([text], area, contents.bottom, soft)],
    bottom: contents.bottom + LINE_HEIGHT + GAP,
  })
  const fits = ({ bottom }: TrayContents) => bottom <= tray.y + tray.h

  const pending = listPending(chart)
  if (pending.length === 0) return withRemark(place([], DENSITIES[0]!), t('none'))

  const fitting = DENSITIES.map(density => place(pending, density)).find(fits)
  if (fitting) return fitting

  const hasSubject = (pods: readonly LabPod[]) => Number(pods.some(pod => isSubject(pod, chart)))
  const owners = groupPods(pending, ({ colour }) => String(colour)).sort((a, b) => hasSubject(b) - hasSubject(a))

  for (let count = owners.length - 1; ; count--) {
    const shown = owners.slice(0, count).flat()
    const contents = withRemark(
      place(shown, DENSITIES.at(-1)!),
      t('more-pods', { count: pending.length - shown.length }),
    )
    if (fits(contents) || count === 0) return contents
  }
}

export function drawTrayFrame({ t }: LabContext, tray: Box): Shape[] {
  const colour = getColour('kube-apiserver')

  return [
    fillBox(tray, { r: 10, fill: getColour('kube-apiserver', 'soft'), stroke: colour, width: 2 }),
    centreLabel(splitTray(tray).title, t('pending'), { size: 22, weight: 700, fill: colour }),
  ]
}
