import type { Translate } from '#client/translate'
import type { RaftView } from '../../frames/detail-views.ts'
import type { LocalizedFrame } from '../drawing-pieces.ts'
import type { Localized } from '../localize.ts'
import type { Box } from '../shapes.ts'
import { drawBadge } from '../component-badges.ts'
import { createPiece } from '../drawing-pieces.ts'
import { createRect, createText, createTick, faint, getColour, ink, soft } from '../shapes.ts'
import { measureText } from '../text-metrics.ts'
import { VIEW_SIZE } from '../view-size.ts'
import { drawApiServerBox, drawRevision, noteSize, PieceCanvas } from './piece-canvas.ts'

/** Positions of the API server, the members and their logs, in px. */
export interface EtcdMembersLayout {
  rows: readonly number[]
  signWidth: number
  /** Start of a log, and the distance between entries. */
  left: number
  step: number
  api: Box & { nameY: number }
  /** Position of the nth response to the API server, and whether it takes one line. */
  getResponsePosition: (at: number) => { x: number; y: number; isLong: boolean }
  /** Position of a member's election timer, relative to its row. */
  waits: { x: number; y: number }
  /** Top of the quorum count, and the view's right edge. */
  count: { y: number; end: number }
}

const LANDSCAPE_LAYOUT: EtcdMembersLayout = {
  rows: [26, 144, 262],
  signWidth: 152,
  left: 176,
  step: 74,
  api: { x: 688, y: 14, w: 180, h: 308, nameY: 40 },
  getResponsePosition: at => ({ x: 702, y: 152 + at * 32, isLong: false }),
  waits: { x: 424, y: 0 },
  count: { y: 318, end: VIEW_SIZE.width },
}

/** Draws etcd's members with their logs, and the API server with the responses to its writes. */
export function drawEtcdMembers(
  inside: Localized<RaftView>,
  { messages = [] }: LocalizedFrame,
  frames: readonly LocalizedFrame[],
  translate: Translate,
  { rows, left, step, ...layout } = LANDSCAPE_LAYOUT,
): PieceCanvas {
  const canvas = new PieceCanvas()
  const first = Math.min(
    ...frames.flatMap(({ inside }) =>
      inside?.program === 'members' ? inside.members.flatMap(({ log }) => log.map(({ number }) => number)) : [],
    ),
  )
  const getX = (number: number) => left + (number - first) * step
  const green = getColour('etcd')
  const { count } = inside

  if (count) {
    const isEnough = count.have > inside.members.length / 2
    const text = translate({ key: 'scene.board.of-members', params: { count: count.have, all: inside.members.length } })
    const middle = count.number === undefined ? layout.signWidth / 2 : getX(count.number) + noteSize.w / 2
    const [w, x] = [
      measureText(text, 18, 700),
      Math.max(
        20,
        Math.min(layout.count.end - measureText(text, 18, 700) - 4, middle - measureText(text, 18, 700) / 2 + 10),
      ),
    ]
    canvas.add(
      createPiece('count', { x: x - 24, y: layout.count.y, w: w + 24, h: 30 }, [
        // Highlight the entry's column, with the number of members that have it below.
        ...(count.number === undefined
          ? []
          : [
              createRect(getX(count.number) - 6, rows[0]! - 8, noteSize.w + 12, rows[2]! + noteSize.h - rows[0]! + 16, {
                r: 9,
                fill: getColour('etcd', 'soft'),
              }),
            ]),
        ...(isEnough ? [createTick(x - 12, layout.count.y + 18, green)] : []),
        createText(x, layout.count.y + 24, text, { weight: 700, fill: isEnough ? green : soft }),
      ]),
    )
  }
  inside.members.forEach(({ id, role, log, waits }, at) => {
    const y = rows[at]!
    const state = role === 'stopped' ? 'stopped' : role === 'leads' ? 'writes' : 'lit'
    canvas.add(
      {
        ...drawBadge(
          'etcd',
          [id, translate({ key: `scene.role.${role}` })],
          { x: 0, y: y - 1, w: layout.signWidth, h: 50 },
          { state },
        ),
        id,
      },
      { sides: true },
      true,
    )
    for (const entry of log) {
      const entryId = `${id}/${entry.number}`
      const drawEntry = (look: { isNew?: boolean; isOpen?: boolean }) =>
        drawRevision(entryId, getX(entry.number), y, entry.number, entry.name, {
          hue: 'etcd',
          isPale: role === 'stopped',
          ...look,
        })
      // An entry that is received and replicated in one step first appears as uncommitted. Its text is drawn only once.
      if (
        ['to', 'from'].every(end =>
          messages.some(message => message.kind === 'asks' && message[end as 'to' | 'from'] === entryId),
        )
      ) {
        const { shapes, ...noted } = drawEntry({ isOpen: true })
        canvas.add({ ...noted, id: `${entryId}/noted`, shapes: shapes.slice(0, 1) })
      }
      canvas.add(drawEntry({ isNew: entry.state === 'new', isOpen: entry.state === 'noted' }), { sides: true }, true)
    }
    if (waits) {
      const isOver = waits.seconds >= waits.of
      const { x, y: top } = { x: layout.waits.x, y: y + layout.waits.y }
      canvas.add(
        createPiece(`${id}/waits`, { x, y: top, w: 250, h: 48 }, [
          createText(x, top + 16, translate({ key: 'scene.board.waits', params: { ...waits } }), {
            weight: isOver ? 700 : 500,
            fill: isOver ? ink : soft,
          }),
          createRect(x, top + 30, Math.round(waits.of * 120), 10, { r: 5, fill: faint }),
          createRect(x, top + 30, Math.round(waits.seconds * 120), 10, { r: 5, fill: ink }),
        ]),
      )
    }
  })
  canvas.add(drawApiServerBox('api', translate({ key: 'scene.board.name' }), layout.api, layout.api.nameY), {
    sides: true,
  })
  inside.responses.forEach(({ name, answer, now }, at) => {
    const { x, y, isLong } = layout.getResponsePosition(at)
    const fill = now ? ink : soft
    const all = answer === 'written' ? [name] : [name, translate({ key: 'scene.board.timed-out' })]
    const text = isLong ? [all.join(' ')] : all
    canvas.add(
      createPiece(`responses/${at}`, { x, y: y - 20, w: 160, h: 24 * text.length }, [
        answer === 'written' ? createTick(x + 10, y - 6, fill) : createText(x + 5, y, '?', { weight: 750, fill }),
        ...text.map((line, nth) => createText(x + 28, y + nth * 23, line, { fill, weight: now ? 700 : 500 })),
      ]),
    )
  })
  return canvas
}
