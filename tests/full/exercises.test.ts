/** Solves every exercise in the built site by typing its solution, alternately on a laptop and on a phone. */
import { describe, it } from 'vitest'
import { readBuiltInExercises } from '../../packages/kubernetes/src/vite/exercises.ts'
import { openExercise, phone, runCommands, speedUp, waitForSolved } from '../e2e/exercise-page.ts'
import { useBuiltSite } from '../e2e/fixtures.ts'

const site = useBuiltSite()

describe.each([
  ['a laptop', 0, { viewport: { width: 1280, height: 800 } }],
  ['a phone', 1, phone],
] as const)('on %s', (_, parity, device) => {
  it('every other exercise accepts its solution', () =>
    site.open('play/en.html#tasks', device, async page => {
      for (const task of readBuiltInExercises('en').filter((_, index) => index % 2 === parity)) {
        await openExercise(page, task)
        await speedUp(page)
        await runCommands(page, task.solution)
        await waitForSolved(page, task)
      }
    }))
})
