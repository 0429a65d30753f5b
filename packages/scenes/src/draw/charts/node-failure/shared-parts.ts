/** The stopwatch, the clues and the machines. */
import type { Point } from '#base/geometry'
import type { Motion } from '../../drawing-pieces.ts'
import type { Jar, JarPart } from '../../jars/jar-types.ts'
import type { Box, Shape } from '../../shapes.ts'
import type { StopwatchReading } from '../stopwatch.ts'
import type { FailureStep } from './step.ts'
import { drawJar } from '../../jars/draw-jar.ts'
import { createPath, red } from '../../shapes.ts'
import { getCentre, wrapText } from '../chart-builder.ts'
import { drawClue } from '../clue-note.ts'
import { count, createOverlay, fadeIn, popIn, slideIn } from '../motion-presets.ts'
import { drawStopwatchCase, drawStopwatchDial } from '../stopwatch.ts'
import { getWheelPoint } from '../wheel.ts'
import { MOVING, zoom } from './step.ts'

interface StopwatchRun {
  read: (seconds: number) => StopwatchReading
  seconds: [from: number, to: number]
  start: number
  duration: number
  /** Where the stopwatch was in the previous step. */
  from?: Box
}

const ALARM_ANGLES = [2, 18, 34, 146, 162, 178]

/** `box` is the square around the dial. */
export function addStopwatch({ canvas }: FailureStep, id: string, box: Box, run: StopwatchRun): void {
  const { read, seconds, start, duration, from } = run
  const centre = getCentre(box)
  const draw = (value: number) => drawStopwatchDial(centre, box.w / 2, read(value))

  const shownAt = from ? MOVING : 0
  const entrance = fadeIn(shownAt, 0)
  const movement = from ? [zoom(from, box)] : []
  const body = drawStopwatchCase(centre, box.w / 2)
  canvas.add(id, box, body, from && { ...entrance, tweens: [...entrance.tweens!, ...movement] })

  const { tweens, overlays = [] } = count(box, draw, seconds, start, duration)
  const waiting = createOverlay(box, draw(seconds[0]), [shownAt, start], movement)
  canvas.add(`${id}/dial`, box, draw(seconds[1]), { ...entrance, tweens, overlays: [waiting, ...overlays] })
}

/** Short lines that point away from a centre. */
export function drawRays(centre: Point, radius: number, angles: readonly number[], stroke: string): Shape {
  const rays = angles.map(angle => [radius, radius + 16].map(end => getWheelPoint(centre, end, angle).join(' ')))
  return createPath(rays.map(ends => `M${ends.join('L')}`).join(''), { stroke, width: 4.5 })
}

export function addAlarm({ canvas, chart }: FailureStep, stopwatch: Box, colour: string, start: number): void {
  const rays = drawRays(getCentre(stopwatch), stopwatch.w / 2 + 12, ALARM_ANGLES, colour)
  canvas.add(`${chart.stage}/alarm`, stopwatch, [rays], popIn(start))
}

export function addClue({ canvas, t }: FailureStep, number: number, box: Box, text: string, start: number): void {
  const lines = wrapText(text, box.w - 24, { size: 21, weight: 560 })
  canvas.add(`clue/${number}`, box, drawClue(box, t('clue', { number }), lines.join('\n'), 21), slideIn(24, 0, start))
}

/** A node as a jar without its pods. One without power is red and dashed. */
export function drawMachine(name: string, box: Box, options: Partial<Jar> = {}, isLost = false): JarPart[] {
  const id = `machine/${name}`
  const place = { box, column: { ...box, x: box.x - 6, w: box.w + 12 }, podCount: 0 }
  const parts = drawJar(
    { id, name, pods: [], ...options },
    {
      places: new Map([[id, place]]),
      cells: 'icons',
      hexagons: { w: box.w, h: box.h, columns: 1, size: 1 },
      nameHeight: 0,
      maxLabelLines: 0,
      isCrowded: false,
    },
  )
  const paintLost = (shape: Shape): Shape =>
    shape.is === 'path' ? { ...shape, stroke: red, dash: '10 7' } : { ...shape, fill: red }

  return parts.map(part => (isLost && part.role !== 'lid' ? { ...part, shapes: part.shapes.map(paintLost) } : part))
}

export function addMachine(
  { canvas }: FailureStep,
  parts: readonly JarPart[],
  getMotion: (part: JarPart) => Motion | false,
): void {
  for (const part of parts) canvas.add(part.id, part.box, part.shapes, getMotion(part))
}
