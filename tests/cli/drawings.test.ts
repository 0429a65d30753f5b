import { Buffer } from 'node:buffer'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import { compileArticle } from '../../packages/cli/src/deck/compile.ts'
import { prepareDeckReading } from '../../packages/cli/src/reading-view/prepare-from-deck.ts'
import { createProject, readProject } from '../../packages/cli/test/run-podium.ts'
import { buildEditorDeck } from '../../packages/editor/src/worker/build-deck.ts'
import { InputFiles } from '../../packages/editor/src/worker/input-files.ts'

const STATES = readFileSync(resolveProjectPath('tests/fixtures/renderers/states.drawing.svg'), 'utf8')
const UNKNOWN_CLASS = '<svg viewBox="0 0 868 330">\n<text class="blue shiny" x="99" y="99">Secret</text></svg>'
const MALFORMED = '<svg viewBox="0 0 868 330">\n<text class="blue">Secret</g></svg>'
const IMAGE = '![An entry](a.drawing.svg)'
const CAPTIONS = '<!-- slide: captions -->\n\n1. Stored\n2. Aged\n   - Ask why\n3. Dropped\n4. Reloaded'

async function compileWith(body: string, svg = STATES, frontmatter = '') {
  const article = `---\nlang: en\n${frontmatter}\n---\n\n# Caches\n\n## Entries\n\n${body}\n`
  const folder = createProject({ 'talk.md': article, 'a.drawing.svg': svg })
  const deck = await compileArticle(join(folder, 'talk.md'), { outDir: join(folder, 'out') })
  return { deck, output: Object.values(readProject(join(folder, 'out'))).join() }
}

it('keeps the closing line below a drawing, and watches its file', async () => {
  const { deck, output } = await compileWith(`${IMAGE}\n\nA reload replaces it.`)
  expect(deck.problems).toEqual([])
  expect(deck.dependencies).toContainEqual(expect.stringContaining('a.drawing.svg'))
  expect(output).toContain('closing: 1')
})

it.each([
  [`- One ${IMAGE}\n- Two`, ''],
  [`| A | B |\n| - | - |\n| ${IMAGE} | Two |`, ''],
  [`[${IMAGE}](a.drawing.svg)`, ''],
  ['<img src="a.drawing.svg">', ''],
  ['Text.', 'image: a.drawing.svg'],
  [IMAGE, 'logo: a.drawing.svg'],
])('publishes only the compiled drawing for %j %j', async (body, frontmatter) => {
  const { deck, output } = await compileWith(body, STATES, frontmatter)
  expect(output).toContain('<Diagram name="drawing-')
  expect(output).not.toContain('data-click=')
  expect(output).not.toContain('./images/')
  expect((await prepareDeckReading(deck)).files.size).toBe(0)
})

it.each([UNKNOWN_CLASS, MALFORMED])('reports a problem once, at its line in the SVG: %#', async svg => {
  const { deck } = await compileWith(`${IMAGE}\n\n## Again\n\n${IMAGE}`, svg)
  expect(deck.problems).toMatchObject([{ code: 'drawing', file: expect.stringContaining('a.drawing.svg'), line: 2 }])
})

it.each([UNKNOWN_CLASS, MALFORMED])('neither reports nor writes a hidden drawing: %#', async svg => {
  const { deck, output } = await compileWith(`Text.\n\n## Exam\n\n<!-- slide: hide -->\n\n${IMAGE}`, svg)
  expect(deck.warnings).toEqual([])
  expect(output).not.toContain('svg-drawing')
})

const CODE = `\`\`\`js {1|2-3}\n${`${'x'.repeat(34)}\n`.repeat(10)}\`\`\``
const BESIDE_CODE = `<!-- slide: layout code-drawing -->\n\n${CODE}\n\n${IMAGE}\n\nA reload replaces it.`
const NARROW = '<svg viewBox="0 0 400 330"><text x="99" y="99" data-click="1">Entry</text></svg>'

