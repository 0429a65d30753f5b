import type { SlideConfig } from '#compiler/config'
import { expect, it } from 'vitest'
import { prepareReading } from '../../src/build/reading-view/build.ts'
import { extractHtmlText } from '../../src/build/reading-view/html-text.ts'
import { insertPictures } from '../../src/build/reading-view/passages.ts'
import { listPrintedSteps } from '../../src/components/picture-steps.ts'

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

it("gives each window of the street's answer a caption of its own", async () => {
  const { captions } = await readSection('Text.', { component: 'Street', props: { view: 'answer' } })
  expect(new Set(captions).size).toBe(8)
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
