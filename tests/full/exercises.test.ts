/** Solves every exercise in the built site by typing its solution, on a laptop and on a phone. */
import { describe, it } from 'vitest'
import { readBuiltInExercises } from '../../packages/kubernetes/src/vite/exercises.ts'
import { useBuiltSite } from '../e2e/built-site.ts'
import { openExercise, phone, runCommands, speedUp, waitForSolved } from '../e2e/exercise-page.ts'

const site = useBuiltSite()

describe.each([
  ['a laptop', { viewport: { width: 1280, height: 800 } }],
  ['a phone', phone],
] as const)('on %s', (_, device) => {
  it('every exercise accepts its solution', () =>
    site.open('play/en.html#tasks', device, async page => {
      for (const task of readBuiltInExercises('en')) {
        await openExercise(page, task)
        await speedUp(page)
        await runCommands(page, task.solution)
        await waitForSolved(page, task)
      }
    }))
})
