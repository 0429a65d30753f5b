/** The five writers, the program that runs two of them, and the kubelets' nodes. */
import type { Writer } from '../../../frames/program-by-writer.ts'
import type { Motion } from '../../drawing-pieces.ts'
import type { LoopState } from '../robot.ts'
import type { ChainStep } from './step.ts'
import { createPath, edge, getColour, ink, soft, splitInTwoLines } from '../../shapes.ts'
import { drawPod } from '../board-cards.ts'
import { centreLabel, createBox, createLabel, getCentre } from '../chart-builder.ts'
import { fadeIn, popIn } from '../motion-presets.ts'
import { drawLoop } from '../robot.ts'
import { getColumn } from './layout.ts'
import { getReplayStart, LINKS, NOTIFIED, ROWS, STARTED } from './step.ts'

const MANAGER = 'kube-controller-manager'
const RE_AFTER_HYPHEN = /(?<=-)/
/** In px. */
const JAR = { gap: 7, wall: 2.5, podRadius: 18, labelHeight: 34, labelInset: 28 }

function getState({ chart, activeRow }: ChainStep, row: number): LoopState {
  if (row === activeRow || chart.stage === 'summary') return 'acting'
  return row < activeRow ? 'done' : 'idle'
}

/** A loop wakes when its watch event arrives. */
function getWakeMotion({ chart, activeRow }: ChainStep, row: number): Motion | false {
  if (chart.stage === 'summary') return fadeIn(getReplayStart(row))
  return row === activeRow && row > 0 && fadeIn(NOTIFIED)
}

function addWriter(step: ChainStep, writer: Writer, row: number): void {
  const { canvas, layout } = step
  const box = layout.writers[row]!
  const name = writer.endsWith('-controller') ? canvas.getName(writer) : canvas.t(`chain.${writer}`)
  const shapes = drawLoop(writer, box, splitInTwoLines(name), getState(step, row), canvas.isPortrait ? 'top' : 'left')

  canvas.add(writer, box, shapes, getWakeMotion(step, row))
}

/** It appears with its first controller. */
function addManager({ canvas, layout, activeRow }: ChainStep): void {
  if (activeRow < ROWS.replicaSet) return

  const fill = getColour(MANAGER)
  const motion = fadeIn(NOTIFIED)

  const { x, y, w, h } = layout.bracket
  const bracket = createPath(`M${x} ${y}h${w}v${h}h${-w}`, { stroke: fill, width: 2 })
  canvas.add('manager/bracket', layout.bracket, [bracket], motion)

  const box = layout.managerName
  const words = MANAGER.split(RE_AFTER_HYPHEN)
  const style = { size: 18, weight: 600, fill }
  const name = words.map((word, line) => createLabel(box.x, box.y + ((line + 0.8) * box.h) / words.length, word, style))
  canvas.add('manager/name', box, name, motion)
}

/** They appear once the pods' cards name them. */
function addJars({ canvas, layout, activeRow }: ChainStep): void {
  if (activeRow < ROWS.node) return

  const nodes = canvas.frame.nodes ?? []
  const label = createBox(
    layout.jars.x + JAR.labelInset,
    layout.jars.y - JAR.labelHeight,
    layout.jars.w - 2 * JAR.labelInset,
    JAR.labelHeight,
  )
  canvas.add('nodes', label, [centreLabel(label, canvas.t('chain.nodes'), { weight: 600, fill: soft })])

  nodes.forEach(({ id, pods: [pod] = [] }, index) => {
    const box = getColumn(layout.jars, index, nodes.length, JAR.gap)
    const walls = `M${box.x} ${box.y}v${box.h}h${box.w}v${-box.h}`
    const jar = createPath(walls, { stroke: pod ? ink : edge, width: JAR.wall, cap: 'butt' })
    canvas.add(`jar/${id}`, box, [jar], pod && fadeIn(STARTED))

    if (pod) canvas.add(`jar/${id}/pod`, box, drawPod(getCentre(box), JAR.podRadius, pod.name, 'ready'), popIn(STARTED))
  })
}

export function addWriters(step: ChainStep): void {
  LINKS.forEach(({ writer }, row) => addWriter(step, writer, row))
  addManager(step)
  addJars(step)
}
