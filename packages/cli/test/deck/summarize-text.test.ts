import { expect, it } from 'vitest'
import { compile } from '#compiler'
import { summarizeText } from '../../src/deck/summarize-text.ts'

function createParagraph(paragraph: number): string {
  const createSentence = (_: unknown, index: number) =>
    `Frog ${paragraph}x${index} lives in the pond through the long winter.`
  return Array.from({ length: 12 }, createSentence).join(' ')
}

const PROSE = `## Frogs\n\n${[1, 2, 3, 4].map(createParagraph).join('\n\n')}\n`
const OUTLINE_TIP = 'To have a model write the talk, run "podium outline a.md --with COMMAND"'

function summarize(source: string, article = 'a.md', minutes?: number): string[] {
  return summarizeText(compile(source, { file: 'a.md' }), { article }, { minutes })
}

it('says how many passages are left out, and how to list and show them', () => {
  expect(summarize(PROSE)).toEqual([
    expect.stringMatching(/^[1-4] passages? (?:is|are) left out or shortened. .* "podium check a.md --omitted"$/),
    expect.stringMatching(/"slide: key". To show all text, add "density: reading" to the/),
    OUTLINE_TIP,
  ])
  expect(summarize(`---\ndensity: reading\n---\n\n${PROSE}`)).toEqual(['All of the text is on slides', OUTLINE_TIP])
})

it('repeats the time limit in the commands', () => {
  expect(summarize(PROSE, 'a.md', 5).at(-1)).toContain('"podium outline a.md --minutes 5 --with COMMAND"')
  expect(summarize(PROSE, 'a.md', 5)[0]).toContain('"podium check a.md --minutes 5 --omitted"')
})

it('counts only public text', () => {
  const hidden = `<!-- slide: hide start -->\n\n${PROSE}\n<!-- slide: hide end -->`
  expect(summarize(`## A\n\n- one\n- two\n\n<!-- note: ${createParagraph(5)} -->\n\n${hidden}`)).toEqual([OUTLINE_TIP])
  expect(summarize(`## A\n\nText.\n\n## B\n\n${createParagraph(5)}\n\n<!-- slide: hide -->`)).toEqual([OUTLINE_TIP])
})

it("doesn't name the setting where it wouldn't help", () => {
  expect([...summarize(PROSE, 'a.docx'), ...summarize(PROSE, 'a.md', 5)].join()).not.toContain('density')
})
