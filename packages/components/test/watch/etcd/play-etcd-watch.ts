import type { WatchTimelineChart } from '#scenes/frames'
import { readMessages } from '#client/catalogs'
import { createTranslator } from '#client/translate'
import { localize } from '#scenes/draw'
import { prepareAndPlay } from '#scenes/play'
import scene from '../../../src/watch/etcd-watch.ts'

const TRANSLATORS = { en: createTranslator('en', readMessages('en')), fr: createTranslator('fr', readMessages('fr')) }

interface PlayedWatch {
  /** For each column, as in `2: foo = bar`. */
  cards: string[]
  /** For each column and lane, as in `PUT 2, DELETE 3`. */
  cells: string[][]
  captions: string[]
}

export async function playEtcdWatch(input: object, language: 'en' | 'fr' = 'en'): Promise<PlayedWatch> {
  const frames = await prepareAndPlay(scene, { watchers: [{ name: 'A', prefix: '' }], ...input })
  const { columns } = localize(frames.at(-1)!.chart as WatchTimelineChart, TRANSLATORS[language])

  const cards = columns.map(({ kind, revisions, changes }) => {
    const lines = changes.map(({ subject, change }) => `${subject} ${change}`.replaceAll('\u00A0', ' '))
    return `${revisions[0] ?? kind}: ${lines.join(', ')}`
  })
  const cells = columns.map(column =>
    column.cells.map(
      ({ events, error, missReason }) =>
        error ?? missReason ?? events.map(({ type, revision }) => `${type} ${revision}`).join(', '),
    ),
  )
  return {
    cards,
    cells,
    captions: frames.map(({ caption }) => localize(caption, TRANSLATORS[language])),
  }
}
