/** Which picture a redrawn section gets. moved-captions.integration.test.ts covers edited locale files. */
import type { DeckEntry, SlideConfig } from '#compiler/config'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseSync } from '@slidev/parser'
import { describe, expect, it } from 'vitest'
import { projectRoot, resolveProjectPath } from '#base/paths'
import { collectAssetRequests } from '#compiler'
import talk from '../../deck.config.ts'
import { compileSources } from '../../packages/cli/src/deck/compile-sources.ts'
import { matchPictures } from '../../packages/cli/src/deck/match-pictures.ts'
import { readNamedSources } from '../../packages/cli/src/named-diagrams.ts'
import { prepareReading } from '../../packages/cli/src/reading-view/build.ts'
import { readSlideFigures } from '../../packages/cli/src/reading-view/read-slide-figures.ts'
import { listShownCaptions } from '../../packages/cli/src/reading-view/shown-captions.ts'
import { convertFencesToTags } from '../../packages/cli/src/slidev/fences/named-fences.ts'
import { listFormerPictures } from './former-pictures.ts'
import { readDeck } from './read-deck.ts'
import { createClone, FIXTURES, readText, runNode } from '../talk/create-clone.ts'

const FORMER_SLIDES = new Map(listFormerPictures('0.12.0').map(former => [former.id, former]))
const IDS = [...FORMER_SLIDES.keys()]
const ENTRY = resolveProjectPath('unwritten.md')

const currentOptions = talk.decks[0]!.slides!
const { open } = readDeck(FIXTURES, '0.12.0/slides.md')
const released = IDS.map(id => open(id)!)
const releasedCaptions: string[][] = released.map(({ frontmatter }) => frontmatter.captions)

function createConfig(getOptions: (id: string) => SlideConfig, ids: string[] = IDS): DeckEntry {
  const slides = Object.fromEntries(ids.map(id => [id, getOptions(id)]))
  return { article: 'a.md', language: 'en', output: 'unwritten.md', slides }
}

function createArticle(getList: (id: string) => string): string {
  return `# Talk\n\n${IDS.map(id => `## About ${id} {#${id}}\n\nSome text.\n\n${getList(id)}\n`).join('\n')}`
}

const countSteps = (id: string) => releasedCaptions[IDS.indexOf(id)]!.length

const currentConfig = createConfig(id => currentOptions[id]!)
const currentArticle = createArticle(id => {
  const list = '- NEW\n'.repeat((currentOptions[id]!.steps?.length ?? 2) + 1)
  return `<!-- slide: captions for ${FORMER_SLIDES.get(id)!.currentId} -->\n\n${list}`
})

async function compileSlides(source: string, config: DeckEntry) {
  const sources = { article: 'a.md', path: resolveProjectPath('a.md'), source, config, sourceWarnings: [] }
  const { deck, resolved } = await compileSources(sources, ENTRY, { outDir: projectRoot })
  expect([...deck.warnings, ...resolved.problems]).toEqual([])

  return parseSync(deck.text, ENTRY).slides.filter(({ frontmatter }) => IDS.includes(frontmatter.routeAlias))
}

async function readPassages(source: string, deckConfig: DeckEntry, editedDeck?: string) {
  const figureOptions = { language: 'en', includePortrait: false }
  const deckFigures = editedDeck ? await readSlideFigures(editedDeck, ENTRY, figureOptions) : undefined
  const options = { source, file: 'a.md', deckConfig, deckFigures, links: {}, slideOf: () => undefined }
  const { reading, context } = await prepareReading(options)

  const passages = reading.passages.filter(({ id }) => IDS.includes(id))
  return { passages, captions: passages.map(passage => listShownCaptions(passage, context.pictures)) }
}

function describePicture({ content, frontmatter: { keyStep, clock } }: (typeof released)[number]) {
  const tag = convertFencesToTags(content, readNamedSources('en')).split('\n').at(-1)
  return { tag, keyStep, clocks: [clock].flat().length }
}

const formerPassages = [...FORMER_SLIDES.values()].map(({ picture }) => ({
  config: picture.options,
  bodyHtml: expect.not.stringContaining('NEW'),
}))

it.each([
  ['an unmarked list', (id: string) => `<!-- slide: captions -->\n\n${'- Alt\n'.repeat(countSteps(id))}`],
  ['no list', () => ''],
])('gives a translated section with %s its former picture', async (_, getList) => {
  const source = createArticle(getList)
  const slides = await compileSlides(source, currentConfig)
  const { passages } = await readPassages(source, currentConfig)

  expect(slides.map(describePicture)).toEqual(released.map(describePicture))
  expect(passages).toMatchObject(formerPassages)
})

it('keeps today’s captions away from the pictures of a released config', async () => {
  const config = createConfig(id => {
    const { options, clicks } = FORMER_SLIDES.get(id)!.picture
    return clicks === undefined ? options : { ...options, steps: Array.from({ length: clicks }, () => []) }
  })
  const slides = await compileSlides(currentArticle, config)
  const { passages, captions } = await readPassages(currentArticle, config)

  expect(slides.map(({ raw }) => raw).join()).not.toContain('NEW')
  expect(passages).toMatchObject(formerPassages)
  expect(captions).toEqual(releasedCaptions)
})

