import type { SlideConfig } from '#compiler/config'
import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { listPrintedSteps } from '#client/pictures'
import { renderFigures } from '../../src/reading-view/article-pictures.ts'
import { prepareReading } from '../../src/reading-view/build.ts'
import { extractHtmlText } from '../../src/reading-view/html-text.ts'
import { insertPictures } from '../../src/reading-view/passages.ts'
import { renderDiagramSteps } from '../../src/reading-view/render-diagram-steps.ts'
import { getPictureFile } from '../../src/reading-view/render-picture.ts'
import { createStyleTag, writePictures } from '../../src/reading-view/write-pictures.ts'

const OPTIONS = { file: 'a.md', links: {}, slideOf: () => undefined }
const CAPTIONS = '<!-- slide: captions -->\n\n1. One & *all*.\n2. Two.\n   - A cue.\n3. Three.'
const ILLUSTRATION = { component: 'WrongChain' }

async function readSection(body: string, config: SlideConfig, title = 'Calls') {
  const { reading, context } = await prepareReading({
    ...OPTIONS,
    source: `# T\n\n## ${title} {#calls}\n\n${body}\n`,
    deckConfig: { article: 'a.md', language: 'en', output: 'slides.md', slides: { calls: config } },
  })
  const html = insertPictures(reading.passages.at(-1)!, context.pictures, () => '<p>PICTURE</p>')
  const steps = context.pictures.get('calls')?.steps ?? []
  return { lines: extractHtmlText(html).split('\n'), steps, captions: steps.map(({ caption }) => caption) }
}

it.each<SlideConfig>([
  ILLUSTRATION,
  { diagram: 'core-components' },
  { component: 'Street', props: { view: 'question' } },
  { component: 'Street', props: { view: 'answer' } },
])('moves each caption from the text to its own frame: %j', async config => {
  const { lines, steps, captions } = await readSection(CAPTIONS, config)
  expect(lines).toEqual(['PICTURE'])
  expect(captions).toEqual(['One & all.', 'Two.', 'Three.'])
  expect(new Set(steps.map(({ frame }) => frame.wide)).size).toBe(3)
})

it('keeps the captions that no picture shows, without the cues', async () => {
  expect((await readSection(CAPTIONS, { component: 'Own' })).lines).toEqual(['One & all.', 'Two.', 'Three.'])
  expect((await readSection(`${CAPTIONS}\n4. Four.`, ILLUSTRATION)).lines).toEqual(['PICTURE', 'Four.'])
})

it("doesn't take a component's unmarked list for captions", async () => {
  const { lines } = await readSection('- One\n- Two', { ...ILLUSTRATION, steps: [[], []] })
  expect(lines).toEqual(['PICTURE', 'One', 'Two'])
})

it.each([
  ['Calls', '**Lead.** Rest.\n\nMore.', 'Lead. Rest. PICTURE More.'],
  ['Who calls?', '**Lead.** Rest.', 'PICTURE Lead. Rest.'],
  ['Calls', '**Lead.** These:\n\n- One', 'PICTURE Lead. These: One'],
])('never splits a paragraph: %s, %j', async (title, body, expected) => {
  expect((await readSection(body, ILLUSTRATION, title)).lines.join(' ')).toBe(expected)
})

it("highlights the deck config's steps, and captions them with their list", async () => {
  const config = { diagram: 'core-components', steps: [['etcd'], ['kubelet']] }
  const { lines, steps, captions } = await readSection('1. Stores.\n2. Runs.', config)
  expect(lines).toEqual(['PICTURE'])
  expect(captions).toEqual(['Stores.', 'Runs.'])
  for (const shape of ['wide', 'portrait'] as const) {
    expect(steps[0]!.frame[shape]).toContain('lit" data-node="etcd"')
    expect(steps[1]!.frame[shape]).toContain('dim" data-node="etcd"')
  }
})

it("shows an article's captioned diagram in its place, and prints its summary", async () => {
  const captions = JSON.stringify({ steps: [{ words: 'A starts.' }], answer: 'Done.' }).replaceAll('"', '&quot;')
  const wide = `<svg data-steps="[[&quot;a&quot;]]" data-tellings="${captions}"><g class="node" data-node="a"/></svg>`
  const { reading, context } = await prepareReading({
    ...OPTIONS,
    source: '# T\n\n## Flow\n\nAbove.\n\n```mermaid\ngraph LR\n```\n\nBelow.\n',
    diagrams: new Map([['graph LR', [{ name: 'flow', width: 9, height: 9, title: '' }]]]),
    svgs: { diagrams: new Map([['flow', { wide }]]) },
  })

  const html = insertPictures(reading.passages.at(-1)!, context.pictures, ({ steps }) => `<p>${steps[0]!.caption}</p>`)
  expect(extractHtmlText(html)).toBe('Above.\nA starts.\nBelow.')
  expect(listPrintedSteps([...context.pictures.values()][0]!.steps)).toMatchObject([{ caption: 'Done.' }])
})

it('repeats a caption in the text only if plain text changes its meaning', async () => {
  const list = '<!-- slide: captions -->\n\n1. 10<sup>3</sup> pods.\n2. H<sub>2</sub>O.\n3. ~~Three~~ two.'
  expect((await readSection(list, ILLUSTRATION)).lines).toEqual(['PICTURE', 'Three two.'])
})

it('prints every step of a drawing that has a caption', async () => {
  const { reading } = await prepareReading({ ...OPTIONS, source: '# T\n\n## A\n\nText.\n' })
  const figures = [{ id: 'a~1', name: 'a', position: '', altText: '', captions: ['One.', '', 'Three.'] }]
  const pictures = renderFigures(
    { ...reading, passages: [{ ...reading.passages[0]!, figures }] },
    { drawings: new Map([['a', '<svg data-clicks="2"><g/></svg>']]) },
  )
  expect(listPrintedSteps(pictures.get('a~1')!.steps).map(({ caption }) => caption)).toEqual(['One.', 'Three.'])
})

it('uses a portrait diagram only if it has a node of each step', () => {
  const portrait = '<svg class="diagram"><g class="node" data-node="a"/></svg>'
  const wide = portrait.replace('</svg>', '<g class="node" data-node="b"/></svg>')
  const renderPortrait = (steps: string[][]) =>
    renderDiagramSteps({ wide, portrait }, 'id', { steps })[0]!.frame.portrait

  expect(renderPortrait([['a', 'b']])).toBe(portrait)
  expect(renderPortrait([['a'], ['b']])).toBeUndefined()
})

it("defines the colours of a diagram's marks in its image", async () => {
  const folder = await mkdtemp(join(tmpdir(), 'pictures-'))
  onTestFinished(() => rm(folder, { recursive: true, force: true }))
  const picture = { steps: [{ frame: { wide: '<svg class="diagram"></svg>' } }] }
  await writePictures(new Map([['a', picture]]), folder)

  const svg = await readFile(join(folder, `${getPictureFile(picture)}.0.svg`), 'utf8')
  for (const name of ['good', 'bad', 'accent-ink']) expect(svg).toContain(`--${name}:`)
})

it('embeds the styles of diagrams only in an image that has one', async () => {
  expect(await createStyleTag('<svg class="picture-step"><g class="diagram"></g></svg>')).toContain('.diagram')
  expect(await createStyleTag('<svg class="view-still"><text>A diagram</text></svg>')).not.toContain('.diagram')
})
