import { expect, it } from 'vitest'
import { mergeLineSteps } from '../../src/slide/merge-line-steps.ts'

it.each([
  ['1|3', '1,3'],
  ['all|2|1-4', '2'],
  ['*', '*'],
])('prints the steps %s as %s', (steps, expected) => {
  const code = document.createElement('pre')
  code.innerHTML = `<code>${'<span class="line"></span>'.repeat(4)}</code>`

  expect(mergeLineSteps(steps.split('|'), code, 1)).toBe(expected)
})
