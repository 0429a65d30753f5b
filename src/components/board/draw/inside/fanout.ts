import type { Translate } from '../../../../locales/translate.ts'
import type { Fanout } from '../../../../scenes/inside.ts'
import type { Frame } from '../drawing.ts'
import type { Said } from '../said.ts'
import type { Box } from '../shapes.ts'
import { piece } from '../drawing.ts'
import { widthOf } from '../letters.ts'
import { vessel } from '../nodes.ts'
import { boardFill, box, edge, hueOf, paper, path, soft, symbol, twoLines, words } from '../shapes.ts'
import { sign, signWidth } from '../signs.ts'
import { note, Scenery, server } from './parts.ts'

const [top, height, rows, pitch] = [18, 64, 20, 8]
const crowdAt = { x: 234, y: 170 }
const node = { x: 708, y: 222, w: 150, h: 108 }

/** One line from etcd into the API server, thousands out of it; one of the thousand is seen from near. */
export function fanout(
  { cache, watchers, crowd, near, told }: Said<Fanout>,
  frame: Frame,
  frames: readonly Frame[],
  translate: Translate,
): Scenery {
  const scenery = new Scenery()
  const blue = hueOf('kube-apiserver')
  const speaks = frame.messages?.some(({ from }) => from === 'etcd') ?? false
  scenery.put(piece('etcd', { x: 0, y: top, w: 112, h: height }, [
    box(0, top, 112, height, {
      r: 12,
      fill: hueOf('etcd', speaks ? undefined : 'soft'),
      stroke: hueOf('etcd'),
      width: 1.5,
    }),
    symbol('etcd', 18, top + 22, 20, hueOf('etcd', speaks ? 'on' : undefined)),
    words(45, top + 38, 'etcd', { weight: 650, fill: hueOf('etcd', speaks ? 'on' : undefined) }),
  ]), { sides: true })
  scenery.put(server('api', translate({ key: 'scene.board.name' }), { x: 324, y: top, w: 544, h: height }), {
    sides: true,
  })
  const most = Math.max(...frames.map(({ inside }) => inside?.program === 'fanout' ? inside.cache.length : 0))
  const cellX = (at: number) => 868 - 8 - (most - at) * 71
  cache.forEach(({ number, name, state }, at) =>
    scenery.put(note(`api/${number}`, cellX(at), top + 8, number, name, { isNew: state === 'new', ground: boardFill })))

  if (told) {
    const from = cellX(cache.findIndex(({ number }) => number === told.number)) + 34
    const columns = Array.from({ length: Math.ceil(crowd.count / rows) }, (_, at) => crowdAt.x + 4 + at * pitch)
    const text = translate({ key: 'scene.board.times', params: { count: told.times } })
    const w = widthOf(text) + 16
    const middle = (from + crowdAt.x + 200) / 2
    scenery.put(piece('fan', { x: 20, y: top + height, w: from, h: 90 }, [
      path([...columns, 40, 90, 140].map(x => `M${from} ${top + height}L${x} ${crowdAt.y - 5}`).join(''), {
        stroke: blue,
        width: 1,
      }),
      box(middle - w / 2, 112, w, 25, { r: 6, fill: paper }),
      words(middle, 131, text, { anchor: 'middle', fill: blue, weight: 650 }),
    ]))
  }
  watchers.forEach((id, at) => {
    const name = translate({ key: `scene.writer.${id}` })
    const lines = name.length > 18 ? twoLines(name) : [name]
    scenery.put(
      sign(
        id,
        lines,
        { x: -10, y: crowdAt.y + at * 58, w: signWidth(lines), h: 44 },
        { state: told ? 'lit' : 'pale', named: true },
      ),
    )
  })
  const dots = Array.from(
    { length: crowd.count },
    (_, at) => `M${crowdAt.x + 4 + Math.floor(at / rows) * pitch} ${crowdAt.y + 4 + (at % rows) * pitch}h.01`,
  ).join('')
  const hue = hueOf('kubelet')
  const last = crowd.count - 1
  const [dotX, dotY] = [crowdAt.x + 4 + Math.floor(last / rows) * pitch, crowdAt.y + 4 + last % rows * pitch]
  scenery.put(piece('crowd', { ...crowdAt, w: 400, h: 190 }, [
    path(dots, { stroke: told ? hue : edge, width: told ? 6 : 4.4 }),
    words(crowdAt.x, crowdAt.y + 186, crowd.who, { fill: told ? hue : soft, weight: 650 }),
    path(
      `M${dotX + 7} ${dotY - 2}L${node.x - 6} ${node.y + 6}M${dotX + 7} `
      + `${dotY + 3}L${node.x - 6} ${node.y + node.h}`,
      { stroke: edge, width: 1.5 },
    ),
    path(`M${dotX - 5} ${dotY}a5 5 0 1 1 10 0a5 5 0 1 1 -10 0z`, { fill: paper, stroke: hue, width: 2.5 }),
  ]))
  putNear(scenery, near, frame, { node, left: 6, step: 70 })
  return scenery
}

/**
 * The node that is seen from near, with what it has heard, two beside each other:
 * the first `left` px from its wall, the next `step` px on.
 */
export function putNear(
  scenery: Scenery,
  near: Said<Fanout>['near'],
  frame: Frame,
  { node, left, step }: { node: Box, left: number, step: number },
): void {
  const acts = frame.messages?.some(({ from, to }) => [from, to].flat().includes(near.id)) ?? false
  scenery.put(vessel({ id: near.id }, node, { acts }), { ...node, depth: 4 })
  const has = near.has ?? []
  has.forEach(({ number, name, state }, at) => {
    const [column, row] = [has.length > 1 ? at % 2 : 0.5, Math.floor(at / 2)]
    scenery.put(
      note(`${near.id}/has/${name}`, node.x + left + column * step, node.y + node.h - 52 - row * 50, number, name, {
        hue: 'kubelet',
        isNew: state === 'new',
        ground: paper,
      }),
    )
  })
}
