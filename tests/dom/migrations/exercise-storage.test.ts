/** The `localStorage` of a student's browser. `tests/dom/exercise-progress.test.ts` opens that of other releases. */
import type { Simulation } from '#cluster/simulation'
import { beforeEach, expect, it } from 'vitest'
import { readProgress } from '#client/site'
import { list } from '#cluster/simulation'
import { readBuiltInExercises } from '../../../packages/kubernetes/src/vite/exercises.ts'
import { syncRun } from '../../../packages/live/src/cluster-run.ts'
import { setUpExercise } from '../../../packages/live/src/exercises/headless.ts'
import { loadWork } from '../../../packages/live/src/exercises/ui/saved-work.ts'
import theBoard from '../../../talk/scenes/the-board.ts'
import storageOf14 from '../../fixtures/released/0.14.0/local-storage.json' with { type: 'json' }
import storageOf15 from '../../fixtures/released/0.15.0/local-storage.json' with { type: 'json' }
import originStorage from '../../fixtures/released/9b7368f/local-storage.json' with { type: 'json' }

function restoreStorage(stored: Record<string, string>): void {
  for (const [key, value] of Object.entries(stored)) localStorage.setItem(key, value)
}

function createTalkCluster(): Simulation {
  let initialCluster: Simulation | undefined
  theBoard.script(
    null,
    (_caption, _params, { cluster }) => void (initialCluster = cluster),
    () => {},
  )
  return initialCluster!
}

beforeEach(() => {
  localStorage.clear()
  history.replaceState(null, '', '/course/')
})

it('opens the progress that 0.14.0 saved', () => {
  restoreStorage(storageOf14)

  expect(readProgress()).toEqual({
    name: 'Zoé',
    last: { lesson: '', section: 'who-gets-up', view: 'read' },
    seen: { '': ['who-gets-up'] },
    exercises: { hello: { commands: 1, hints: 1, solved: '2027-01-08' }, typo: { commands: 2, hints: 1 } },
  })
})

it('opens the progress that 0.15.0 saved', () => {
  restoreStorage(storageOf15)

  expect(readProgress()).toEqual({
    name: 'Zoé',
    last: { lesson: '', section: 'start-a-pod', view: 'read' },
    seen: { '': ['start-a-pod', 'find-the-typo'] },
    exercises: { hello: { commands: 1, hints: 1, solved: '2027-01-10' }, typo: { commands: 2, hints: 1 } },
  })
})

it.each([
  ['0.14.0', storageOf14],
  ['0.15.0', storageOf15],
])("resumes an unfinished exercise of %s, with its hint and the student's changes", async (_, stored) => {
  restoreStorage(stored)
  const exercise = readBuiltInExercises('en').find(({ id }) => id === 'typo')!
  const work = loadWork(exercise)
  expect(work?.hint).toBe(1)

  const run = await setUpExercise(exercise, createTalkCluster())
  syncRun(run, work!.moment)

  const notes = list(run.cluster, 'configmaps').find(({ metadata }) => metadata.name === 'notes')
  expect(notes).toMatchObject({ data: { suspect: 'image' } })
})

it('imports the solved exercises that 9b7368f saved for the whole origin', () => {
  restoreStorage(originStorage)

  expect(readProgress().exercises).toEqual({ hello: { solved: true, commands: 0, hints: 0 } })
})
