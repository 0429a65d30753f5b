import { describe, expect, it } from 'vitest'
import { buildReadingView } from '../../src/build-reading-view.ts'
import { compile } from '../../src/compile.ts'
import { toPlainText } from '../../src/model/nodes.ts'

function summarizeSlides(markdown: string) {
  const { slides } = compile(`# Review\n\n## Questions\n\n${markdown}`, { file: 'a.md' })
  return slides
    .slice(1, -1)
    .map(({ layout, title, body, notes }) => [
      layout,
      toPlainText(title),
      body.map(block => toPlainText(block)).join(),
      notes.map(block => toPlainText(block)).join(),
    ])
}

describe('the questions of a quiz', () => {
  const expected = ['question', 'Questions', 'Who sailed first?,A. Columbus B. Magellan', 'Answer: B. Magellan']

  it.each([
    ['in a list', '1. **Who sailed first?**\n   - A. Columbus\n   - B. Magellan\n   - **Correct answer:** B'],
    ['each in a paragraph', '**Who sailed first?**\n\n- A. Columbus\n- B. Magellan\n\n*Answer:* B.'],
    [
      'with their answer in a box that opens',
      'Who sailed first?\n\n- A. Columbus\n- B. Magellan\n\n<details>\n' +
        '<summary>Answer</summary>\n\nB. Magellan\n\n</details>',
    ],
    ['with boxes that are ticked', '1. Who sailed first?\n   - [ ] A. Columbus\n   - [x] B. Magellan'],
    [
      'in French',
      '1. Who sailed first?\n   - A. Columbus\n   - B. Magellan\n   - **Bonne réponse\u00A0:** B. Magellan',
    ],
  ])('each get a slide that does not show the answer: %s', (_, markdown) => {
    expect(summarizeSlides(markdown).at(-1)).toEqual(expected)
  })

  it('keep their answer and explanation in the reading view', () => {
    const { passages } = buildReadingView(
      '## Sails\n\n1. Who sailed first?\n   - (A) Columbus\n   - (B) Magellan\n' +
        '   - Correct answer: (B)\n\n     Explanation: he *did*.\n\nMore of sails.',
      { file: 'a.md' } as never,
    )
    expect(passages.map(({ title, choices, answerHtml, bodyHtml }) => [title, choices, answerHtml, bodyHtml])).toEqual([
      ['Sails', [], '', ''],
      [
        'Who sailed first?',
        ['(A) Columbus', '(B) Magellan'],
        '<p>(B) Magellan</p>\n<p>Explanation: he <em>did</em>.</p>',
        '',
      ],
      ['Sails', [], '', '<p>More of sails.</p>'],
    ])
  })

  it('are not detected in lettered clauses or to-do lists', () => {
    for (const markdown of [
      '1. The parties agree\n   - (a) to pay\n   - (b) to leave',
      '- This week\n  - [x] sails\n  - [ ] maps',
    ]) {
      expect(summarizeSlides(markdown).some(([layout]) => layout === 'question')).toBe(false)
    }
  })
})

describe('a letter in brackets', () => {
  it('stays literal, except in a copyright or trademark notice', () => {
    const { text } = compile(
      '## (C) as a heading\n\n(C) opens it, (TM) too.\n\n- (a) 1490\n- (b) 1491\n- (c) 1492 Columbus\n\n' +
        '## Sign\n\n(c) 2024 Ann Lee\n\n## More\n\nPodium(TM), copyright (c) 2024 Ann Lee',
      { file: 'a.md' },
    )
    for (const line of [
      '# \\(C) as a heading',
      '\\(C) opens it, \\(TM) too.',
      '&#40;c)</span> 1492 Columbus',
      '\n(c) 2024 Ann Lee',
      'Podium(TM), copyright (c) 2024 Ann Lee',
    ]) {
      expect(text).toContain(line)
    }
  })
})

it.each([
  ['- A. One\n- B. Two\n- C. Three\n\nAnswer: B', [1]],
  ['- A. One\n- B. Two\n- C. Three\n\nAnswer: A and C.', [0, 2]],
  ['- A. One\n- B. Two\n- C. Three\n\nAnswer: c) because it is odd', [2]],
  ['- One\n- Two\n\nAnswer: Two.', [1]],
  ['- [ ] One\n- [x] Two', [1]],
  ['- A. One\n- B. Two\n\nAnswer: A number that is even.', undefined],
  ['- A. One\n- B. Two\n\n<!-- slide: skip -->\n\nAnswer: B', undefined],
])('tells the layout the right choices of %j', (choices, expected) => {
  const { slides } = compile(`# Review\n\n## Questions\n\nWhich number?\n\n${choices}`, { file: 'a.md' })
  expect(slides.find(({ layout }) => layout === 'question')?.props.rightChoices).toEqual(expected)
})

describe('a heading above', () => {
  const quiz = 'Who sailed first?\n\n- [ ] Columbus\n- [x] Magellan\n\n'
  const listSlides = (markdown: string) =>
    compile(`# Review\n\n${markdown}`, { file: 'a.md' })
      .slides.slice(1, -1)
      .map(({ layout, title, body }) => [layout, toPlainText(title), toPlainText(body.slice(0, -1))])

  it('one quiz is its title', () => {
    expect(listSlides(`## Ships\n\n${quiz}## Maps\n\n${quiz}`)).toEqual([
      ['question', 'Ships', 'Who sailed first?'],
      ['question', 'Maps', 'Who sailed first?'],
    ])
  })

  it('several quizzes, or text and a quiz, is no divider', () => {
    const layouts = listSlides(`## Ships\n\n${quiz}${quiz}## Maps\n\nThink hard.\n\n${quiz}`).map(([layout]) => layout)
    expect(layouts).toEqual(['question', 'question', 'statement', 'question'])
  })
})

it.each([
  ['a quiz', 'Which is highest?\n\n- [x] Cirrus\n- [ ] Stratus\n\nNext week: wind.'],
  ['an exercise', '```exercise\ngoal: Run it.\nsolved: [pod/a ready]\n```\n\nNext week: wind.'],
  ['a scene', '- Wind\n- Rain\n\n```scene\nkubectl run a --image=nginx\n```'],
])('doesn’t take a heading with an ID for a duplicate when %s repeats it', (_, text) => {
  const { warnings } = compile(`# Clouds\n\n## Check yourself {#check}\n\n${text}`, { file: 'a.md' })
  expect(warnings.map(({ code }) => code)).not.toContain('duplicate-id')
})
