import type { Translate } from '#client/translate'
import type { LocalizedFrame, RenderedLine, RenderedPart } from '../drawing-pieces.ts'
import type { TimedMessage } from '../message-order.ts'
import type { PieceCanvas } from './piece-canvas.ts'
import { writers } from '../../frames/program-by-writer.ts'
import { renderPieces } from '../drawing-pieces.ts'
import { assignTurns, getChangeTurn, toIdList } from '../message-order.ts'
import { drawMessageLines } from '../message-routing.ts'
import { VIEW_SIZE } from '../view-size.ts'
import { drawEtcdMembers } from './etcd-members.ts'
import { drawNodeDetail } from './node-detail.ts'
import { drawObjectCopies } from './object-copies.ts'
import { drawRequestStages } from './request-stages.ts'
import { drawRevisionLog } from './revision-log.ts'
import { drawWatchFanout } from './watch-fanout.ts'

/** Lays out a view of a component's internals. */
export type InternalsLayout = (
  inside: NonNullable<LocalizedFrame['inside']>,
  frame: LocalizedFrame,
  frames: readonly LocalizedFrame[],
  translate: Translate,
) => PieceCanvas

/** Draws a step that shows a component's internals, at slide width by default. */
export function drawInternals(
  frame: LocalizedFrame,
  frames: readonly LocalizedFrame[],
  translate: Translate,
  { arrange = layOutLandscape as InternalsLayout, width = VIEW_SIZE.width as number } = {},
): { parts: RenderedPart[]; lines: RenderedLine[] } {
  const canvas = arrange(frame.inside!, frame, frames, translate)
  const sent = assignTurns(frame.messages)
  const apiServer = canvas.ends.get('api')!
  return {
    parts: renderPieces(canvas.pieces, id => getUpdateTurn(id, sent)),
    lines: drawMessageLines(sent, canvas, { apiServer, width }, translate),
  }
}

/** The turn after which an element updates. */
function getUpdateTurn(id: string, sent: readonly TimedMessage[]): number {
  const getLastTurn = (isCause: (message: TimedMessage) => boolean) =>
    Math.max(0, ...sent.filter(isCause).map(({ turn }) => turn))
  // A request is rejected or passes the gates.
  if (id === 'refusal' || id.startsWith('gate/')) return getLastTurn(({ kind }) => kind === 'asks')
  // Responses to the API server.
  if (id.startsWith('responses/')) return getLastTurn(({ to }) => to === 'api')
  // etcd is highlighted when it is written to.
  if (
    id === 'etcd' &&
    sent.some(({ kind, to }) => kind === 'writes' && toIdList(to).some(one => one.startsWith('etcd/')))
  )
    return getLastTurn(({ to }) => toIdList(to).some(one => one.startsWith('etcd/')))
  if (id === 'count') return getLastTurn(({ to }) => to !== 'api')
  if (/^etcd-\d+$/.test(id)) return getLastTurn(({ to }) => to === id)
  if (id.endsWith('/noted')) return getLastTurn(({ kind, to }) => kind === 'asks' && `${to}/noted` === id)
  // The leader's entry is committed once followers have it.
  const number = id.match(/^etcd-\d+(\/\d+)$/)?.[1]
  if (number && sent.some(({ kind, from }) => kind === 'asks' && from === id))
    return getLastTurn(({ to }) => toIdList(to).some(one => one.endsWith(number)))
  // Copies reach their holders, and etcd's events go on to all watchers.
  const isWatching = id === 'fan' || id === 'crowd' || id.includes('/has/') || (id in writers && id !== 'etcd')
  return Math.max(
    getChangeTurn([id, id.replace(/\/(?:has\/.*|\d+)$/, '')], sent),
    isWatching ? getLastTurn(({ from, to }) => from === 'etcd' && to === 'api') : 0,
  )
}

function layOutLandscape(
  inside: NonNullable<LocalizedFrame['inside']>,
  frame: LocalizedFrame,
  frames: readonly LocalizedFrame[],
  translate: Translate,
): PieceCanvas {
  switch (inside.program) {
    case 'tape':
      return drawRevisionLog(inside, frame, frames, translate)
    case 'members':
      return drawEtcdMembers(inside, frame, frames, translate)
    case 'gates':
      return drawRequestStages(inside, frame, frames, translate)
    case 'copies':
      return drawObjectCopies(inside, frame, frames, translate)
    case 'fanout':
      return drawWatchFanout(inside, frame, frames, translate)
    case 'machine':
      return drawNodeDetail(inside, frame, frames, translate)
  }
}
