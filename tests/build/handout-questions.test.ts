import { expect, it } from 'vitest'
import { buildReadingView } from '#compiler'
import { renderHandout } from '../../src/build/reading-view/handout.ts'
import { readMessages } from '../../src/locales/read.ts'
import { createTranslator } from '../../src/locales/translate.ts'

const QUESTION = '<!-- slide: question QUESTION? -->\n\n'
const ANSWER = '<!-- answer: KEY -->\n\n'
const SCENE = '```scene\nkubectl get pods\n```\n\n'

/** Lists the upper-case words of a passage, in the handout's order. */
function listParts(body: string, captions: string[]): string {
  const steps = captions.map(caption => ({ caption, frame: { wide: '<svg></svg>' }, isPrinted: true }))
  const context = {
    translate: createTranslator('en', readMessages('en')),
    pictures: new Map(steps.length > 0 ? [['topic', { steps }]] : []),
    getSlideRoute: () => undefined,
    links: {},
    exercises: new Map(),
  }
  const reading = buildReadingView(`# Pods\n\n## Why? {#topic}\n\n${body}`, { file: 'a.md' })
  const [, text] = renderHandout(reading, context, 'a4').split(/<\/header>|class="answers"/)

  return text!
    .replace('class="lines"', 'LINES')
    .match(/[A-Z]{3,}/g)!
    .join(' ')
}

it.each([
  [`${QUESTION}${ANSWER}**LEAD.** TEXT`, ['FIRST', 'LAST'], 'FIRST QUESTION LINES LAST LEAD TEXT'],
  [`${QUESTION}TEXT`, ['ONLY'], 'ONLY QUESTION LINES TEXT'],
  [`${ANSWER}**LEAD.**`, ['FIRST', 'LAST'], 'FIRST LINES LAST LEAD'],
  [`${ANSWER}**LEAD.**`, ['ONLY'], 'ONLY LEAD LINES'],
  [`${QUESTION}ABOVE\n\n${SCENE}BELOW`, ['FIRST', 'LAST'], 'ABOVE FIRST QUESTION LINES LAST BELOW'],
  [`${QUESTION}TEXT`, ['QUESTION?'], 'QUESTION LINES TEXT'],
  [`${QUESTION}TEXT`, [], 'TEXT QUESTION LINES'],
])('asks before it answers: %j with the steps %j', (body, captions, order) => {
  expect(listParts(body, captions)).toBe(order)
})
