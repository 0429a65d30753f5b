import { expect, it } from 'vitest'
import { removeUnusedRules } from '../../src/reading-view/remove-unused-rules.ts'

it.each([
  ['.drawing>svg', false],
  ['pre .line.removed', false],
  ['pre .line.added', true],
  ['.drawing,p', true],
  ['p:not(.drawing)', true],
  [':is(.drawing,p)', true],
  ['.pager', true],
])('keeps %s only if it could match', (selector, isKept) => {
  const css = `${selector}{margin:0}`
  expect(removeUnusedRules(css, '<p class="line added">A drawing</p>')).toBe(isKept ? css : '')
})
