import type { Localized } from '../../src/view/draw/localize.ts'
import type { TimelineCell, WatchTimelineChart } from '../../src/watch/timeline/timeline-types.ts'
import { readMessages } from '#client/catalogs'
import { createTranslator } from '#client/translate'
import { prepareAndPlay } from '../../src/scenes/play.ts'
import { localize } from '../../src/view/draw/localize.ts'
import scene from '../../src/watch/etcd-watch.ts'

const english = createTranslator('en', readMessages('en'))

export async function listCharts<Chart = WatchTimelineChart>(input: unknown): Promise<Localized<Chart>[]> {
  return (await prepareAndPlay(scene, input)).map(({ chart }) => localize(chart as Chart, english))
}

function formatCell({ events, missReason }: TimelineCell): string {
  return events.map(({ type }) => type).join(', ') || (missReason ?? '-')
}

/** Each column of the timeline as `WRITER VERB | CARD | CELLS`. A writer with a lane is in brackets. */
export async function playColumns(input: unknown): Promise<string[]> {
  const { lanes, columns } = (await listCharts(input)).at(-1)!

  return columns.map(({ requests, changes, cells }) => {
    const writers = requests.map(
      ({ from, verb }) => `${typeof from === 'number' ? `[${lanes[from]!.name}]` : from.name} ${verb}`,
    )
    const card = changes.map(({ subject, change }) => `${subject}: ${change}`)

    return [writers.join(', ') || '-', card.join(', ') || '-', ...cells.map(formatCell)].join(' | ')
  })
}
