/** The shapes of watch events and of the streams that carry them. */
import type { PodEvent } from '../../../scenes/chart-types.ts'
import type { Writer } from '../../../scenes/program-by-writer.ts'
import type { Box, Shape } from '../shapes.ts'
import { createPath, edge, getColour, ink, paper, raised } from '../shapes.ts'
import { createLabel, fillBox } from './chart-builder.ts'

export const TOKEN = { w: 164, h: 56, tip: 16 }

function drawTwoLines({ x, y, w, h }: Box, [first, second]: [string, string], colours: [string, string]): Shape[] {
  const style = { anchor: 'middle', mono: true, maxWidth: w - 4 } as const
  return [
    createLabel(x + w / 2, y + h / 2 - 3, first, { ...style, size: 23, weight: 800, fill: colours[0] }),
    createLabel(x + w / 2, y + h / 2 + 19, second, { ...style, fill: colours[1] }),
  ]
}

export function getTokenOutline({ x, y, w, h }: Box): string {
  const body = w - TOKEN.tip
  return `M${x + 8} ${y}h${body - 8}l${TOKEN.tip} ${h / 2}l${-TOKEN.tip} ${h / 2}h${8 - body}q-8 0-8-8v${16 - h}q0-8 8-8z`
}

/** A message that points in its direction of travel. */
export function drawToken(box: Box, lines: [string, string], program: Writer, isSolid: boolean): Shape[] {
  const { x, y, w, h } = box
  const [hue, body] = [getColour(program), w - TOKEN.tip]
  const onHue = getColour(program, 'on')
  return [
    // The stretch of the stream that the token covers.
    createPath(`M${x + 4} ${y + h / 2}h${w - 8}`, { stroke: hue, width: 2 }),
    createPath(getTokenOutline(box), { fill: isSolid ? hue : paper, stroke: hue, width: 3 }),
    ...drawTwoLines({ ...box, w: body + 4 }, lines, isSolid ? [onHue, onHue] : [hue, ink]),
  ]
}

const describeEvent = (pod: string, { type, revision }: PodEvent): [string, string] => [
  type,
  `pod/${pod} rv ${revision}`,
]

/** ADDED is solid and other types are outlined, so that they differ from the back of the space. */
export function drawEventToken(box: Box, pod: string, event: PodEvent): Shape[] {
  return drawToken(box, describeEvent(pod, event), 'kube-apiserver', event.type === 'ADDED')
}

export function drawCachedEvent(box: Box, pod: string, event: PodEvent, isLatest: boolean): Shape[] {
  const [hue, onHue] = [getColour('kube-apiserver'), getColour('kube-apiserver', 'on')]
  const lines = describeEvent(pod, event)
  if (!isLatest)
    return [fillBox(box, { fill: getColour('kube-apiserver', 'soft') }), ...drawTwoLines(box, lines, [hue, hue])]
  const isSolid = event.type === 'ADDED'
  return [
    fillBox(box, { fill: isSolid ? hue : paper, stroke: hue, width: 3 }),
    ...drawTwoLines(box, lines, isSolid ? [onHue, onHue] : [hue, ink]),
  ]
}

/** An open watch. It takes the sender's colour while it carries events. */
export function drawStream(box: Box, sender?: Writer): Shape[] {
  const { x, y, w, h } = box
  return [
    fillBox(box, { r: 0, fill: sender ? getColour(sender, 'soft') : raised }),
    createPath(`M${x} ${y}h${w}m0 ${h}h${-w}`, {
      stroke: sender ? getColour(sender) : edge,
      width: sender ? 3 : 1.5,
      cap: 'butt',
    }),
  ]
}
