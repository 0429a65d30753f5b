import type { ReadingView } from '#compiler'
import type { ActorId } from '../../packages/scenes/src/frames/actors.ts'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseSync } from '@slidev/parser'
import remarkGfm from 'remark-gfm'
import remarkParse from 'remark-parse'
import { unified } from 'unified'
import { visit } from 'unist-util-visit'
import { describe, expect, it } from 'vitest'
import { buildReadingView } from '#compiler'
import config from '../../deck.config.ts'
import { readSlides } from '../../packages/cli/src/slidev/restore-deck.ts'
import { listPrintedSteps } from '../../packages/client/src/picture-steps.ts'
import { renderForReadingView } from '../../packages/kubernetes/src/reading-view/render-for-reading-view.ts'
import { getSceneCaptions } from '../../packages/kubernetes/src/scene-files/presenter-cues.ts'
import { findSceneRequests } from '../../packages/kubernetes/src/vite/scene-imports.ts'
import { actorIds } from '../../packages/scenes/src/frames/actors.ts'
import { getCaptionedFrames } from './illustration-frames.ts'
import { readTaggedDeck } from './read-tagged-deck.ts'

const root = join(import.meta.dirname, '../..')

interface Row {
  fact: string
  slide: string
  en: string
  fr: string
  today: string
}

/** Normalizes whitespace, apostrophes and case for matching. */
function normalizeText(text: string): string {
  return text.replace(/\s+/g, ' ').replaceAll('\u2019', "'").toLowerCase()
}

/** Reads the body cells of each table in coverage.md. */
function readTables(): string[][][] {
  const source = readFileSync(join(import.meta.dirname, 'coverage.md'), 'utf8')
  const found: string[][][] = []
  visit(unified().use(remarkParse).use(remarkGfm).parse(source), 'table', ({ children: [, ...lines] }) => {
    found.push(
      lines.map(row =>
        row.children.map(cell =>
          source
            .slice(cell.position?.start.offset, cell.position?.end.offset)
            .replace(/^\|\s*|\s*\|?$/g, '')
            .replaceAll('`', ''),
        ),
      ),
    )
  })
  return found
}

function readFactRows(): Row[] {
  return (readTables()[0] ?? []).map(([fact = '', slide = '', en = '', fr = '', today = '']) => ({
    fact,
    slide,
    en,
    fr,
    today,
  }))
}

interface Component {
  name: ActorId
  sentence: string
  scenes: string[]
  mistake: string
  en: string
  fr: string
  read: string
}

function readComponentRows(): Component[] {
  return (readTables()[1] ?? []).map(
    ([name = '', sentence = '', scenes = '', mistake = '', en = '', fr = '', read = '']) => ({
      name: name as ActorId,
      sentence,
      scenes: scenes.split(', '),
      mistake,
      en,
      fr,
      read,
    }),
  )
}

