import { expect, it } from 'vitest'
import { createProject, runPodium } from './run-podium.ts'

const FROGS = '## Frogs\n\n<!-- slide: key -->\nFrogs sleep all winter.'
const LONG = 'Toads walk to the pond in spring, and they cross every road that is in their way.'
const PRIVATE =
  '<!-- note: ZQ is a note. -->\n\n<!-- slide: hide start -->\n\n## ZQ\n\nZQ is hidden.\n\n<!-- slide: hide end -->'

function createArticle(body: string): string {
  return `---\nlang: en\ntitle: Pond\n---\n\n${body}\n`
}

it('lists the omitted passages of files and courses, without failing --strict', () => {
  const folder = createProject({
    'a.md': createArticle(`${FROGS}\nMost wake in March.\n\n${LONG}\n\n${PRIVATE}`),
    'whole.md': createArticle(FROGS),
    'lessons/index.md': '---\nlessons: [1-newts.md]\n---\n',
    'lessons/1-newts.md': createArticle(`${FROGS}\n\nNewts swim.`),
  })
  const { status, stdout } = runPodium('check a.md whole.md lessons --omitted --strict', folder)

  expect(status).toBe(0)
  expect(stdout).not.toContain('ZQ')
  expect(stdout.split('\n').slice(0, 4)).toEqual([
    'a.md:10: partly omitted: "Most wake in March." (4 words)',
    'a.md:12: omitted: "Toads walk to the pond in spring, and they cross every road…" (17 words)',
    'whole.md: no text is left out',
    expect.stringMatching(/^lessons.1-newts\.md:11: omitted: "Newts swim."/),
  ])
})

it('adds them to the JSON on request, without control characters', () => {
  const folder = createProject({ 'a.md': createArticle(`${FROGS}\n\nNewts \u001B[2J\u009B\u202Eswim.`) })
  const readDeck = (flags: string) => JSON.parse(runPodium(`check a.md ${flags}`, folder).stdout).decks[0]

  const { omitted, ...deck } = readDeck('--json --omitted')
  expect(omitted).toMatchObject([{ file: 'a.md', line: 11, section: 'Frogs', isPartial: false }])
  expect(omitted[0].excerpt).toMatch(/^Newts [^\p{Cc}\p{Cf}]*swim\.$/u)
  expect(deck).toEqual(readDeck('--json'))
})

it("names a notebook passage's public heading instead of a line", () => {
  const source = `${FROGS}\n\n${PRIVATE}\n\nNewts swim.\n\n${FROGS.replace('## Frogs', '')}`
  const notebook = { nbformat: 4, metadata: {}, cells: [{ cell_type: 'markdown', metadata: {}, source }] }
  const folder = createProject({ 'a.ipynb': JSON.stringify(notebook) })
  const { stdout } = runPodium('check a.ipynb --omitted --lang en', folder)

  expect(stdout).toContain('a.ipynb: omitted under "Frogs": "Newts swim." (2 words)')
  expect(stdout).not.toContain('ZQ')
})

it('lists the public text that an outline does not cite', () => {
  const folder = createProject({
    'a.md': createArticle(`## Frogs\n\nFrogs sleep all winter.\n\nNewts swim.\n\n${PRIVATE}`),
    'a.outline.md': '---\nsource: a.md\n---\n\n## Frogs sleep\n<!-- from: "Frogs sleep all" -->\n\nAll winter.\n',
  })
  const { stdout } = runPodium('check a.outline.md --omitted', folder)
  expect(stdout.match(/.*omitted.*/g)).toEqual(['a.md:10: omitted: "Newts swim." (2 words)'])
})
