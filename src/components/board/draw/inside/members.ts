import type { Translate } from '../../../../locales/translate.ts'
import type { Members } from '../../../../scenes/inside.ts'
import type { Frame } from '../drawing.ts'
import type { Said } from '../said.ts'
import type { Box } from '../shapes.ts'
import { piece } from '../drawing.ts'
import { widthOf } from '../letters.ts'
import { box, faint, hueOf, ink, soft, tick, words } from '../shapes.ts'
import { sign } from '../signs.ts'
import { picture } from '../size.ts'
import { note, noteSize, Scenery, server } from './parts.ts'

/** Where the API server and the members with their logs stand, px. */
export interface MembersPlan {
  rows: readonly number[]
  signWidth: number
  /** Where a log begins, and from one entry to the next. */
  left: number
  step: number
  api: Box & { nameY: number }
  /** What the API server was told: its nth answer, in one line or two. */
  told: (at: number) => { x: number, y: number, isLong: boolean }
  /** A member's time without a leader, from the top of its row. */
  waits: { x: number, y: number }
  /** How many have it: the top of these words, and where the picture ends at the right. */
  count: { y: number, end: number }
}

const beside: MembersPlan = {
  rows: [26, 144, 262],
  signWidth: 152,
  left: 176,
  step: 74,
  api: { x: 688, y: 14, w: 180, h: 308, nameY: 40 },
  told: at => ({ x: 702, y: 152 + at * 32, isLong: false }),
  waits: { x: 424, y: 0 },
  count: { y: 318, end: picture.width },
}

/**
 * etcd's members below each other, each with its copy of the log;
 * the API server beside them unless told, with what it was told of its writes.
 */
export function members(
  inside: Said<Members>,
  { messages = [] }: Frame,
  frames: readonly Frame[],
  translate: Translate,
  { rows, left, step, ...plan } = beside,
): Scenery {
  const scenery = new Scenery()
  const first = Math.min(
    ...frames.flatMap(({ inside }) =>
      inside?.program === 'members' ? inside.members.flatMap(({ log }) => log.map(({ number }) => number)) : []),
  )
  const xOf = (number: number) => left + (number - first) * step
  const green = hueOf('etcd')
  const { count } = inside

  if (count) {
    const isEnough = count.have > inside.members.length / 2
    const text = translate({ key: 'scene.board.of-members', params: { count: count.have, all: inside.members.length } })
    const middle = count.number === undefined ? plan.signWidth / 2 : xOf(count.number) + noteSize.w / 2
    const [w, x] = [
      widthOf(text, 18, 700),
      Math.max(20, Math.min(plan.count.end - widthOf(text, 18, 700) - 4, middle - widthOf(text, 18, 700) / 2 + 10)),
    ]
    scenery.put(piece('count', { x: x - 24, y: plan.count.y, w: w + 24, h: 30 }, [
      // One column, with the count at its foot: who has it and who hasn't.
      ...(count.number === undefined
        ? []
        : [
            box(xOf(count.number) - 6, rows[0]! - 8, noteSize.w + 12, rows[2]! + noteSize.h - rows[0]! + 16, {
              r: 9,
              fill: hueOf('etcd', 'soft'),
            }),
          ]),
      ...(isEnough ? [tick(x - 12, plan.count.y + 18, green)] : []),
      words(x, plan.count.y + 24, text, { weight: 700, fill: isEnough ? green : soft }),
    ]))
  }
  inside.members.forEach(({ id, role, log, waits }, at) => {
    const y = rows[at]!
    const state = role === 'stopped' ? 'stopped' : role === 'leads' ? 'writes' : 'lit'
    scenery.put(
      {
        ...sign(
          'etcd',
          [id, translate({ key: `scene.role.${role}` })],
          { x: 0, y, w: plan.signWidth, h: 48 },
          { state },
        ),
        id,
      },
      { sides: true },
      true,
    )
    for (const entry of log) {
      const own = `${id}/${entry.number}`
      const drawn = (look: { isNew?: boolean, isOpen?: boolean }) =>
        note(own, xOf(entry.number), y, entry.number, entry.name, { hue: 'etcd', isPale: role === 'stopped', ...look })
      // What comes and is sent round in the same step is noted first. Its words stand there once.
      if (
        ['to', 'from'].every(end =>
          messages.some(message => message.kind === 'asks' && message[end as 'to' | 'from'] === own))
      ) {
        const { shapes, ...noted } = drawn({ isOpen: true })
        scenery.put({ ...noted, id: `${own}/noted`, shapes: shapes.slice(0, 1) })
      }
      scenery.put(drawn({ isNew: entry.state === 'new', isOpen: entry.state === 'noted' }), { sides: true }, true)
    }
    if (waits) {
      const isOver = waits.seconds >= waits.of
      const { x, y: top } = { x: plan.waits.x, y: y + plan.waits.y }
      scenery.put(piece(`${id}/waits`, { x, y: top, w: 250, h: 48 }, [
        words(x, top + 16, translate({ key: 'scene.board.waits', params: { ...waits } }), {
          weight: isOver ? 700 : 500,
          fill: isOver ? ink : soft,
        }),
        box(x, top + 30, Math.round(waits.of * 120), 10, { r: 5, fill: faint }),
        box(x, top + 30, Math.round(waits.seconds * 120), 10, { r: 5, fill: ink }),
      ]))
    }
  })
  scenery.put(server('api', translate({ key: 'scene.board.name' }), plan.api, plan.api.nameY), { sides: true })
  inside.told.forEach(({ name, answer, now }, at) => {
    const { x, y, isLong } = plan.told(at)
    const fill = now ? ink : soft
    const all = answer === 'written' ? [name] : [name, translate({ key: 'scene.board.timed-out' })]
    const text = isLong ? [all.join(' ')] : all
    scenery.put(piece(`told/${at}`, { x, y: y - 20, w: 160, h: 24 * text.length }, [
      answer === 'written' ? tick(x + 10, y - 6, fill) : words(x + 5, y, '?', { weight: 750, fill }),
      ...text.map((line, nth) => words(x + 28, y + nth * 23, line, { fill, weight: now ? 700 : 500 })),
    ]))
  })
  return scenery
}
