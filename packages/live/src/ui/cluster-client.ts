import type { HistoryPosition } from '../action-history.ts'
import type { PageExercise } from '../exercises/ui/page-exercise.ts'
import type {
  EditorFile,
  HostRequest,
  LiveView,
  OutputLine,
  RenderOptions,
  RequestName,
  RequestPayload,
  RequestResult,
} from './protocol.ts'
import { ref, shallowRef } from 'vue'
import { connectToHost } from './host-connection.ts'
import { loadSceneStep } from './load-scene-step.ts'

type RequestArguments<N extends RequestName> = RequestPayload<N> extends undefined ? [] : [RequestPayload<N>]

/** A command that never ends keeps only its latest output. */
const MAX_OUTPUT_CHUNKS = 1_000

/** The page's RPC client for the cluster host. It runs one cluster at a time. */
export function createClusterClient() {
  const view = shallowRef<LiveView>()
  const printed = ref<OutputLine[]>([])
  /** Set while a command from this window waits for the editor. */
  const editor = shallowRef<EditorFile>()
  const pendingCalls = new Map<number, (answer: never) => void>()
  let lastCallId = 0
  let expectedBeginning: string | undefined
  let startup: Promise<unknown> = Promise.resolve()
  /** The worker or a cluster's initial state could not be loaded. Such a client is not reused. */
  const hasFailed = ref(false)

  const host = connectToHost(
    data => {
      if ('view' in data)
        view.value =
          expectedBeginning === undefined || data.view.moment.history.beginning === expectedBeginning
            ? data.view
            : view.value
      else if ('printed' in data)
        printed.value = [...printed.value.slice(-MAX_OUTPUT_CHUNKS), { text: data.printed, isError: data.isError }]
      else if ('editor' in data) editor.value = data.editor ?? undefined
      else pendingCalls.get(data.call)?.(data.answer as never)
    },
    () => (hasFailed.value ||= view.value === undefined),
  )

  /** Makes later requests wait for `start`, and records its failure unless another start has replaced it. */
  function trackStart<T>(start: Promise<T>): Promise<T> {
    startup = start
    start.catch(() => (hasFailed.value ||= startup === start))
    return start
  }

  function send<N extends RequestName>(name: N, ...[payload]: RequestArguments<N>): Promise<RequestResult<N>> {
    const call = (lastCallId += 1)
    return new Promise(resolve => {
      pendingCalls.set(call, resolve)
      host.send({ call, name, payload } as HostRequest)
    })
  }

  async function ask<N extends RequestName>(name: N, ...payload: RequestArguments<N>): Promise<RequestResult<N>> {
    // The user may type before the cluster has started.
    if (name !== 'begin' && name !== 'practise' && name !== 'open') await startup
    return await send(name, ...payload)
  }

  /** Replays saved work once the cluster has started. Later requests wait, because the replay would undo them. */
  function restore(moment: HistoryPosition, inspected: readonly string[]) {
    const start = startup.then(async problem => {
      if (problem) return
      await send('start', { shown: { moment, pace: 0, resumes: true } })
      if (inspected.length > 0) await send('inspect', inspected)
    })
    return trackStart(start)
  }

  /** Replaces the current cluster with that of a scene step. Rejects if the step has none. */
  function begin(name: string, options: RenderOptions, joins = false) {
    expectedBeginning = name
    view.value = undefined
    const start = loadSceneStep(name).then(async beginning => {
      if (expectedBeginning === name) await ask('begin', { beginning, ...options, joins })
    })
    return trackStart(start)
  }

  /** Opens a link's cluster. On failure, loads the fallback step and returns the link's error. */
  function open(link: string, fallbackStep: string, options: RenderOptions) {
    const start = ask('open', { link, ...options }).then(async problem => {
      if (problem) await begin(fallbackStep, options)
      return problem
    })
    return trackStart(start)
  }

  /** Sets up an exercise on a step's cluster. On failure, loads the plain step and returns the error. */
  function openExercise(task: PageExercise, step: string, options: RenderOptions, joins = false) {
    expectedBeginning = `task/${task.id}`
    view.value = undefined
    const start = loadSceneStep(step)
      .then(beginning => ask('practise', { beginning, task, ...options, joins }))
      .then(async problem => {
        if (problem) await begin(step, options)
        return problem
      })
    return trackStart(start)
  }

  /** Stops the cluster and keeps the host for the next one. */
  async function leave() {
    const last = view.value?.moment.history.beginning
    expectedBeginning = ''
    view.value = undefined
    printed.value = []
    editor.value = undefined
    if (last !== undefined) await ask('leave', last)
  }

  return { view, printed, editor, hasFailed, ask, begin, openExercise, restore, open, leave, end: () => host.end() }
}

export type ClusterClient = ReturnType<typeof createClusterClient>
