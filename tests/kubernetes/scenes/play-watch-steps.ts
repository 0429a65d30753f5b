import type { CommandWatchChart } from '../../../src/kubernetes/scenes/command-watch-types.ts'
import { prepareAndPlay } from '../../../src/kubernetes/scenes/play.ts'
import { localize } from '../../../src/kubernetes/view/draw/localize.ts'
import { readMessages } from '../../../src/locales/read.ts'
import { createTranslator } from '../../../src/locales/translate.ts'
import scene from '../../../talk/scenes/etcd-watch.ts'
import { formatCounts } from '../../../talk/scenes/watch/watch-captions.ts'

const english = createTranslator('en', readMessages('en'))

/** Each step as `WRITERS | CHANGE | EVENTS OF EACH WATCHER`, without generated names. */
export async function playSteps(input: unknown): Promise<string[]> {
  const frames = await prepareAndPlay(scene, input)

  return frames.map(({ chart }) => {
    const { request, watchers } = localize(chart as CommandWatchChart, english)
    const received = watchers.map(({ events, missReason }) => (events ? formatCounts(events) : (missReason ?? '-')))
    const columns = [request.senders.map(({ name }) => name).join(', '), request.text, ...received]
    return columns.join(' | ').replace(/-…-\w+/, '')
  })
}
