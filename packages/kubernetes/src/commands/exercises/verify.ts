import type { ExerciseBlock } from '#compiler'
import type { Exercise } from '#compiler/exercises'
import { deserializeSimulation } from '#cluster/checkpoint'
import { ExerciseError } from '#compiler/exercises'
import { verifyExercise } from '#live/exercises'
import { playWithCheckpoints } from '#scenes/play'
import { loadScene } from '../../scene-files/presenter-cues.ts'
import { EXERCISE_SCENE } from '../../talk-paths.ts'

/** The line of an entry, as an offset from the opening fence. */
function findEntryLine(text: string, entry: string): number {
  return Math.max(0, text.split('\n').findIndex(line => line.startsWith(`${entry}:`)) + 1)
}

/** Runs each exercise with its solution, and reports the seconds it took to be solved, or what is wrong with it. */
export async function verifyExercises(
  tasks: readonly (Exercise | ExerciseBlock)[],
  report: (result: { task?: Exercise; line: number; seconds?: number; problem?: string }) => void,
): Promise<void> {
  // The same initial state as in the browser: the talk's cluster once it has settled.
  const { clusters } = playWithCheckpoints(await loadScene(EXERCISE_SCENE))
  const initialState = deserializeSimulation(clusters.at(-1)!)
  for (const exercise of tasks) {
    const fence: Partial<ExerciseBlock> & { line: number } = 'node' in exercise ? exercise : { task: exercise, line: 0 }
    const { task, line, problem } = fence
    if (!task) {
      report({ line, problem })
      continue
    }
    try {
      report({ task, line, seconds: await verifyExercise(task, initialState) })
    } catch (error) {
      if (!(error instanceof ExerciseError)) throw error
      report({
        task,
        line: line + (fence.node && error.entry ? findEntryLine(fence.node.value, error.entry) : 0),
        problem: `exercise: ${error.message}`,
      })
    }
  }
}
