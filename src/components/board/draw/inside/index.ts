import type { Translate } from '../../../../locales/translate.ts'
import type { Frame, Line, Part } from '../drawing.ts'
import type { Sent } from '../turns.ts'
import type { Scenery } from './parts.ts'
import { writers } from '../../../../scenes/writers.ts'
import { linesOf } from '../cluster.ts'
import { partsOf } from '../drawing.ts'
import { picture } from '../size.ts'
import { idsOf, inTurns, turnOf } from '../turns.ts'
import { copies } from './copies.ts'
import { fanout } from './fanout.ts'
import { gates } from './gates.ts'
import { members } from './members.ts'
import { news } from './news.ts'
import { oneNode } from './oneNode.ts'
import { tape } from './tape.ts'

/** Gives everything in a look inside a program its place. */
export type Arrange = (
  inside: NonNullable<Frame['inside']>,
  frame: Frame,
  frames: readonly Frame[],
  translate: Translate,
) => Scenery

/** A step that looks inside one program, with what was sent in it: as wide as slides are unless told. */
export function insideOf(
  frame: Frame,
  frames: readonly Frame[],
  translate: Translate,
  { arrange = wide as Arrange, width = picture.width as number } = {},
): { parts: Part[], lines: Line[] } {
  const scenery = arrange(frame.inside!, frame, frames, translate)
  const sent = inTurns(frame.messages)
  const board = scenery.ends.get('api')!
  return {
    parts: partsOf(scenery.pieces, id => turnIn(id, sent)),
    lines: linesOf(sent, scenery, { board, width }, translate),
  }
}

/** After which turn a thing inside a program takes its new look. */
function turnIn(id: string, sent: readonly Sent[]): number {
  const last = (isCause: (message: Sent) => boolean) => Math.max(0, ...sent.filter(isCause).map(({ turn }) => turn))
  // What was asked is refused, or goes through the gates.
  if (id === 'refusal' || id.startsWith('gate/'))
    return last(({ kind }) => kind === 'asks')
  // What the API server has been told; and how many members have a change or have voted, and who leads then.
  if (id.startsWith('told/'))
    return last(({ to }) => to === 'api')
  // etcd lights up when something is written into it.
  if (id === 'etcd' && sent.some(({ kind, to }) => kind === 'writes' && idsOf(to).some(one => one.startsWith('etcd/'))))
    return last(({ to }) => idsOf(to).some(one => one.startsWith('etcd/')))
  if (id === 'count')
    return last(({ to }) => to !== 'api')
  if (/^etcd-\d+$/.test(id))
    return last(({ to }) => to === id)
  if (id.endsWith('/noted'))
    return last(({ kind, to }) => kind === 'asks' && `${to}/noted` === id)
  // What the leader of etcd's members sends round is written once others have it.
  const number = id.match(/^etcd-\d+(\/\d+)$/)?.[1]
  if (number && sent.some(({ kind, from }) => kind === 'asks' && from === id))
    return last(({ to }) => idsOf(to).some(one => one.endsWith(number)))
  // Copies come to who keeps them; and what etcd tells the API server goes on to all who watch.
  const isWatching = id === 'fan' || id === 'crowd' || id.includes('/has/') || (id in writers && id !== 'etcd')
  return Math.max(
    turnOf([id, id.replace(/\/(?:has\/.*|\d+)$/, '')], sent),
    isWatching ? last(({ from, to }) => from === 'etcd' && to === 'api') : 0,
  )
}

function wide(
  inside: NonNullable<Frame['inside']>,
  frame: Frame,
  frames: readonly Frame[],
  translate: Translate,
): Scenery {
  switch (inside.program) {
    case 'news': return news(inside, frame, frames, translate)
    case 'tape': return tape(inside, frame, frames, translate)
    case 'members': return members(inside, frame, frames, translate)
    case 'gates': return gates(inside, frame, frames, translate)
    case 'copies': return copies(inside, frame, frames, translate)
    case 'fanout': return fanout(inside, frame, frames, translate)
    case 'machine': return oneNode(inside, frame, frames, translate)
  }
}
