/** The reading view and the handout of a slides.md that was edited by hand. */
import type { DeckEntry } from '#compiler/config'
import type { DeckReading } from '../../packages/cli/src/reading-view/prepare-from-deck.ts'
import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, relative } from 'node:path'
import process from 'node:process'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { projectRoot, resolveProjectPath } from '#base/paths'
import config from '../../deck.config.ts'
import { removeChecksums } from '../../packages/cli/src/deck/deck-checksum.ts'
import { renderHandout } from '../../packages/cli/src/reading-view/handout.ts'
import { renderReadingPage } from '../../packages/cli/src/reading-view/page.ts'
import { prepareDeckReading } from '../../packages/cli/src/reading-view/prepare-from-deck.ts'
import { listSearchPassages } from '../../packages/cli/src/reading-view/search-passages.ts'
import { restoreDeck } from '../../packages/cli/src/slidev/restore-deck.ts'

const TIMEOUT = 300_000
const HEADMATTER = '---\n# Parts: edited;.\nconfig: deck.config.ts\ndiagrams: podium\n---\n'

const folder = mkdtempSync(join(tmpdir(), 'podium-figures-'))
const entry = join(folder, 'slides.md')
afterAll(() => rmSync(folder, { recursive: true, force: true }))

const fence = (source: string, options = '') => `\`\`\`mermaid${options}\n${source}\n\`\`\`\n\n`
const flow = (lines: string, options?: string) => fence(`flowchart LR\n${lines}`, options)
const slide = (alias: string, body: string, keys = '') => `\n---\nrouteAlias: ${alias}\n${keys}\n---\n\n${body}\n`
const removeParts = (text: string) => removeChecksums(text).replace('checksums: true\n', '')

/** Leaves out the config's scenes, which are slow to simulate. */
function prepare(text: string, deck: DeckEntry = config.decks[0]!): Promise<DeckReading> {
  const { article, language } = deck
  const slides = Object.fromEntries(Object.entries(deck.slides!).filter(([, { scene }]) => !scene))
  writeFileSync(entry, text)

  const source = { article, path: resolveProjectPath(article), config: { ...deck, slides } }
  const edits = { text, omittedLines: [], slides: [] }
  return prepareDeckReading({ ...source, entry, language, edits }, { links: {} })
}

function renderOutputs(prepared: DeckReading): Record<string, string> {
  const { reading, context } = prepared
  return {
    page: renderReadingPage(reading, context) + JSON.stringify([...context.pictures]),
    handout: renderHandout(reading, context, 'a4'),
    search: JSON.stringify(listSearchPassages(prepared)),
  }
}

it.each(config.decks)(
  'changes nothing in $language if no figure is edited',
  { tags: 'full', timeout: TIMEOUT },
  async deck => {
    const text = removeParts(readFileSync(resolveProjectPath(deck.output), 'utf8'))
    const original = await prepare(text, deck)
    const merged = await prepare(text.replace('---\n', '---\n# Parts: edited;.\n'), deck)

    expect(merged.reading).toEqual(original.reading)
    expect(merged.context.pictures).toEqual(original.context.pictures)
  },
)

