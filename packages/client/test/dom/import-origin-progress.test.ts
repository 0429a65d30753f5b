import { readFileSync } from 'node:fs'
import { beforeEach, expect, it } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import { getWorkKey, readProgress } from '../../src/site/progress.ts'

const STORED: Record<string, string> = JSON.parse(
  readFileSync(resolveProjectPath('tests/fixtures/released/79d6fb1c.exercise-storage.json'), 'utf8'),
)

beforeEach(() => {
  localStorage.clear()
  for (const [key, value] of Object.entries(STORED)) localStorage.setItem(key, value)
})

it.each(['/course/', '/other/'])('gives %s the origin’s unfinished work, and leaves it for other sites', site => {
  history.replaceState(null, '', site)

  for (const [key, work] of Object.entries(STORED)) {
    const id = key.replace('podium-exercise:', '')
    expect(localStorage.getItem(getWorkKey(id))).toBe(work)
    expect(localStorage.getItem(key)).toBe(work)
    expect(readProgress().exercises[id]).toEqual({ commands: 0, hints: 0 })
  }
})

it('imports the solved exercises, without a date', () => {
  localStorage.setItem('podium-tasks', '["hello", "constructor"]')

  const solved = { solved: true, commands: 0, hints: 0 }
  expect(readProgress().exercises).toMatchObject({ hello: solved, constructor: solved })
})

it.each(['["hel', '{}'])('imports the work even if the list of solved exercises is %s', damaged => {
  localStorage.setItem('podium-tasks', damaged)

  expect(Object.keys(readProgress().exercises)).toHaveLength(Object.keys(STORED).length)
})
