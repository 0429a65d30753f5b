import { expect, it, vi } from 'vitest'
import { retryOverLimit } from '../../bench/run-benchmark.ts'

const warm = { name: 'prose, warm', row: 'prose' }
const cold = { name: 'prose, cold', row: 'prose' }
const math = { name: 'math, warm', row: 'math' }

it.each([
  { title: 'passes at once within the limits', attempts: [[]], passes: true },
  { title: 'passes on the third attempt', attempts: [[warm], [warm], []], passes: true },
  { title: 'fails if a figure is over three times', attempts: [[warm, cold], [warm], [warm]], passes: false },
  { title: 'ignores a figure that has already passed', attempts: [[warm], [cold]], passes: true },
  { title: 'fails at once on a crash', attempts: [undefined], passes: false },
  { title: 'fails if a later attempt crashes', attempts: [[warm], undefined], passes: false },
])('$title', async ({ attempts, passes }) => {
  let count = 0

  expect(await retryOverLimit([], async () => attempts[count++])).toBe(passes)
  expect(count).toBe(attempts.length)
})

it('repeats only the rows that are over a limit', async () => {
  const attempt = vi.fn().mockResolvedValueOnce([warm, cold, math]).mockResolvedValue([math])
  await retryOverLimit(['prose', 'math', 'talk'], attempt)

  expect(attempt.mock.calls.flat()).toEqual([['prose', 'math', 'talk'], ['prose', 'math'], ['math']])
})
