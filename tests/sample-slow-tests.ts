/** Of the tests with the tag `slow`, `npm test` runs only a sample of each `.each`. */
import type { RunnerTask } from 'vitest'
import { beforeEach } from 'vitest'
import { SAMPLE_STEP } from '../packages/compiler/test/sweep.ts'
import { hasSlowTag } from '../scripts/slow-tests.ts'

/** The task's index in its own `.each`, and in those of the suites around it. */
function listCaseIndexes(task: RunnerTask): number[] {
  const outer = task.suite ? listCaseIndexes(task.suite) : []
  if (!task.each) return outer

  const { tasks } = task.suite ?? task.file
  const cases = tasks.filter(({ location }) => location?.line === task.location?.line)
  return [...outer, cases.indexOf(task)]
}

beforeEach(({ task, skip }) => {
  // Skip nothing in a file that `npm run test:integration` wouldn't find.
  if (!task.tags?.includes('slow') || !hasSlowTag(task.file.filepath)) return

  const indexes = listCaseIndexes(task)
  const isSampled = indexes.length > 0 && indexes.every(index => index % SAMPLE_STEP === 0)
  skip(!isSampled, 'slow')
})
