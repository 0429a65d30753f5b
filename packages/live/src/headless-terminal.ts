/** Runs a command line without a UI: time passes at full speed, and commands behave as in the page's terminal. */
import type { ApiRequest, ApiResponse, WatchEvent } from '#cluster/apiserver'
import type { KubectlApi, KubectlWorkspace } from '#cluster/kubectl'
import type { ClusterRun } from './cluster-run.ts'
import type { ShortNames } from './short-names.ts'
import { getApiServer } from '#cluster/apiserver'
import { connect } from '#cluster/simulation'
import { advanceRun, performAction, sendRunRequest } from './cluster-run.ts'
import { getSwitches, resolveSwitchId, SWITCH_VERBS } from './switches.ts'
import { createTerminal } from './terminal.ts'

export interface HeadlessOptions {
  getShortNames: () => ShortNames
  /** Replaces the page's editor. */
  edit?: KubectlWorkspace['edit']
  /** For the terminal's files and variables, in characters. */
  maxStateLength?: number
}

export interface ApiExchange {
  request: ApiRequest
  response: ApiResponse
}

export interface HeadlessResult {
  printed: string
  isError: boolean
  /** It was still waiting when its time ran out, where a user would press Ctrl+C. */
  isInterrupted: boolean
  /** Without watches. */
  exchanges: ApiExchange[]
}

/** In simulated time, from the command's start or its last write. */
const COMMAND_TIMEOUT_MS = 120_000
const WATCH_INTERVAL_MS = 250

function createHeadlessApi(run: ClusterRun, stop: AbortController, exchanges: ApiExchange[]): KubectlApi {
  const start = run.cluster.now

  function wait(ms: number): void {
    advanceRun(run, run.cluster.now + ms)

    const lastAction = run.history.actions[run.done - 1]?.at ?? start
    if (run.cluster.now >= Math.max(start, lastAction) + COMMAND_TIMEOUT_MS) stop.abort()
  }

  return {
    async ask(request) {
      const response = sendRunRequest(run, request, 'typed')
      if (!response)
        throw new Error('The connection to the server was refused - did you specify the right host or port?')

      exchanges.push({ request, response })
      return response
    },
    async *watch(request, signal) {
      const connection = connect(run.cluster)
      const events: WatchEvent[] = []
      let isEnded = false
      const close = connection.open(request, {
        answer: ({ watch }) => (isEnded = !watch),
        event: event => events.push(event),
        end: () => (isEnded = true),
      })
      while (!signal.aborted) {
        connection.deliver()
        yield* events.splice(0)
        if (isEnded) return
        wait(WATCH_INTERVAL_MS)
      }
      close()
    },
    now: () => getApiServer(run.cluster).epoch + run.cluster.now,
    sleep: async ms => wait(ms),
  }
}

function runSwitchCommand(run: ClusterRun, [word, name = '']: readonly string[]): { text: string; isError: boolean } {
  const verb = SWITCH_VERBS.find(each => each === word)
  if (!verb) return { text: `sh: ${word}: not found`, isError: true }

  const id = resolveSwitchId(name)
  const ids = getSwitches(run.cluster)
    .filter(({ isNode }) => isNode || verb === 'stop' || verb === 'start')
    .map(each => each.id)
  if (!ids.includes(id)) return { text: `${verb} what? ${ids.join(', ')}`, isError: true }

  performAction(run, { name: `${verb} ${id}`, does: { verb, id } })
  return { text: '', isError: false }
}

export async function runHeadless(run: ClusterRun, line: string, options: HeadlessOptions): Promise<HeadlessResult> {
  const printed: string[] = []
  const exchanges: ApiExchange[] = []
  const stop = new AbortController()
  const api = createHeadlessApi(run, stop, exchanges)

  const code = await createTerminal()(line, {
    ...options,
    run,
    signal: stop.signal,
    // A copy per command, because kubectl caches discovery by API object.
    createApi: () => ({ ...api }),
    runBuiltin: argv => runSwitchCommand(run, argv),
    record: action => performAction(run, action),
    print: text => printed.push(text),
  })

  const isInterrupted = stop.signal.aborted
  return { printed: printed.join('\n'), isError: code !== 0 && !isInterrupted, isInterrupted, exchanges }
}