/** Returns content and notes by slide id. The parts of a split slide are joined. */
function readSlideTexts(deck: string): Map<string, string> {
  const texts = new Map<string, string>()
  for (const { frontmatter, content, note } of parseSync(readTaggedDeck(deck), deck).slides) {
    const id = String(frontmatter.routeAlias).replace(/-\d+$/, match => (frontmatter.part ? '' : match))
    texts.set(
      id,
      normalizeText(
        `${texts.get(id) ?? ''} ${content} ${frontmatter.captions ?? ''} ${note ?? ''}`.replace(/[`*]/g, ''),
      ),
    )
  }
  return texts
}

describe.each([
  ['en', 'slides.md'],
  ['fr', 'slides.fr.md'],
] as const)('coverage of the 2021 article (%s)', (language, deck) => {
  const texts = readSlideTexts(deck)

  it.each(readFactRows().map(row => [row.fact, row] as const))('%s', (_fact, row) => {
    const text = texts.get(row.slide)
    expect(text, `slide ${row.slide} in ${deck}`).toBeDefined()
    for (const words of row[language].split(';')) expect(text).toContain(normalizeText(words).trim())
    expect(row.today).not.toBe('')
  })
})

/** Returns the text of the steps that the PDF prints of a slide's diagram, scene or illustration. */
async function readPictureText(id: string, content: string, reading: ReadingView): Promise<string> {
  const { language } = reading
  const diagram = /<Diagram name="([\w-]+)"/.exec(content)?.[1]
  if (diagram) return readSvgText(readFileSync(join(root, `talk/diagrams/drawn/${diagram}.${language}.svg`), 'utf8'))

  const passages = reading.passages.filter(passage => passage.id === id)
  const { pictures } = await renderForReadingView({ ...reading, passages }, { hasPlayground: false })
  return listPrintedSteps(pictures.get(id)!.steps)
    .map(({ frame, caption = '' }) => `${readSvgText(frame.wide)} ${caption}`)
    .join(' ')
}

/** Leaves out titles and descriptions, which only screen readers get. */
function readSvgText(svg: string): string {
  return Array.from(svg.matchAll(/<text\b[^>]*>(.*?)<\/text>/gs), ([, text]) => text!.replace(/<[^>]*>/g, '')).join(' ')
}

describe.each(config.decks)('the article’s terms on the main slides ($language)', async deckConfig => {
  const { article, output } = deckConfig
  const reading = buildReadingView(readFileSync(join(root, article), 'utf8'), { file: article, deckConfig })
  const slides = await readSlides(join(root, output))

  it.each(readTables()[2]!)('%s', { timeout: 60_000 }, async (_, id, en, fr) => {
    const end = slides.findIndex(({ frontmatter }) => frontmatter.routeAlias === 'end')
    const { title, content } = slides.slice(0, end).find(({ frontmatter }) => frontmatter.routeAlias === id)!

    const text = normalizeText(`${title} ${await readPictureText(id, content, reading)}`)
    const terms = (deckConfig.language === 'fr' ? fr : en).split(';').map(term => normalizeText(term).trim())
    expect(terms.filter(term => !text.includes(term))).toEqual([])
  })
})

/** Counts the clicks of a scene, an illustration or a diagram. */
async function countClicks(content: string, note: string, language: 'en' | 'fr'): Promise<number> {
  const scene = findSceneRequests(content)[0]?.name
  if (scene) return (await getSceneCaptions(scene, undefined, language)).length - 1
  const frames = getCaptionedFrames(/^<(\w+) \/>$/m.exec(content)?.[1] ?? '', {}, language)
  if (frames) return frames.length - 1
  return /<Diagram .*:steps=/.test(content) ? note.split('[click]').length - 1 : 0
}

describe.each([
  ['en', 'slides.md'],
  ['fr', 'slides.fr.md'],
] as const)('coverage of each component (%s)', (language, deck) => {
  const slides = new Map(
    parseSync(readTaggedDeck(deck), deck).slides.map(slide => [String(slide.frontmatter.routeAlias), slide]),
  )

  it('lists every component', () => {
    expect(
      readComponentRows()
        .map(({ name }) => name)
        .toSorted(),
    ).toEqual([...actorIds].toSorted())
  })

  it.each(readComponentRows().map(component => [component.name, component] as const))(
    '%s has a summary, a map position, a visual, a misconception and links',
    async (name, component) => {
      const role = slides.get(component.sentence)
      // The container runtime isn't on the map. It is covered with its only client, the kubelet.
      expect(role?.frontmatter.actor, 'its lamp on the map').toBe(name === 'container-runtime' ? 'kubelet' : name)
      // In French it is the "runtime de conteneurs".
      expect(`${role?.frontmatter.section} ${role?.title} ${role?.content} ${role?.note}`).toContain(
        name === 'container-runtime' ? 'runtime' : name,
      )
      for (const id of component.scenes) {
        const { content = '', note = '' } = slides.get(id) ?? {}
        expect(await countClicks(content, note, language), id).toBeGreaterThanOrEqual(2)
      }
      const mistake = slides.get(component.mistake)
      expect(normalizeText(`${mistake?.content} ${mistake?.note}`.replace(/[`*]/g, ''))).toContain(
        normalizeText(component[language]),
      )
      expect(slides.get(component.read)?.frontmatter.read).toEqual(
        expect.arrayContaining([{ text: expect.any(String), href: expect.stringMatching(/^https:/) }]),
      )
    },
  )
})

/** The current ids of the 2021 article's headings. The talk orders them differently. */
const headings = [
  'kubernetes-architecture',
  'component-layers-architecture',
  'macro-architecture',
  'kubernetes-solutions',
  'certified-providers',
  'managed-solutions',
  'ovhcloud',
  'bare-metal',
  'cncf',
  'cncf-landscape',
  'certification',
  'components',
  'testing-first-cluster',
]

it.each(['en', 'fr'])('has every heading of the article of 2021 as a section (%s)', language => {
  const source = readFileSync(join(root, `talk/article/introducing-kubernetes-architecture.${language}.md`), 'utf8')
  const ids = [...source.matchAll(/^#{2,3} .*\{#([\w-]+)\}$/gm)].map(([, id]) => id)
  expect(ids).toEqual(expect.arrayContaining(headings))
})

it('lists at least 39 facts', () => {
  expect(readFactRows().length).toBeGreaterThanOrEqual(39)
})
