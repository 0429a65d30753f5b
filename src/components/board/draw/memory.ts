import type { Translate } from '../../../locales/translate.ts'
import type { Node } from '../../../scenes/board-parts.ts'
import type { Piece } from './drawing.ts'
import type { Said } from './said.ts'
import type { Box } from './shapes.ts'
import { piece } from './drawing.ts'
import { memoryWidth } from './plan.ts'
import { box, faint, hueOf, ink, paper, path, soft, words } from './shapes.ts'

/** What a node has, what is promised, and that with the pod that is tried. */
function sharesOf({ capacity, pods = [] }: Said<Node>) {
  const { cpu, memory = 0, used = { cpu: 0 } } = capacity!
  const asked = pods.reduce(
    (sum, { asks }) => ({ cpu: sum.cpu + (asks?.cpu ?? 0), memory: sum.memory + (asks?.memory ?? 0) }),
    { cpu: 0, memory: 0 },
  )
  const before = { cpu: used.cpu, memory: used.memory ?? 0 }
  return {
    all: { cpu, memory },
    before,
    asked,
    after: { cpu: before.cpu + asked.cpu, memory: before.memory + asked.memory },
  }
}

/** Where it is written how much stays free, px from the top: over both CPU and memory. */
export function freeAt(node: Said<Node>, { y, h }: Box, unit: number): number {
  const { after } = sharesOf(node)
  return y + h - Math.max(after.cpu, after.memory / 2) * unit - 9
}

/**
 * Memory beside CPU, 2 GiB as high as one CPU, and over both what would stay free;
 * on request also what was free before.
 */
export function memory(node: Said<Node>, place: Box, unit: number, translate: Translate): Piece {
  const { x, y, w, h } = place
  const { all, before, asked, after } = sharesOf(node)
  const [left, width, floor, scale] = [x + w + 4, memoryWidth, y + h, unit / 2]
  const free = (whole: number, gone: number) => Math.floor((whole - gone) / whole * 100)
  const marks = Array.from({ length: Math.max(0, Math.ceil(all.memory / 2) - 1) }, (_, at) =>
    path(`M${left} ${floor - (at + 1) * unit}h${width}`, { stroke: faint, width: 1.5 }))
  const hue = hueOf('kube-scheduler')
  const base = freeAt(node, place, unit)
  // No lines run behind the words.
  const label = (gone: typeof before, y: number, style: { weight: number, fill: string }) => [
    box(x + 2, y - 17, w - 4, 22, { r: 0, fill: paper }),
    box(left + 2, y - 17, width - 4, 22, { r: 0, fill: paper }),
    words(x + w / 2, y, translate({ key: 'scene.board.free', params: { percent: free(all.cpu, gone.cpu) } }), {
      anchor: 'middle',
      ...style,
    }),
    words(left + width / 2, y, `${free(all.memory, gone.memory)}%`, { anchor: 'middle', ...style }),
  ]
  return piece(
    `${node.id}/memory`,
    { x: left, y: floor - all.memory * scale, w: width + 4, h: all.memory * scale + 54 },
    [
      ...marks,
      box(left, floor - before.memory * scale, width, before.memory * scale, { r: 0, fill: faint }),
      box(left + 1, floor - after.memory * scale + 1, width - 2, asked.memory * scale - 2, {
        r: 3,
        fill: hueOf('kube-scheduler', 'soft'),
        stroke: hue,
        width: 2,
        dash: '6 5',
      }),
      path(
        `M${left - 2} ${floor - all.memory * scale}V${floor + 2}H${left + width + 2}V${floor - all.memory * scale}`,
        {
          stroke: ink,
          width: 4,
          cap: 'butt',
        },
      ),
      words(x + w / 2, floor + 47, 'CPU', { anchor: 'middle', fill: soft }),
      words(left + width / 2, floor + 47, translate({ key: 'scene.board.memory' }), { anchor: 'middle', fill: soft }),
      ...(node.capacity!.shows === 'change' ? label(before, base - 21, { weight: 500, fill: soft }) : []),
      ...label(after, base, { weight: 700, fill: hue }),
    ],
  )
}
