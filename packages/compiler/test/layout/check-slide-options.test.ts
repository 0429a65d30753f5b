import type { DeckEntry } from '../../src/model/deck-config.ts'
import { expect, it } from 'vitest'
import { compile } from '../../src/compile.ts'
import { checkSlideOptions } from '../../src/layout/check-slide-options.ts'

const createPlan = (why: object): DeckEntry => ({ article: 'a.md', language: 'en', output: 'b.md', slides: { why } })

it.each([
  [{ layout: 'bulets' }, 'error', "slides.why.layout can't be 'bulets'. Did you mean 'bullets'?"],
  [{ steps: ['a'] }, 'error', "slides.why.steps must be node IDs for each click, such as [['a'], ['b']]"],
  [{ minuts: 3 }, 'warning', 'slides.why.minuts is not a slide option. Did you mean "minutes"?'],
  [{ minutes: 'three' }, 'warning', 'slides.why.minutes must be a number, such as 1.5'],
  [{ ask: 'Who?' }, 'warning', "slides.why.ask must be a text for each language, such as { en: '…' }"],
  [{ constructor: 'me' }, 'notice', 'slides.why.constructor is not a slide option. Remove it'],
])('reports %j, and compiles as if it were missing', (options, severity, message) => {
  expect(checkSlideOptions(createPlan(options)).problems).toMatchObject([{ severity, message }])
  const compileWith = (why: object) =>
    compile('# Tea\n\n## Why\n\n- Warm\n- Cheap', { file: 'a.md', deckConfig: createPlan(why) })
  const deck = compileWith({ ...options, incremental: true })
  expect(deck.text).toBe(compileWith({ incremental: true }).text)
  expect(severity === 'notice' ? deck.notices : deck.warnings).toEqual([
    { file: 'deck.config.ts', code: 'invalid-config', message },
  ])
})
