import { expect, it } from 'vitest'
import { fitTerminal } from '../../talk/components/lab/fit-terminal.ts'

const repeatLine = (count: number, line = 'ok') => Array.from<string>({ length: count }).fill(line)

it('uses the largest type for a short session', () => {
  expect(fitTerminal([repeatLine(4)], 262).fontSize).toBe(24)
})

it('fits the tallest screen into the height', () => {
  const { fontSize, lineHeight } = fitTerminal([repeatLine(2), repeatLine(11)], 262)
  expect(11 * lineHeight).toBeLessThanOrEqual(262)
  expect(fontSize).toBe(20)
})

it('wraps prose but not table rows', () => {
  expect(fitTerminal([['x'.repeat(72)]], 262).fontSize).toBe(24)
  expect(fitTerminal([['NAME  '.repeat(12)]], 262).fontSize).toBe(20)
})

it('never goes below 18 px', () => {
  expect(fitTerminal([repeatLine(40)], 262).fontSize).toBe(18)
})
