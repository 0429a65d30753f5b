import type { Translate } from '../../../../locales/translate.ts'
import type { Fanout } from '../../../../scenes/inside.ts'
import type { Frame } from '../drawing.ts'
import type { Said } from '../said.ts'
import { piece } from '../drawing.ts'
import { putNear } from '../inside/fanout.ts'
import { note, Scenery, server } from '../inside/parts.ts'
import { widthOf } from '../letters.ts'
import { boardFill, box, edge, hueOf, paper, path, soft, symbol, words } from '../shapes.ts'
import { sign, signWidth } from '../signs.ts'
import { width } from './uprightParts.ts'

const etcd = { x: 0, y: 0, w: 112, h: 40 }
const api = { x: 0, y: 92, w: width, h: 64 }
const watchersAt = { y: 216, step: 26 }
const [rows, pitch] = [29, 8]
const node = { x: 290, y: 392, w: 138, h: 108 }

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
  const onGreen = hueOf('etcd', speaks ? 'on' : undefined)
  scenery.put(piece('etcd', etcd, [
    box(0.75, 0.75, etcd.w, etcd.h - 1, {
      r: 12,
      fill: hueOf('etcd', speaks ? undefined : 'soft'),
      stroke: hueOf('etcd'),
      width: 1.5,
    }),
    symbol('etcd', 18, 10, 20, onGreen),
    words(45, 26.5, 'etcd', { weight: 650, fill: onGreen }),
  ]))
  scenery.put(server('api', translate({ key: 'scene.board.name' }), api))
  const most = Math.max(...frames.map(({ inside }) => inside?.program === 'fanout' ? inside.cache.length : 0))
  const cellX = (at: number) => width - 4 - (most - at) * 67
  cache.forEach(({ number, name, state }, at) =>
    scenery.put(
      note(`api/${number}`, cellX(at), api.y + 8, number, name, { isNew: state === 'new', ground: boardFill }),
    ))

  const crowdAt = { x: 0, y: watchersAt.y + watchers.length * watchersAt.step + 12 }
  const columns = Array.from({ length: Math.ceil(crowd.count / rows) }, (_, at) => crowdAt.x + 4 + at * pitch)
  const signs = watchers.map((id) => {
    const name = translate({ key: `scene.writer.${id}` })
    return { id, name, w: signWidth([name]) - 14 }
  })
  if (told) {
    const [from, below] = [cellX(cache.findIndex(({ number }) => number === told.number)) + 34, api.y + api.h]
    const text = translate({ key: 'scene.board.times', params: { count: told.times } })
    const w = widthOf(text) + 16
    const targets = [...columns.map(x => [x, crowdAt.y - 5]), ...signs.map((_, at) => [60 + at * 60, watchersAt.y])]
    scenery.put(piece('fan', { x: 0, y: below, w: width, h: crowdAt.y - below }, [
      path(targets.map(([x, y]) => `M${from} ${below}L${x} ${y}`).join(''), { stroke: blue, width: 1 }),
      box(from / 2 - w / 2 + 60, below + 18, w, 25, { r: 6, fill: paper }),
      words(from / 2 + 60, below + 37, text, { anchor: 'middle', fill: blue, weight: 650 }),
    ]))
  }
  signs.forEach(({ id, name, w }, at) => {
    const place = { x: 0, y: watchersAt.y + at * watchersAt.step, w, h: watchersAt.step }
    const one = sign(id, [name], place, { state: told ? 'lit' : 'pale', named: true })
    scenery.put({ ...one, shapes: [box(0, place.y, w, place.h, { r: 0, fill: paper }), ...one.shapes] }, {}, true)
  })
  const hue = hueOf('kubelet')
  const dots = Array.from(
    { length: crowd.count },
    (_, at) => `M${columns[Math.floor(at / rows)]} ${crowdAt.y + 4 + (at % rows) * pitch}h.01`,
  ).join('')
  const last = crowd.count - 1
  const [dotX, dotY] = [columns[Math.floor(last / rows)]!, crowdAt.y + 4 + last % rows * pitch]
  const bottom = crowdAt.y + rows * pitch
  scenery.put(piece('crowd', { ...crowdAt, w: node.x - 8, h: rows * pitch + 30 }, [
    path(dots, { stroke: told ? hue : edge, width: told ? 6 : 4.4 }),
    words(crowdAt.x, bottom + 20, crowd.who, { fill: told ? hue : soft, weight: 650 }),
    path(
      `M${dotX + 6} ${dotY - 3}L${node.x - 4} ${node.y + 6}M${dotX + 6} `
      + `${dotY + 3}L${node.x - 4} ${node.y + node.h}`,
      { stroke: edge, width: 1.5 },
    ),
    path(`M${dotX - 5} ${dotY}a5 5 0 1 1 10 0a5 5 0 1 1 -10 0z`, { fill: paper, stroke: hue, width: 2.5 }),
  ]))
  putNear(scenery, near, frame, { node, left: 1, step: 68 })
  return scenery
}