describe('edited figures', () => {
  const trafficPaths = readFileSync(resolveProjectPath('talk/diagrams/traffic-paths.en.mmd'), 'utf8')
  const text = [
    HEADMATTER,
    slide('control-plane', flow('a --> PRIVATE'), 'hide: true\ncaptions: [PRIVATE]'),
    slide(
      'control-plane',
      flow('a --> Orchard\n%% PRIVATE\n%% captions\n%% step a'),
      'captions:\n  - <b>One</b> $& # PRIVATE\n  - Filter: two\n  - Three\n  - Surplus',
    ),
    slide('control-plane', flow('a --> Duplicate')),
    slide('two-doors', 'The block is deleted.'),
    slide('hub', '<WrongChain />', 'disabled: true\ncaptions: [PRIVATE]'),
    slide('four-words', `<FourWords />\n\n${flow('a --> Meadow')}${fence('pie\n"Apples": 2')}`, 'captions: Only one'),
    slide('who-gets-up', '<Street view="question" />', 'captions: []'),
    slide('lab-apply', '<TerminalSession of="apply-web" />', 'captions: [Type <this>]'),
    slide('map-etcd', flow('a --> Cellar\n%% step a: PRIVATE', ' {scale: 0.8}')),
    slide('ovh-kaas', flow('a --> b\n%% step a: Its own caption')),
    slide('three-machines', flow('a --> --> b')),
    slide('changes', `<!--\n${flow('a --> PRIVATE')}-->\n\nText\n\n<!--\n${flow('b --> PRIVATE')}PRIVATE\n-->`),
    slide('more', `<!-- ${flow('a --> PRIVATE').trim()} -->`),
    slide('exams', flow('a --> PRIVATE'), 'hide: true'),
    slide('workshop', `<div v-if="false">\n\n${flow('a --> Unshown')}</div>`),
    slide('own-nodes', fence(trafficPaths.replace('[visitors]', '[Shoppers]'))),
    slide('not-in-the-article', flow('a --> Unshown')),
  ].join('')

  let edited: DeckReading
  let unmerged: DeckReading
  const getSteps = (id: string) => edited.context.pictures.get(id)?.steps ?? []
  const getCaptions = (id: string) => getSteps(id).flatMap(({ caption }) => caption || [])
  const getText = (id: string) => edited.reading.passages.find(passage => passage.id === id)!.bodyHtml

  beforeAll(async () => {
    unmerged = await prepare(removeParts(text))
    edited = await prepare(text.replaceAll('\n', '\r\n'))
  }, TIMEOUT)

  it.each(['page', 'handout', 'search'])('shows the visible blocks and nothing private in the %s', name => {
    const words = renderOutputs(edited)[name]!.match(/Orchard|Meadow|Apples|Cellar|PRIVATE|Duplicate|Unshown/g)
    expect(new Set(words)).toEqual(new Set(['Orchard', 'Meadow', 'Apples', 'Cellar']))
  })

  it('draws an edited block for phones', () => {
    expect(getSteps('control-plane')[1]!.frame.portrait).toContain('Orchard')
  })

  it('keeps the rows for phones if only a label is edited', () => {
    const listNodes = (svg = '') => svg.match(/data-node="[^"]+"/g)
    const { portrait } = getSteps('own-nodes')[0]!.frame

    expect(portrait).toContain('Shoppers')
    expect(listNodes(portrait)).toEqual(listNodes(unmerged.context.pictures.get('two-doors')!.steps[0]!.frame.portrait))
  })

  it('shows the captions as text, instead of those of the article', () => {
    expect(getCaptions('control-plane')).toEqual(['<b>One</b> $&', 'Filter: two', 'Three'])
    expect(getText('control-plane')).toContain('<ul class="captions"><li>Surplus</li></ul>')
    expect(getCaptions('four-words')[0]).toBe('Only one')
    expect(getText('four-words') + getText('who-gets-up')).not.toContain('class="captions"')
    expect(getText('lab-apply')).toContain('Type &lt;this&gt;')
  })

  it('keeps a list of steps in the text if it no longer fits the block', () => {
    expect(getCaptions('ovh-kaas')).toEqual([expect.stringContaining('Its own caption')])
    expect(getText('ovh-kaas')).toContain('<ol class="captions">')
  })

  it('drops a deleted or invalid block, and an illustration that a block replaces', () => {
    expect([...getSteps('two-doors'), ...getSteps('three-machines')]).toEqual([])
    expect(getSteps('map-etcd')[0]!.frame.wide).toContain('Cellar')
  })

  it.each(['hub', 'apply-to-ready'])('takes no figure for %s, which has no visible slide', id => {
    expect(getSteps(id)).toEqual(unmerged.context.pictures.get(id)!.steps)
  })

  it('ignores a deck of an earlier release', () => {
    expect(renderOutputs(unmerged).page!.match(/Orchard|Filter: two/)).toBeNull()
  })
})

it('keeps a commented-out block off its slide', async () => {
  const body = `<!-- ${flow('a --> PRIVATE', ' {scale: 0.8}').trim()} -->\n\nType \`<!--\`\n\n${flow('a --> Shown')}`
  const restored = await restoreDeck(HEADMATTER + slide('mine', body), entry)

  expect(restored.match(/PRIVATE|Shown/g)).toEqual(['Shown'])
})

it('lends no captions from a hidden slide', () => {
  const hidden = slide('draft', '<FourWords />', 'hide: true\ncaptions: [PRIVATE]')
  writeFileSync(entry, HEADMATTER + hidden + slide('final', '<FourWords />', 'captions: [Public]\nhide: false'))

  // Node loads the CLI's modules, so Vitest can't mock the deck's path.
  const script = `
    import content from '#extension/content'
    import { findTalkCaptions } from './packages/cli/src/slidev/borrow-captions.ts'
    content.getDeckPath = () => ${JSON.stringify(relative(projectRoot, entry))}
    console.log(findTalkCaptions('FourWords', {}, 'en').join())`
  const args = ['--input-type=module', '--eval', script]
  expect(execFileSync(process.execPath, args, { cwd: projectRoot, encoding: 'utf8' }).trim()).toBe('Public')
})
