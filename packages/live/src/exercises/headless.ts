/** Runs exercises without a UI. */
import type { KubectlWorkspace } from '#cluster/kubectl'
import type { Simulation } from '#cluster/simulation'
import type { Exercise } from '#compiler/exercises'
import type { ClusterRun } from '../cluster-run.ts'
import { checkpoint } from '#cluster/checkpoint'
import { ExerciseError } from '#compiler/exercises'
import { advanceRun, createRun } from '../cluster-run.ts'
import { runHeadless } from '../headless-terminal.ts'
import { createViewState, getAllShortNames } from '../view-state.ts'
import { getUnmetConditions, isSolved } from './conditions.ts'
import { isStable } from './grader.ts'
import { summarizeObjects } from './object-summaries.ts'

/** In simulated time. */
const COMMAND_GAP_MS = 3_000
/** Simulated time within which the solution must take effect. */
const MAX_SOLUTION_SECONDS = 600

export type ExerciseSetup = Pick<Exercise, 'id' | 'begin' | 'seconds'>

const advanceBy = (run: ClusterRun, ms: number) => advanceRun(run, run.cluster.now + ms)

/** Runs a command line, then lets a few seconds pass. `edit` replaces the page's editor. */
export async function runCommand(
  run: ClusterRun,
  input: string,
  edit?: KubectlWorkspace['edit'],
): Promise<{ printed: string; isError: boolean }> {
  const getShortNames = () => getAllShortNames(createViewState(run.cluster))
  const { printed, isError } = await runHeadless(run, input, { edit, getShortNames })

  advanceBy(run, COMMAND_GAP_MS)
  return { printed, isError }
}

/**
 * Builds the exercise's initial cluster by running its `begin` commands on a copy of `from`.
 * @throws if a command fails or the link in `begin` can't be opened
 */
export async function setUpExercise(
  { id, begin: setup, seconds }: ExerciseSetup,
  from: Simulation,
): Promise<ClusterRun> {
  const name = `task/${id}`
  if (typeof setup === 'string') {
    const { openLink } = await import('../open-link.ts')
    const opened = await openLink(setup.replace(/^.*#/, ''))
    if (typeof opened === 'string') {
      throw new ExerciseError(
        opened === 'later'
          ? 'begin: this link needs a newer version of Podium'
          : 'begin: this link is incomplete. Copy it again',
        'begin',
      )
    }
    return createRun(name, opened.run.cluster)
  }
  const run = createRun(name, checkpoint(from))
  for (const line of setup) {
    // Existing exercises rely on `wait` having no default timeout during setup.
    const isUntimedWait = /^(?:k |kubectl )?wait [^|;&\n]*$/.test(line) && !line.includes('--timeout')
    const { printed, isError } = await runCommand(run, isUntimedWait ? `${line} --timeout=1h` : line)
    if (isError) throw new ExerciseError(`begin: "${line.split('\n')[0]}" fails: ${printed.split('\n')[0]}`, 'begin')
  }
  advanceBy(run, seconds * 1_000)
  // Start a new history, so that the setup isn't on the learner's timeline.
  return createRun(name, run.cluster)
}

/**
 * Runs an exercise's solution and returns the simulated seconds until it is solved.
 * @throws if the exercise is invalid or the solution doesn't solve it
 */
export async function verifyExercise(
  exercise: Exercise,
  from: Simulation,
  onOutput: (line: string, printed: string) => void = () => {},
): Promise<number> {
  const run = await setUpExercise(exercise, from)
  const began = run.cluster.now
  // Throws if `show` is invalid.
  summarizeObjects(run.cluster, exercise.show)
  const isDone = () => isSolved(run.cluster, exercise.solved) && isStable(run.cluster, exercise)
  if (isDone())
    throw new ExerciseError('already solved at the start. Add a condition to solved that is not met yet', 'solved')
  if (!exercise.solution.length) throw new ExerciseError('missing solution. Add the commands that solve the exercise')
  let failure = ''
  for (const line of exercise.solution) {
    const { printed, isError } = await runCommand(run, line)
    onOutput(line, printed)
    failure ||= isError ? `; "${line.split('\n')[0]}" fails: ${printed.split('\n')[0]}` : ''
  }
  const getElapsedSeconds = () => Math.round((run.cluster.now - began) / 1_000)
  while (!isDone() && getElapsedSeconds() < MAX_SOLUTION_SECONDS) advanceBy(run, 1_000)
  const unmet = getUnmetConditions(run.cluster, exercise.solved)
  if (unmet.length) {
    throw new ExerciseError(
      `the solution doesn't solve the exercise: ` +
        `${unmet.map(line => `"${line}"`).join(' and ')} ${unmet.length > 1 ? "aren't" : "isn't"} met${failure}`,
      'solution',
    )
  }
  if (!isDone()) {
    throw new ExerciseError(
      `the solution's result doesn't last ${exercise.stableSeconds} s with the control plane running`,
      'solution',
    )
  }
  return getElapsedSeconds()
}