it('puts ten lines of large code beside a drawing, only on request', async () => {
  const { deck, output } = await compileWith(BESIDE_CODE, NARROW)
  expect(deck.problems).toEqual([])
  expect(output).toMatch(/layout: "?code-drawing/)
  expect(output).toContain('codeSize: 20')
  expect(output).toContain('closing: 1')

  expect((await compileWith(`${CODE}\n\n${IMAGE}`, NARROW)).output).not.toContain('code-drawing')
})

it('reveals the lines beside a drawing only with slide: incremental and steps', async () => {
  const incremental = `<!-- slide: incremental -->\n\n${BESIDE_CODE}`
  const revealed = await compileWith(incremental, NARROW)
  expect(revealed.deck.problems).toEqual([])
  expect(revealed.output).toContain('revealsLines: true')

  expect((await compileWith(BESIDE_CODE, NARROW)).output).not.toContain('revealsLines')

  const { deck } = await compileWith(incremental.replace('{1|2-3}', '{1}'), NARROW)
  expect(deck.problems).toMatchObject([{ message: expect.stringContaining('steps such as {1|2-3}') }])
})

it('names the width that fits beside code', async () => {
  const { deck } = await compileWith(BESIDE_CODE)
  expect(deck.warnings).toEqual([expect.stringContaining('868 wide, but only 400 fits')])
})

it('warns if other content shrinks the text', async () => {
  const { deck } = await compileWith(`<!-- slide: layout picture-text -->\n\n${IMAGE}\n\nA reload replaces it.`)
  expect(deck.warnings).toEqual([expect.stringContaining("makes this drawing's text too small")])
})

it('shows each static state of a drawing in a list, with the alt text', async () => {
  const { reading } = await prepareDeckReading((await compileWith(`- One ${IMAGE}`)).deck)
  const html = JSON.stringify(reading.passages)
  for (const text of ['An entry (1/2)', 'An entry (2/2)', 'visibility=']) expect(html).toContain(text)
})

it('captions each click on the slide and in the reading view, and gives the cues to the presenter', async () => {
  const { deck, output } = await compileWith(`${IMAGE}\n\n${CAPTIONS}`)
  expect(deck.problems).toEqual([])
  expect(output).toContain('captions="Stored&#10;Aged&#10;Dropped&#10;Reloaded"')
  expect(output).toContain('[click] Ask why')

  const { reading, context } = await prepareDeckReading(deck)
  const { steps } = [...context.pictures.values()][0]!
  expect(steps.map(({ caption }) => caption)).toEqual(['Stored', 'Aged', 'Dropped', 'Reloaded'])
  expect(new Set(steps.map(({ frame }) => frame.wide)).size).toBe(4)
  expect(reading.passages.at(-1)!.bodyHtml).not.toMatch(/Aged|Ask why/)
})

it.each([
  `<!-- slide: hide -->\n\n${IMAGE}\n\n${CAPTIONS}`,
  `${IMAGE}\n\n<!-- slide: hide start -->\n\n${CAPTIONS}\n\n<!-- slide: hide end -->`,
  `${IMAGE}\n\n<!-- slide: skip -->\n\n${CAPTIONS}`,
])('publishes no private caption: %j', async body => {
  const { deck, output } = await compileWith(`Text.\n\n## Exam\n\n${body}`)
  const { reading, context } = await prepareDeckReading(deck)
  expect(output).not.toContain('captions=')
  expect(JSON.stringify([reading, ...context.pictures])).not.toContain('Aged')
})

it('gives the web editor the compiled drawing, and a notice for its icons', async () => {
  const files = new InputFiles([{ path: 'a.drawing.svg', bytes: Buffer.from(STATES) }])
  const request = { source: `# Caches\n\n## Entries\n\n${IMAGE}`, file: 'talk.md', missing: '', notHere: '' }
  const deck = await buildEditorDeck(request, files, new Map())

  expect(deck.assets).toEqual({})
  expect(Object.values(deck.drawings)).toEqual([expect.stringContaining('Fresh')])
  expect(deck.warnings).toEqual([{ code: 'drawing', message: expect.stringContaining('icon') }])
})
