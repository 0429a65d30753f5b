/** What the config and directives of 79d6fb1c must keep doing, under today's names. How sections are split and laid out may change. */
import * as fs from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { compile } from '#compiler'
import { compileArticle } from '../../packages/cli/src/deck/compile.ts'
import { FIXTURES, readText } from '../talk/create-clone.ts'
import { readDeck } from './read-deck.ts'

const RELEASE = join(FIXTURES, '79d6fb1c')
const ARTICLE = join(RELEASE, 'lesson/directives.md')

/** Slide URLs, and text that each showed. */
const SHOWN = {
  'cover': ['Every directive'],
  'spawn': ['One female lays two thousand eggs.', 'Five of them become adults.'],
  'tadpoles': ['# From egg to frog', 'Tadpoles graze on algae.'],
  'tadpoles-2': ['# Legs', 'The hind legs grow first.'],
  'predators': ['Herons hunt at dawn.'],
  'predators-3': ['# Hunters at night', 'Otters hunt after dark.'],
  'newts': ['Newts wrap each egg in a leaf.', 'Toads lay their eggs in strings.'],
  'breathing': ['A frog can spend the winter in mud.'],
  'motto': ['Every garden needs a pond.'],
  'saying': ['Still water runs deep.'],
  'care': ['- Top up with rainwater.', '- Clear the leaves in autumn.'],
  'building': ['Building a pond'],
  'quiz': ['Which animal has warts?', 'The toad'],
  'shape': ['One side must slope gently.', 'alt="An oval pond"'],
  'plan': ['alt="The plan of the pond"'],
  'steps': ['Dig the hole', 'Add the plants'],
  'waiting': ['Fill it in March.', 'Frogs arrive by themselves.'],
  'count': ['Twelve clumps this year'],
  'survey': ['We count the spawn every spring.'],
  'scheduling': ['<Scene name="scheduler-decision"', '"cpu":4'],
  'rollout': ['<Scene name="cluster-story"'],
  'practice': ['id="hello"'],
  'end': ['# Thank you', 'Visit the pond in April.'],
  'further-reading': ['amphibian atlas'],
}

const SETTINGS = {
  spawn: { minutes: 2, short: true },
  breathing: { ask: 'How does a frog breathe under water?' },
  motto: { layout: 'statement', night: true },
  saying: { layout: 'quote' },
  care: { layout: 'bullets' },
  building: { layout: 'section' },
  quiz: { layout: 'question' },
  steps: { itemClicks: 3 },
  waiting: { blockClicks: [1] },
}

const ARTICLE_TEXT = ['The males arrive first', 'Their gills disappear', 'The deep end faces north']
const SPEAKER_NOTES = ['Ask who has seen frogspawn', 'own tank']
const HIDDEN = ['Exam answers', 'Marking scheme', 'lungs', 'cat took the most']

describe('an article that uses every directive of 79d6fb1c', () => {
  let folder: string
  let deck: ReturnType<typeof readDeck>
  const findIn = (text: string, phrases: string[]) => phrases.filter(phrase => text.includes(phrase))

  beforeAll(async () => {
    folder = fs.mkdtempSync(join(tmpdir(), 'every-directive-'))
    const { warnings } = await compileArticle(ARTICLE, { outDir: folder })
    if (warnings.length > 0) throw new Error(warnings.join('\n'))
    deck = readDeck(folder, 'directives.md')
  })
  afterAll(() => fs.rmSync(folder, { recursive: true, force: true }))

  it.each(Object.entries(SHOWN))('shows the same content at #/%s', (id, phrases) => {
    for (const phrase of phrases) expect(deck.open(id)?.content).toContain(phrase)
  })

  it.each(Object.entries(SETTINGS))('keeps the settings of #/%s', (id, settings) => {
    expect(deck.open(id)?.frontmatter).toMatchObject(settings)
  })

  it('keeps notes and article text off the slides, and shows them to the presenter', () => {
    const offSlide = [...ARTICLE_TEXT, ...SPEAKER_NOTES, 'Through its skin']
    expect(findIn(deck.slides.map(({ content }) => content).join('\n'), offSlide)).toEqual([])
    expect(findIn(deck.slides.map(({ note }) => note).join('\n'), offSlide)).toEqual(offSlide)
  })

  it('publishes article text, but neither speaker notes nor hidden content', () => {
    const { publicBlocks } = compile(readText(ARTICLE), { file: 'directives.md' })
    expect(findIn(JSON.stringify(publicBlocks), [...ARTICLE_TEXT, ...SPEAKER_NOTES, ...HIDDEN])).toEqual(ARTICLE_TEXT)
    expect(findIn(deck.text, HIDDEN)).toEqual([])
  })
})
