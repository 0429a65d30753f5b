import { expect, it } from 'vitest'
import { readMessages } from '#client/catalogs'
import { createTranslator } from '#client/translate'
import { buildReadingView } from '#compiler'
import { resolveDrawing } from '#diagrams/drawings'
import { renderHandout } from '../../src/reading-view/handout.ts'

const QUESTION = '<!-- slide: question QUESTION? -->\n\n'
const ANSWER = '<!-- answer: KEY -->\n\n'
const DRAWING = '<svg viewBox="0 0 868 330"><text class="blue" x="99" y="99" data-click="1">a</text></svg>'
const SCENE = '```scene\nkubectl get pods\n```\n\n'

/** Lists the upper-case words of a passage, in the handout's order. */
function listParts(body: string, captions: string[], title = 'Why?'): string {
  const steps = captions.map(caption => ({ caption, frame: { wide: '<svg></svg>' }, isPrinted: true }))
  const reading = buildReadingView(`# Pods\n\n## ${title} {#topic}\n\n${body}`, {
    file: 'a.md',
    findImage: file =>
      file.endsWith('.png')
        ? { url: file, width: 800, height: 500 }
        : resolveDrawing(DRAWING, { file, hash: () => '0' })!.image,
    hasSteps: () => true,
  })
  const id = reading.passages.at(-1)!.figures?.[0]?.id ?? 'topic'
  const context = {
    translate: createTranslator('en', readMessages('en')),
    pictures: new Map(steps.length > 0 ? [[id, { steps }]] : []),
    getSlideRoute: () => undefined,
    links: {},
    exercises: new Map(),
  }
  const [, text] = renderHandout(reading, context, 'a4').split(/<\/header>|class="answers"/)

  return text!
    .replace('class="lines"', 'LINES')
    .match(/[A-Z]{3,}/g)!
    .join(' ')
}

it.each([
  [`${QUESTION}${ANSWER}**LEAD.** TEXT`, ['FIRST', 'LAST'], 'QUESTION FIRST LINES LAST LEAD TEXT'],
  [`${QUESTION}TEXT`, ['ONLY'], 'QUESTION LINES ONLY TEXT'],
  [`${ANSWER}**LEAD.**`, ['FIRST', 'LAST'], 'FIRST LINES LAST LEAD'],
  [`${ANSWER}**LEAD.**`, ['ONLY'], 'ONLY LEAD LINES'],
  [`${QUESTION}ABOVE\n\n${SCENE}BELOW`, ['FIRST', 'LAST'], 'ABOVE QUESTION FIRST LINES LAST BELOW'],
  [`${QUESTION}TEXT`, ['QUESTION?'], 'QUESTION LINES TEXT'],
  [`${QUESTION}TEXT`, ['FIRST', 'QUESTION?', 'LAST'], 'QUESTION LINES FIRST LAST TEXT'],
  [`${QUESTION}TEXT`, [], 'TEXT QUESTION LINES'],
  [`${QUESTION}ABOVE\n\n![IMAGE](a.png)\n\nBELOW`, [], 'ABOVE QUESTION LINES IMAGE BELOW'],
  ['- [ ] YES\n- [x] NOT\n\n![IMAGE](a.png)', [], 'YES NOT IMAGE'],
])('asks before it answers: %j with the steps %j', (body, captions, order) => {
  expect(listParts(body, captions)).toBe(order)
})

it('asks with the first step of a drawing in the text', () => {
  const parts = listParts(`${QUESTION}ABOVE\n\n![a](a.drawing.svg)\n\nBELOW`, ['FIRST', 'LAST'])
  expect(parts).toBe('ABOVE QUESTION FIRST LINES LAST BELOW')
})

it('repeats a heading that asks beside its lines, if text comes between them', () => {
  expect(listParts(`${ANSWER}TEXT`, [], 'WHY?')).toBe('WHY TEXT WHY LINES')
  expect(listParts(ANSWER, [], 'WHY?')).toBe('WHY LINES')
})
