/** Runs exercises without a UI: time passes at full speed, and commands behave as in the page's terminal. */
import type { WatchEvent } from '#cluster/apiserver'
import type { KubectlApi, KubectlWorkspace } from '#cluster/kubectl'
import type { Simulation } from '#cluster/simulation'
import type { Exercise } from '#compiler/exercises'
import type { ClusterRun } from '../cluster-run.ts'
import type { ShortNames } from '../short-names.ts'
import { getApiServer } from '#cluster/apiserver'
import { checkpoint } from '#cluster/checkpoint'
import { connect } from '#cluster/simulation'
import { ExerciseError } from '#compiler/exercises'
import { advanceRun, createRun, performAction, sendRunRequest } from '../cluster-run.ts'
import { getSwitches, SWITCH_VERBS } from '../switches.ts'
import { createTerminal } from '../terminal.ts'
import { createViewState, getAllShortNames } from '../view-state.ts'
import { getUnmetConditions, isSolved } from './conditions.ts'
import { isStable } from './grader.ts'
import { summarizeObjects } from './object-summaries.ts'

/** In simulated time. */
export const COMMAND_GAP_MS = 3_000
const COMMAND_TIMEOUT_MS = 120_000
/** Simulated time within which the solution must take effect. */
const MAX_SOLUTION_SECONDS = 600

export type ExerciseSetup = Pick<Exercise, 'id' | 'begin' | 'seconds'>

const advanceBy = (run: ClusterRun, ms: number) => advanceRun(run, run.cluster.now + ms)

function createHeadlessApi(run: ClusterRun, stop: AbortController): KubectlApi {
  const end = run.cluster.now + COMMAND_TIMEOUT_MS
  const wait = (ms: number) => {
    advanceBy(run, ms)
    if (run.cluster.now >= end) stop.abort()
  }
  return {
    async ask(apiRequest) {
      const answer = sendRunRequest(run, apiRequest, 'typed')
      if (!answer) throw new Error('The connection to the server was refused - did you specify the right host or port?')
      return answer
    },
    async *watch(apiRequest, signal) {
      const connection = connect(run.cluster)
      const events: WatchEvent[] = []
      let isEnded = false
      const close = connection.open(apiRequest, {
        answer: ({ watch }) => (isEnded = !watch),
        event: event => events.push(event),
        end: () => (isEnded = true),
      })
      while (!signal.aborted) {
        connection.deliver()
        yield* events.splice(0)
        if (isEnded) return
        wait(250)
      }
      close()
    },
    now: () => getApiServer(run.cluster).epoch + run.cluster.now,
    sleep: async ms => wait(ms),
  }
}

function runSwitchCommand(run: ClusterRun, [word, id = '']: readonly string[]): { text: string; isError: boolean } {
  const verb = SWITCH_VERBS.find(each => each === word)
  if (!verb) return { text: `sh: ${word}: not found`, isError: true }
  const ids = getSwitches(run.cluster)
    .filter(({ isNode }) => isNode || verb === 'stop' || verb === 'start')
    .map(each => each.id)
  if (!ids.includes(id)) return { text: `${verb} what? ${ids.join(', ')}`, isError: true }
  performAction(run, { name: `${verb} ${id}`, does: { verb, id } })
  return { text: '', isError: false }
}

/**
 * Runs a command line, then lets a few seconds pass. Returns its output and whether it failed.
 * `edit` replaces the page's editor, and `shortNames` the letters of its pods.
 */
export async function runCommand(
  run: ClusterRun,
  input: string,
  edit?: KubectlWorkspace['edit'],
  shortNames?: ShortNames,
): Promise<{ printed: string; isError: boolean }> {
  const printed: string[] = []
  const stop = new AbortController()
  const api = createHeadlessApi(run, stop)
  const code = await createTerminal()(input, {
    run,
    edit,
    signal: stop.signal,
    // A copy per command, because kubectl caches discovery by API object.
    createApi: () => ({ ...api }),
    getShortNames: () => shortNames ?? getAllShortNames(createViewState(run.cluster)),
    runBuiltin: argv => runSwitchCommand(run, argv),
    record: action => performAction(run, action),
    print: text => printed.push(text),
  })
  advanceBy(run, COMMAND_GAP_MS)
  return { printed: printed.join('\n'), isError: code !== 0 && !stop.signal.aborted }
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
