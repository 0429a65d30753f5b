import type { CommandWatchChart, EventCount } from '../../src/watch/picture/command-watch-types.ts'
import { readMessages } from '#client/catalogs'
import { createTranslator } from '#client/translate'
import { prepareAndPlay } from '../../src/scenes/play.ts'
import { localize } from '../../src/view/draw/localize.ts'
import scene from '../../src/watch/etcd-watch.ts'

const english = createTranslator('en', readMessages('en'))

function formatCounts(counts: readonly EventCount[]): string {
  return counts.map(({ type, count }) => (count === 1 ? type : `${type} ×${count}`)).join(', ')
}

/** Each step as `WRITERS | CHANGE | EVENTS OF EACH WATCHER`, without generated names. */
export async function playSteps(input: unknown): Promise<string[]> {
  const frames = await prepareAndPlay(scene, input)

  return frames.map(({ chart }) => {
    const { request, watchers, noRevision } = localize(chart as CommandWatchChart, english)
    const received = watchers.map(({ events, missReason }) =>
      events ? formatCounts(events.counts) : (missReason ?? '-'),
    )
    const columns = [
      request.senders.map(({ name }) => name).join(', '),
      request.text,
      ...(noRevision ? [noRevision.text] : received),
    ]
    return columns.join(' | ').replace(/(?<=\bpod) \w{5}\b/, '')
  })
}
