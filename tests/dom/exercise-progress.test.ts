import type { Unit } from '../../packages/client/src/site/table-of-contents.ts'
import { readFileSync } from 'node:fs'
import { beforeEach, expect, it } from 'vitest'
import { parse } from 'yaml'
import { localizeExercises } from '#compiler/exercises'
import { readProgress } from '../../packages/client/src/site/progress.ts'
import { recordCommand, recordHint, recordSolved } from '../../packages/live/src/exercises/ui/exercise-progress.ts'
import { groupExercises } from '../../packages/live/src/exercises/ui/group-exercises.ts'
import { clearWork, loadWork, saveWork } from '../../packages/live/src/exercises/ui/saved-work.ts'
import siteStorage from '../fixtures/released/8beba6ae/local-storage.json' with { type: 'json' }
import releasedStorage from '../fixtures/released/79d6fb1c.exercise-storage.json' with { type: 'json' }

const exercises = localizeExercises(parse(readFileSync('talk/tasks.yaml', 'utf8')), 'en')
const hello = exercises[0]!
const visitSite = (path: string) => history.replaceState(null, '', path)

beforeEach(() => {
  localStorage.clear()
  visitSite('/course/')
})

it('opens the unfinished work that 79d6fb1c saved, for every built-in exercise', () => {
  const stored: Record<string, string> = releasedStorage
  for (const [key, value] of Object.entries(stored)) localStorage.setItem(key, value)
  for (const exercise of exercises) {
    const { moment, hint } = JSON.parse(stored[`podium-exercise:${exercise.id}`]!)
    expect(loadWork(exercise), exercise.id).toEqual({ moment, hint, inspected: [] })
  }
  clearWork(hello.id)
  expect(loadWork(hello)).toBeUndefined()
})

it('opens the progress and the unfinished work that 8beba6ae saved for a site', () => {
  for (const [key, value] of Object.entries(siteStorage)) localStorage.setItem(key, value)
  expect(readProgress()).toEqual({
    name: 'Zoé',
    last: { lesson: 'replicas', section: 'scale', view: 'read' },
    seen: { replicas: ['why', 'scale'] },
    exercises: { 'five-pods': { commands: 1, hints: 1, solved: '2026-12-27' }, 'hello': { commands: 1, hints: 0 } },
  })
  const { moment } = JSON.parse(siteStorage['podium:/course/ exercise:hello'])
  expect(loadWork(hello)).toEqual({ moment, hint: 1, inspected: ['node-3'] })
  visitSite('/other/')
  expect(readProgress()).toEqual({ seen: {}, exercises: {} })
})

it('keeps the work of two sites on one origin apart', () => {
  const work = { moment: { history: { beginning: 'task/hello', actions: [] }, now: 5 }, hint: 1, inspected: ['node-2'] }
  saveWork(hello, work)
  visitSite('/other/')
  expect(loadWork(hello)).toBeUndefined()
  visitSite('/course/')
  expect(loadWork(hello)).toEqual(work)
})

it('counts commands and different hints up to the first solution', () => {
  for (const nth of [1, 2, 1]) recordHint('hello', nth)
  recordCommand('hello')
  recordSolved('hello')
  recordCommand('hello')
  expect(readProgress().exercises.hello).toEqual({ solved: expect.stringMatching(/^\d{4}-/), commands: 1, hints: 2 })
})

it('groups exercises by the units that offer them, then by their own headings', () => {
  const section = { id: 'lesson', title: 'Lesson' }
  const createUnit = (number: number, ids: string[]): Unit => ({
    number,
    title: 'Unit',
    summary: '',
    minutes: 1,
    pdfPage: 1,
    lesson: '',
    folder: '',
    sections: [section],
    exercises: ids.map(id => ({ id, title: id, section: section.id })),
  })
  const unlisted = exercises.slice(3).map(exercise => ({ ...exercise, isUnlisted: true as const }))
  const units = [createUnit(1, ['scale', 'hello']), createUnit(2, ['hello', 'removed']), createUnit(3, ['typo'])]
  const groups = groupExercises([...exercises.slice(0, 3), ...unlisted], units)
  expect(groups.map(({ title, exercises }) => [title, ...exercises.map(({ id }) => id)])).toEqual([
    ['1. Unit', 'scale', 'hello'],
    ['3. Unit', 'typo'],
    ['First steps', 'comes-back'],
  ])
  expect(groups[0]!.exercises[0]!.section).toBe(section)
})
