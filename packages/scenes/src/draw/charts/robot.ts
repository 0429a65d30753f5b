/** A robot stands for a control loop. */
import type { Point } from '#base/geometry'
import type { Writer } from '../../frames/program-by-writer.ts'
import type { Box, Shape } from '../shapes.ts'
import { createPath, createSymbol, faint, getActorId, getColour, raised, round, soft } from '../shapes.ts'
import {
  createBox,
  createLabel,
  drawComponentBox,
  fillBox,
  getCentre,
  getSquare,
  measureLabel,
} from './chart-builder.ts'

/** `idle` is grey, `acting` is filled and shows its robot, and `done` is tinted. */
export type LoopState = 'idle' | 'acting' | 'done'

/** The robot is as wide as it is high, on a grid of this many units. */
const GRID = 60

/** Draws a silhouette whose bottom centre is at the point, and returns the square in which its face goes. */
export function drawRobot([x, y]: Point, size: number, fill: string): { shapes: Shape[]; face: Box } {
  const scale = (units: number) => round((units * size) / GRID)
  const toBox = (left: number, top: number, w: number, h: number) =>
    createBox(x + scale(left), y - size + scale(top), scale(w), scale(h))
  const corner = scale(11)
  const shoulders = `M${round(x - scale(27))} ${y}q0 ${-corner} ${corner} ${-corner}h${scale(32)}q${corner} 0 ${corner} ${corner}z`

  const shapes = [
    // The antenna, the neck, the ears and the head.
    fillBox(toBox(-2.5, 0, 5, 20), { r: scale(2.5), fill }),
    fillBox(toBox(-6, 40, 12, 12), { r: 0, fill }),
    fillBox(toBox(-27, 24, 54, 6), { r: scale(3), fill }),
    fillBox(toBox(-21, 10, 42, 34), { r: scale(9), fill }),
    createPath(shoulders, { fill }),
  ]
  return { shapes, face: toBox(-13, 14, 26, 26) }
}

/** In px. */
const LOOP = { padding: 8, maxRobot: 50, stackedRobot: 42, symbol: 26, gap: 5, lineHeight: 1.08 }

/** Where the robot goes: beside a centred name, at the left edge so that a column lines up, or above the name. */
type LoopAlignment = 'centre' | 'left' | 'top'

const LOOP_FONT_SIZES: Record<LoopAlignment, number> = { centre: 21, left: 20, top: 18 }

/** Divides a loop's box between its robot or symbol and its name. */
function layOutLoop(box: Box, nameWidth: number, alignment: LoopAlignment): { icon: Box; name: Box } {
  if (alignment === 'top') {
    const icon = createBox(box.x + (box.w - LOOP.stackedRobot) / 2, box.y + 3, LOOP.stackedRobot, LOOP.stackedRobot)
    const top = icon.y + icon.h
    return { icon, name: createBox(box.x, top, box.w, box.y + box.h - top) }
  }

  const size = Math.min(LOOP.maxRobot, box.h - 4)
  const padding = alignment === 'left' ? LOOP.gap : LOOP.padding
  const maxWidth = box.w - size - LOOP.gap - 2 * padding
  const slack = alignment === 'left' ? 0 : Math.max(0, maxWidth - nameWidth)
  const left = box.x + padding + slack / 2

  return {
    icon: { x: left, y: box.y + (box.h - size) / 2, w: size, h: size },
    name: { x: left + size + LOOP.gap, y: box.y, w: maxWidth, h: box.h },
  }
}

/** A loop's box, with its name in one or two lines beside its robot or its symbol. */
export function drawLoop(
  program: Writer,
  box: Box,
  lines: readonly string[],
  state: LoopState,
  alignment: LoopAlignment = 'centre',
): Shape[] {
  const { shape, colour } =
    state === 'idle'
      ? { shape: fillBox(box, { r: 10, fill: raised, stroke: faint, width: 1.5 }), colour: soft }
      : drawComponentBox(program, box, state === 'acting')

  const style = { size: LOOP_FONT_SIZES[alignment], weight: state === 'idle' ? 600 : 700, fill: colour }
  const { icon, name } = layOutLoop(box, Math.max(...lines.map(line => measureLabel(line, style))), alignment)

  const labels = lines.map((line, row) => {
    const baseline = name.y + name.h / 2 + ((row - (lines.length - 1) / 2) * LOOP.lineHeight + 0.36) * style.size
    return alignment === 'top'
      ? createLabel(name.x + name.w / 2, baseline, line, { ...style, maxWidth: name.w, anchor: 'middle' })
      : createLabel(name.x, baseline, line, { ...style, maxWidth: name.w })
  })

  const symbol = getActorId(program)
  const [centreX, centreY] = getCentre(icon)
  // kubectl stands for a person, who never becomes a robot.
  if (state !== 'acting' || program === 'kubectl') {
    const { x, y, w } = getSquare([centreX, centreY], LOOP.symbol / 2)
    return [shape, createSymbol(symbol, x, y, w, colour), ...labels]
  }

  const { shapes, face } = drawRobot([centreX, round(icon.y + icon.h + 2)], icon.h, colour)
  return [shape, ...shapes, createSymbol(symbol, face.x, face.y, face.w, getColour(program)), ...labels]
}

/** The "zZ" of something that sleeps. The point is its lower left corner. */
export function drawSleep([x, y]: Point, size = 26, fill: string = soft): Shape[] {
  return [
    createLabel(x, y, 'z', { size: Math.round(0.75 * size), weight: 750, fill }),
    createLabel(x + 0.45 * size, y - 0.3 * size, 'Z', { size, weight: 750, fill }),
  ]
}
