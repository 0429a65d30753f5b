import type { StoryPanel } from '../../../src/watch/script/watch-story.ts'
import { readMessages } from '#client/catalogs'
import { createTranslator } from '#client/translate'
import { localize } from '#scenes/draw'
import { prepareAndPlay } from '#scenes/play'
import scene from '../../../src/watch/etcd-watch.ts'
import { readEtcdInput, recordEtcdWrites } from '../../../src/watch/etcd/index.ts'
import { createEtcdStory } from '../../../src/watch/etcd/show-etcd-writes.ts'

const TRANSLATORS = { en: createTranslator('en', readMessages('en')), fr: createTranslator('fr', readMessages('fr')) }

interface PlayedWatch {
  /** For each card, as in `2: foo = bar`. */
  cards: string[]
  /** For each step and panel, as in `PUT 2, DELETE 3`. */
  cells: string[][]
  captions: string[]
}

/** What a panel gains in a step: its events, or why it has none. */
function formatStep({ rows }: StoryPanel, step: number): string {
  const added = rows.filter(row => row.step === step)
  const events = added.filter(({ kind }) => kind === 'event').map(({ label, revision }) => `${label} ${revision}`)

  return added.some(({ kind }) => kind === 'error') ? 'compacted' : (added[0]?.run?.key ?? events.join(', '))
}

export async function playEtcdWatch(fields: object, language: 'en' | 'fr' = 'en'): Promise<PlayedWatch> {
  const rawInput = { watchers: [{ name: 'A', prefix: '' }], ...fields }
  const frames = await prepareAndPlay(scene, rawInput)
  const input = readEtcdInput(rawInput)
  const story = createEtcdStory(input, await recordEtcdWrites(input))

  const cards = localize(story.cards, TRANSLATORS[language]).map(({ kind, revisions, subject, details }) => {
    const text = details.length > 1 ? details.join(', ') : `${subject} ${details[0]}`
    return `${revisions[0] ?? kind}: ${text.replaceAll('\u00A0', ' ')}`
  })
  const cells = story.steps.map((_, step) => story.panels.map(panel => formatStep(panel, step)))
  return {
    cards,
    cells,
    captions: frames.map(({ caption }) => localize(caption, TRANSLATORS[language])),
  }
}
