import type { Language } from '#client/translate'
import type { Localized } from '#scenes/draw'
import type { TimelineCell, WatchTimelineChart } from '#scenes/frames'
import { readMessages } from '#client/catalogs'
import { createTranslator } from '#client/translate'
import { localize } from '#scenes/draw'
import { prepareAndPlay } from '#scenes/play'
import scene from '../../src/watch/etcd-watch.ts'

const english = createTranslator('en', readMessages('en'))

export async function listCharts<Chart = WatchTimelineChart>(input: unknown): Promise<Localized<Chart>[]> {
  return (await prepareAndPlay(scene, input)).map(({ chart }) => localize(chart as Chart, english))
}

function formatCell({ events, missReason }: TimelineCell): string {
  return events.map(({ type }) => type).join(', ') || (missReason ?? '-')
}

/** Each column of the steps as `WRITER VERB | CARD | CELLS`. A writer with a lane is in brackets. */
export async function playColumns(input: unknown): Promise<string[]> {
  const { lanes, columns } = (await listCharts(input)).at(-1)!

  return columns
    .filter(({ isOpening }) => !isOpening)
    .map(({ requests, changes, cells }) => {
      const writers = requests.map(
        ({ from, verb }) => `${typeof from === 'number' ? `[${lanes[from]!.name}]` : from.name} ${verb}`,
      )
      const card = changes.map(({ subject, change }) => `${subject}: ${change}`)

      return [writers.join(', ') || '-', card.join(', ') || '-', ...cells.map(formatCell)].join(' | ')
    })
}

export async function getWatchCaptions(input: unknown, language: Language): Promise<string[]> {
  const translate = createTranslator(language, readMessages(language))
  const frames = await prepareAndPlay(scene, input)
  return frames.map(frame => translate(frame.caption))
}
