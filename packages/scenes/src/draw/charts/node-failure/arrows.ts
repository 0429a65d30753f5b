/** The components that act, and their messages. */
import type { Writer } from '../../../frames/program-by-writer.ts'
import type { TimedMessage } from '../../message-order.ts'
import type { Box } from '../../shapes.ts'
import type { FailureStep } from './step.ts'
import { splitInTwoLines } from '../../shapes.ts'
import { drawArrow } from '../chart-builder.ts'
import { fadeIn } from '../motion-presets.ts'
import { drawLoop } from '../robot.ts'
import { addRoutedMessage, getRouteBox, parseRoute, traceRoute } from '../routes.ts'
import { addText, MOVED } from './step.ts'

/** Draws the step's message of a kind, if its script shows one. */
export function addMessage(
  step: FailureStep,
  kind: TimedMessage['kind'],
  route: string,
  start: number,
  label?: { box: Box; text: string },
): void {
  const message = step.canvas.messages.find(candidate => candidate.kind === kind)
  if (!message) return

  const fill = addRoutedMessage(step.canvas, message, route, traceRoute(route, start))
  if (label) addText(step, `${message.id}/label`, label.box, label.text, { fill }, fadeIn(start))
}

/** A thin arrow from a cause to its effect, which isn't a message. */
export function addTrigger({ canvas, chart }: FailureStep, route: string, colour: string, start: number): void {
  const arrow = drawArrow(parseRoute(route)[0]!, colour, undefined, {
    shaftWidth: 3.5,
    headLength: 12,
    headHalfWidth: 8,
  })
  canvas.add(`${chart.stage}/trigger`, getRouteBox(route), arrow, traceRoute(route, start))
}

export function addActor({ canvas }: FailureStep, id: Writer, box: Box, name: string, isActive = true): void {
  const lines = id.endsWith('-controller') ? splitInTwoLines(name) : [name]
  canvas.add(id, box, drawLoop(id, box, lines, isActive ? 'acting' : 'done'), isActive && fadeIn(MOVED))
}
