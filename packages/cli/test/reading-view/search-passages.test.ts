/** Private text starts with `ZQ`. */
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { BLOCK_MARKERS, createArticle, fill } from '../../../compiler/test/helpers/private-content.ts'
import { compileCourse } from '../../src/course/compile-course.ts'
import { compileArticle } from '../../src/deck/compile.ts'
import { listSvgLabels } from '../../src/reading-view/html-text.ts'
import { prepareDeckReading } from '../../src/reading-view/prepare-from-deck.ts'
import { renderDiagramSteps } from '../../src/reading-view/render-diagram-steps.ts'
import { listSearchPassages } from '../../src/reading-view/search-passages.ts'
import { createProject } from '../run-podium.ts'

const createDrawing = (first: string, second: string) =>
  `<svg viewBox="0 0 868 330"><text x="200" y="99">${first}</text><text x="200" y="200">42</text>` +
  `<text x="600" y="99" data-click="1">${second}</text></svg>`

/** The first file is the lesson. */
async function readIndex(files: Record<string, string>) {
  const folder = createProject({ ...files, 'zq.drawing.svg': createDrawing('ZQ one', 'ZQ two') })
  const deck = await compileArticle(join(folder, Object.keys(files)[0]!), {
    allowLeaks: true,
    outDir: join(folder, 'out'),
  })
  return listSearchPassages(await prepareDeckReading(deck, { links: {} }))
}

it('lists each caption and new label with its step and the slide that shows it', async () => {
  const [passage] = await readIndex({
    'bees.md': `# Bees\n\n## Wax\n\nBees build.\n\n<!-- slide: break -->\n\n![A comb](comb.drawing.svg)

<!-- slide: captions -->\n\n1. It is empty.\n2. It fills.\n   - ZQ is a cue.`,
    'comb.drawing.svg': createDrawing('Cell', 'R&amp;D'),
  })
  expect(passage!.steps).toEqual([
    { id: 'wax~1~step-1', slide: 'wax-2', click: 0, caption: 'It is empty.', labels: ['Cell'] },
    { id: 'wax~1~step-2', slide: 'wax-2', click: 1, caption: 'It fills.', labels: ['R&D'] },
  ])
})

it('lists the labels of a picture without steps', async () => {
  const [passage] = await readIndex({
    'bees.md': '# Bees\n\n## Wax\n\n![A comb](comb.drawing.svg)',
    'comb.drawing.svg': '<svg viewBox="0 0 868 330"><text class="blue" x="200" y="99">Cell</text></svg>',
  })
  expect(passage!.steps).toEqual([{ id: 'wax', slide: 'wax', labels: ['Cell'] }])
})

it('joins the lines of a label, and skips hidden groups', () => {
  const lines = '<text><tspan x="0">API</tspan><tspan x="0" dy="9">ser</tspan><tspan class="b">ver</tspan></text>'
  expect(listSvgLabels(`<svg><g visibility="hidden"><g><path/></g><text>No</text></g>${lines}</svg>`)).toEqual([
    'API server',
  ])
})

it('keeps the clicks of a diagram whose opening step has no caption', () => {
  const svg = '<svg width="9" height="9"></svg>'
  const steps = renderDiagramSteps({ wide: svg }, 'a', { steps: [['a'], ['b']] }, ['', 'One.', 'Two.'])
  expect(steps.map(({ click }) => click)).toEqual([1, 2])
})

it('lists the titles of an outline’s slides, without hidden ones and notes', async () => {
  const from = '<!-- from: "They build with wax" -->'
  const index = await readIndex({
    'bees.outline.md': `---\nsource: bees.md\npublishSource: true\n---\n\n## Wax is soft\n${from}\n\nSoft.\n\n<!-- note: ZQ -->

## ZQ exam\n${from}\n<!-- slide: hide -->\n\n![ZQ](zq.drawing.svg)\n\n## C++ has <none>\n<!-- from: none -->\n\nNone.`,
    'bees.md': '# Bees\n\n## Flight\n\nThey fly.\n\n## Combs\n\nThey build with wax.',
  })
  expect(index.filter(({ slide }) => slide)).toEqual([
    { id: 'combs', heading: 'Wax is soft', text: '', slide: 'wax-is-soft' },
    { id: 'combs', heading: 'C++ has <none>', text: '', slide: 'c-has-none' },
    { id: 'combs', heading: 'Questions?', text: '', slide: 'end' },
  ])
  expect(JSON.stringify(index)).not.toMatch(/zq/i)
})

