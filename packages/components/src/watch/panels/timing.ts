/** Plays a step's revisions one after another: the write, the card, the event, and then the row. Times are in ms. */
import type { Card, PanelsChart, Row } from './layout.ts'
import { sum } from '#compiler/sum'
import { LEAD } from '#scenes/charts'

const DURATIONS = { write: 500, store: 300, report: 200, send: 400, receive: 300 }
/** A step with many revisions plays faster. */
const MAX_STEP_DURATION = 4500

export type Stage = keyof typeof DURATIONS

/** What happens for one card. The last beat has none, and brings the remaining rows. */
export interface Beat {
  card?: Card
  times: Partial<Record<Stage, [start: number, duration: number]>>
}

function listStages(card: Card | undefined, { phase }: PanelsChart): Stage[] {
  if (!card) return ['send', 'receive']

  const storing: Stage[] = card.writer ? ['write', 'store'] : ['store']
  const delivering: Stage[] = card.kind === 'revision' && phase !== 'stored' ? ['report', 'send', 'receive'] : []
  return [...(card.isNew ? storing : []), ...delivering]
}

/** If the caption is about an earlier revision, its arrows come last. */
export function planBeats(chart: PanelsChart): Beat[] {
  const { cards } = chart
  const recalled = cards.filter(({ isNew, isHighlighted }) => isHighlighted && !isNew).slice(-1)
  const played = [...cards.filter(({ isNew }) => isNew), ...recalled]

  const total = sum(played.flatMap(card => listStages(card, chart)).map(stage => DURATIONS[stage]))
  const scale = Math.min(1, MAX_STEP_DURATION / total)

  let start = LEAD
  return [...played, undefined].map(card => {
    const times: Beat['times'] = {}
    for (const stage of listStages(card, chart)) {
      const duration = Math.round(DURATIONS[stage] * scale)
      times[stage] = [start, duration]
      start += duration
    }
    return { card, times }
  })
}

/** A row without a card of its own arrives with the next one. */
export function findBeat(beats: readonly Beat[], { revision = Infinity }: Row): Beat {
  const delivering = beats.filter(({ card, times }) => card && times.receive)
  const own = delivering.find(({ card }) => card!.revisions.includes(revision))

  return own ?? delivering.find(({ card }) => card!.revisions[0]! > revision) ?? beats.at(-1)!
}
