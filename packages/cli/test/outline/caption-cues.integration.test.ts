import type { OutlineDeck } from '#compiler/outline'
import { parseSync } from '@slidev/parser'
import { beforeEach, expect, it, vi } from 'vitest'
import { readCitedArticle } from '#compiler/outline'
import { createEdits, openProject, SLIDE } from './answers.ts'

const SVG =
  '<svg viewBox="0 0 868 330"><text x="99" y="99">boil</text><text data-click="1" x="400" y="99">pour</text></svg>'
const DRAWING = '![Steps](steps.drawing.svg)'
const CAPTIONS = '<!-- slide: captions -->\n\n- Boil\n  - ZQ1\n    ZQ2\n- Pour\n  1. ZQ3\n     - ZQ4'
const RE_ALL_CUES = /ZQ1.*ZQ2.*ZQ3.*ZQ4/s

function openOutline(body: string) {
  const outline = `---\nsource: builds.md\n---\n\n${SLIDE}\n\n## Steps\n<!-- from: none -->\n\n${body}\n`
  return openProject({ 'builds.outline.md': outline, 'steps.drawing.svg': SVG })
}

function readPublished({ text, passages }: OutlineDeck): string {
  const slides = parseSync(text, 'slides.md').slides.map(({ content, frontmatter }) => [content, frontmatter])
  return JSON.stringify([slides, passages])
}

beforeEach(() => {
  vi.stubEnv('PODIUM_QUIET', '1')
  return () => void vi.unstubAllEnvs()
})

it('captions a drawing, with a cue for each click', async () => {
  const revise = await openOutline(`${DRAWING}\n\n${CAPTIONS}`)
  const { deck } = await revise([createEdits('keep 2-3')])

  expect(deck!.warnings).toEqual([])
  expect(deck!.text).toContain('captions="Boil&#10;Pour"')
  expect(deck!.slides[2]!.cues).toEqual(['ZQ1 ZQ2', 'ZQ3 ZQ4'])
})

it.each([
  ['a drawing', DRAWING],
  ['a drawing and its text', `${DRAWING}\n\nTwo steps`],
  ['a pause', `${DRAWING}\n\n<!-- slide: pause -->`],
  ['a quiz', `- [ ] No\n- [x] Yes\n\n${DRAWING}`],
  ['an image', '![Times](times.svg)'],
  ['the heading', ''],
  ['the end', 'Two steps\n\n<!-- slide: end -->'],
])('neither reveals nor loses the cues below %s', async (_, above) => {
  const revise = await openOutline(`${above}\n\n${CAPTIONS}`)
  const closing = above.includes('slide: end') ? ['keep 4'] : []

  for (const edit of [['keep 3'], ['drop 3'], ['replace 3', SLIDE]]) {
    const { prompts, text, deck, failure } = await revise([createEdits('keep 2', ...edit, ...closing)])

    expect(failure).toBeUndefined()
    expect(prompts[0]).toContain('- Pour')
    expect(prompts.join() + readPublished(deck!)).not.toContain('ZQ')
    expect(text).toMatch(RE_ALL_CUES)
    if (edit[0] === 'keep 3') expect(deck!.text).toMatch(RE_ALL_CUES)
  }
})

it("leaves an article's cues out of what prompts and cited passages show", () => {
  const { blocks } = readCitedArticle(`# Tea\n\n${DRAWING}\n\n${CAPTIONS}\n`, { file: 'tea.md' })

  expect(blocks.at(-1)!.text).toBe('Boil\nPour')
  expect(JSON.stringify(blocks)).not.toContain('ZQ')
})
