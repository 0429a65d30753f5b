import type { Language } from '#client/translate'
import type { Localized } from '#scenes/draw'
import type { WatchPanelsChart } from '#scenes/frames'
import type { WatchStory } from '../../src/watch/script/watch-story.ts'
import { readMessages } from '#client/catalogs'
import { createTranslator } from '#client/translate'
import { localize } from '#scenes/draw'
import { prepareAndPlay } from '#scenes/play'
import scene from '../../src/watch/etcd-watch.ts'
import { createStory } from '../../src/watch/script/show-panels.ts'

const english = createTranslator('en', readMessages('en'))

export async function listCharts(input: unknown): Promise<Localized<WatchPanelsChart>[]> {
  return (await prepareAndPlay(scene, input)).map(({ chart }) => localize(chart as WatchPanelsChart, english))
}

/** All cards and rows, before any are folded. */
export async function playStory(rawInput: unknown): Promise<WatchStory> {
  const input = await scene.prepare!(scene.read(rawInput))
  if (!input || typeof input === 'string' || 'server' in input) throw new Error('Expected a watch on the API server')

  return createStory(input, input.recording!).story
}

/** Each card as `WRITER | CARD | EVENTS`, with the events of each panel. A writer with a panel is in brackets. */
export async function playCards(input: unknown): Promise<string[]> {
  const { cards, panels } = await playStory(input)

  return cards.map(card => {
    const { writer, subject, details, revisions, step } = localize(card, english)
    const name = writer?.panel === undefined ? writer?.name : `[${panels[writer.panel]!.name}]`
    const events = panels.map(({ rows, isOffline }) => {
      const received = rows.filter(({ kind, revision }) => kind === 'event' && revisions.includes(revision!))
      return isOffline[step] ? 'offline' : received.map(({ label }) => label).join(', ') || '-'
    })

    return [name ?? '-', [subject, details.join(', ')].filter(Boolean).join(': '), ...events].join(' | ')
  })
}

/** A panel's rows as text. A changed cell is in brackets, and a highlighted row starts with `>`. */
export function formatRows({ rows }: Localized<WatchPanelsChart>['panels'][number]): string[] {
  return rows.map(({ label, text, cells, note, isHighlighted }) => {
    const values = cells.map(cell => (cell.isChanged && cell.text ? `[${cell.text}]` : cell.text))
    return [isHighlighted && '>', label, text, ...values, note && `(${note})`].filter(Boolean).join(' ')
  })
}

/** The rows of each panel on the last step. */
export async function playRows(input: unknown): Promise<string[][]> {
  return (await listCharts(input)).at(-1)!.panels.map(formatRows)
}

export async function getWatchCaptions(input: unknown, language: Language): Promise<string[]> {
  const translate = createTranslator(language, readMessages(language))
  const frames = await prepareAndPlay(scene, input)
  return frames.map(frame => translate(frame.caption))
}
