import type { Translate } from '#client/translate'
import type { Piece } from '../../draw/drawing-pieces.ts'
import type { Localized } from '../../draw/localize.ts'
import type { Box } from '../../draw/shapes.ts'
import type { Node } from '../../frames/frame-parts.ts'
import { createPiece } from '../../draw/drawing-pieces.ts'
import { memoryWidth } from '../../draw/layout.ts'
import { createPath, createRect, createText, faint, getColour, ink, paper, soft } from '../../draw/shapes.ts'

/** A node's capacity, and its allocation before and after the candidate pod. */
function getAllocation({ capacity, pods = [] }: Localized<Node>) {
  const { cpu, memory = 0, used = { cpu: 0 } } = capacity!
  const requested = pods.reduce(
    (sum, { asks }) => ({ cpu: sum.cpu + (asks?.cpu ?? 0), memory: sum.memory + (asks?.memory ?? 0) }),
    { cpu: 0, memory: 0 },
  )
  const before = { cpu: used.cpu, memory: used.memory ?? 0 }
  return {
    all: { cpu, memory },
    before,
    asked: requested,
    after: { cpu: before.cpu + requested.cpu, memory: before.memory + requested.memory },
  }
}

/** The y of the free percentage, above both the CPU and memory bars. */
export function getFreeLabelY(node: Localized<Node>, { y, h }: Box, unit: number): number {
  const { after } = getAllocation(node)
  return y + h - Math.max(after.cpu, after.memory / 2) * unit - 9
}

/**
 * Draws memory beside CPU, with 2 GiB as tall as one CPU. Labels show the share that would stay free and optionally the
 * previous one.
 */
export function drawNodeMemory(node: Localized<Node>, place: Box, unit: number, translate: Translate): Piece {
  const { x, y, w, h } = place
  const { all, before, asked: requested, after } = getAllocation(node)
  const [left, width, floor, scale] = [x + w + 4, memoryWidth, y + h, unit / 2]
  const getFreePercent = (whole: number, allocated: number) => Math.floor(((whole - allocated) / whole) * 100)
  const marks = Array.from({ length: Math.max(0, Math.ceil(all.memory / 2) - 1) }, (_, at) =>
    createPath(`M${left} ${floor - (at + 1) * unit}h${width}`, { stroke: faint, width: 1.5 }),
  )
  const hue = getColour('kube-scheduler')
  const base = getFreeLabelY(node, place, unit)
  // Cover the grid lines behind the text.
  const drawLabels = (allocated: typeof before, y: number, style: { weight: number; fill: string }) => [
    createRect(x + 2, y - 17, w - 4, 22, { r: 0, fill: paper }),
    createRect(left + 2, y - 17, width - 4, 22, { r: 0, fill: paper }),
    createText(
      x + w / 2,
      y,
      translate({ key: 'scene.board.free', params: { percent: getFreePercent(all.cpu, allocated.cpu) } }),
      {
        anchor: 'middle',
        ...style,
      },
    ),
    createText(left + width / 2, y, `${getFreePercent(all.memory, allocated.memory)}%`, { anchor: 'middle', ...style }),
  ]
  return createPiece(
    `${node.id}/memory`,
    { x: left, y: floor - all.memory * scale, w: width + 4, h: all.memory * scale + 54 },
    [
      ...marks,
      createRect(left, floor - before.memory * scale, width, before.memory * scale, { r: 0, fill: faint }),
      createRect(left + 1, floor - after.memory * scale + 1, width - 2, requested.memory * scale - 2, {
        r: 3,
        fill: getColour('kube-scheduler', 'soft'),
        stroke: hue,
        width: 2,
        dash: '6 5',
      }),
      createPath(
        `M${left - 2} ${floor - all.memory * scale}V${floor + 2}H${left + width + 2}V${floor - all.memory * scale}`,
        {
          stroke: ink,
          width: 4,
          cap: 'butt',
        },
      ),
      createText(x + w / 2, floor + 47, 'CPU', { anchor: 'middle', fill: soft }),
      createText(left + width / 2, floor + 47, translate({ key: 'scene.board.memory' }), {
        anchor: 'middle',
        fill: soft,
      }),
      ...(node.capacity!.shows === 'change' ? drawLabels(before, base - 21, { weight: 500, fill: soft }) : []),
      ...drawLabels(after, base, { weight: 700, fill: hue }),
    ],
  )
}