it('lists the title of a custom slide, but not of a hidden one or from a comment', async () => {
  const index = await readIndex({
    'bees.md': '# Bees\n\n## Wax\n\nBees build.\n\n<!-- slide: file own.slide.md -->',
    'own.slide.md': `# **Melt** it <!-- ZQ -->\n\n<!-- ZQ note -->\n\n---\nhide: true\n---\n\n# ZQ hidden

---\n\n<!--\n# ZQ draft\n-->\n\nText.\n\n<!--\n# ZQ note\n-->\n`,
  })
  expect(index.map(({ heading }) => heading)).toEqual(['Wax', 'Melt it', 'Questions?'])
  expect(JSON.stringify(index)).not.toMatch(/zq/i)
})

it.each(Object.entries(BLOCK_MARKERS))(
  'has no picture or caption under %s',
  { tags: 'slow' },
  async (_, { template }) => {
    const picture = '![ZQ](zq.drawing.svg)\n\n1. ZQ first\n2. ZQ second'
    const index = await readIndex({ 'ponds.md': createArticle(fill(template, picture)) })
    expect(JSON.stringify(index)).toMatch(/^(?!.*zq).*Publicbefore.*Publicafter/i)
  },
)

it('has nothing of an unpublished lesson', async () => {
  const folder = createProject({
    'index.md': '---\nlessons: [1-wax.md, 2-exam.md]\n---\n',
    '1-wax.md': '---\nlang: en\n---\n\n## Wax\n\nBees build.',
    '2-exam.md': '---\ndraft: true\n---\n\n## ZQ exam\n\nZQ.',
  })
  const { decks } = await compileCourse([folder], { outDir: join(folder, 'out') })
  const index = await Promise.all(decks.map(async deck => listSearchPassages(await prepareDeckReading(deck))))
  expect(index.flat().map(({ heading }) => heading)).toEqual(['Wax', 'Questions?'])
})

it('leads from the drawing of an outline to its slide, and has no answer of its quiz', async () => {
  const from = '<!-- from: "They build with wax" -->'
  const index = await readIndex({
    'bees.outline.md': `---\nsource: bees.md\npublishSource: true\n---\n\n## Combs fill\n${from}\n\n![A comb](comb.drawing.svg)

## What is it made of?\n${from}\n\n- [ ] Mud\n- [x] Wax\n\n<!-- answer: ZQ -->`,
    'bees.md': '# Bees\n\n## Combs\n\nThey build with wax.\n\nIt melts.',
    'comb.drawing.svg': createDrawing('Cell', 'Honey'),
  })
  expect(index.map(({ heading }) => heading)).toEqual(['Combs', 'Combs fill', 'What is it made of?', 'Questions?'])
  expect(index[0]!.text).toBe('They build with wax.\nIt melts.')
  expect(index[1]!.steps![1]).toMatchObject({ slide: 'combs-fill', click: 1, labels: ['Honey'] })
  expect(JSON.stringify(index)).not.toMatch(/zq/i)
})

it('keeps apart the steps and the text that answer a drawing’s question', async () => {
  const [passage] = await readIndex({
    'bees.md': `# Bees\n\n## Wax\n\n![A comb](comb.drawing.svg)\n\n<!-- slide: captions -->

1. What fills it?\n2. Honey does.\n\nBees store honey.\n\n<!-- answer: Honey. -->`,
    'comb.drawing.svg': createDrawing('Cell', 'Honey'),
  })
  expect(passage).toMatchObject({ text: '', explanation: 'Bees store honey.' })
  expect(passage!.steps!.map(({ isAnswer }) => isAnswer)).toEqual([undefined, true])
})

it.each([
  '- **Time to live (TTL, expiry)**: a duration.\n- **Cache**: a store.',
  '### Time to live (TTL, expiry)\n\nA duration.\n\n### Cache\n\nA store.',
])('lists the aliases in the glossary %j', async glossary => {
  const index = await readIndex({ 'a.md': `# Caches\n\n## Reads\n\nSet a TTL.\n\n## Glossary\n\n${glossary}` })
  expect(index.flatMap(({ aliasGroups = [] }) => aliasGroups)).toEqual([
    { names: ['Time to live'], aliases: ['TTL', 'expiry'] },
  ])
})