it('shows a kept slide’s edited captions under its former picture in the reading view', async () => {
  const deck = [open('cover')!, ...released].map(({ raw }) => raw.replace(/(captions:\n {2}- ).*/, '$1Mine')).join('\n')
  const { passages, captions } = await readPassages(currentArticle, currentConfig, deck)

  expect(passages).toMatchObject(formerPassages)
  expect(captions).toEqual(releasedCaptions.map(list => list.with(0, 'Mine')))
})

it('leaves a new tag in the user’s own article', async () => {
  const config = createConfig(() => ({ component: 'ExamPaths' }), ['exams'])
  const [slide] = await compileSlides('# Mine\n\n## Exams\n\nSome text.\n', config)
  expect(slide!.content).toContain('<ExamPaths />')
})

it('keeps a `captions for` list of 0.13.0 on the picture that it was written for', async () => {
  const config = createConfig(id => currentOptions[id]!, ['map-etcd'])
  const [slide] = await compileSlides(readText(FIXTURES, '0.13.0/project/captions.md'), config)

  expect(slide!.content).toContain('<EtcdKeys view="members"')
  expect(slide!.frontmatter.captions).toEqual([
    'Each of our pods has a key.',
    'We can lose one member.',
    'We take a backup every night.',
  ])
  expect(slide!.note).toContain('A write needs two of the three.')
})

it('gives the exams the picture of 0.13.0 for its list, and for a kept drawing without the new view', async () => {
  const releasedList = currentArticle.replace(/ExamPaths\/roles -->\n\n(?:- NEW\n)+/, 'ExamPaths -->\n- Mine\n')
  const keptDrawing = createConfig(id => ({ ...currentOptions[id]!, ...(id === 'exams' && { steps: [] }) }))

  const listed = (await compileSlides(releasedList, currentConfig)).at(-1)!
  expect(listed.content).toContain('<ExamPaths />')
  expect(listed.frontmatter.captions).toEqual(['Mine'])

  const drawn = (await compileSlides(currentArticle, keptDrawing)).at(-1)!
  expect(drawn.content).toContain('<ExamPaths />')
  expect(drawn.raw).not.toContain('NEW')
})

it('keeps a former diagram in the language whose source was edited', () => {
  const clone = createClone()
  const file = join(clone, 'talk/diagrams/macro-architecture.en.mmd')
  writeFileSync(file, readText(file).replace('(Users)', '(Shoppers)'))

  const script = `import { readFileSync } from 'node:fs'
import { collectAssetRequests } from '#compiler'
import talk from './deck.config.ts'
import { matchPictures } from './packages/cli/src/deck/match-pictures.ts'

for (const deck of talk.decks) {
  const { slides } = matchPictures(deck, { listAssets: () => collectAssetRequests(readFileSync(deck.article, 'utf8'), 'a.md') })
  console.log(slides['control-plane'].diagram, slides['two-doors'].diagram)
}`
  writeFileSync(join(clone, 'inspect.js'), script)

  const { stdout, stderr } = runNode(clone, '--import', './scripts/typescript.js', 'inspect.js')
  expect(stdout, stderr).toBe('cluster-components macro-architecture\ncluster-components traffic-paths\n')
})

describe('an article and a config of different releases', () => {
  const MARKET = 'ovh-and-french-market'
  const releasedSlides = readDeck(FIXTURES, '0.13.0/slides.md').slides.filter(({ frontmatter }) => frontmatter.clock)
  const releasedIds: string[] = releasedSlides.map(({ frontmatter }) => frontmatter.routeAlias)
  const currentIds = Object.keys(currentOptions).filter(id => id === MARKET || releasedIds.includes(id))

  function match(ids: string[], slides: DeckEntry['slides']) {
    const source = ids.map(id => `## A {#${id}}\n\nText.\n`).join('\n')
    const config = matchPictures(
      { ...currentConfig, slides },
      { listAssets: () => collectAssetRequests(source, 'a.md') },
    )

    // The story starts at 18:00, after an opening at night.
    const clocks = ids.slice(1).flatMap(id => [config.slides![id]?.clock ?? []].flat().slice(-1))
    const times = clocks.map(clock => ((Number.parseInt(clock) + 6) % 24) * 60 + Number(clock.slice(-2)))
    expect(times.length).toBeGreaterThan(20)
    expect(times).toEqual(times.toSorted((a, b) => a - b))
    return config.slides!
  }

  it('has no entry for a missing section, and no clock that runs backwards', () => {
    expect(match(releasedIds, currentOptions)).not.toHaveProperty(MARKET)
  })

  it('illustrates the new section, with no clock that runs backwards', () => {
    const entries = releasedSlides.map(({ frontmatter: { routeAlias, clock } }) => [routeAlias, { clock }])
    expect(currentOptions[MARKET]).toMatchObject(match(currentIds, Object.fromEntries(entries))[MARKET]!)
  })
})
