import type { Pace } from '../../playback-driver.ts'
import type { LiveView, PlaybackState, RenderOptions } from '../protocol.ts'
import type { RenderedStep, StepMessage, TimelineMark } from './protocol.ts'
import { computed, onBeforeUnmount, onMounted, ref, shallowRef } from 'vue'
import { MAX_STEPS, STEPS_PATH } from './protocol.ts'

/** How long a step is shown, so that the writer and its trigger can be read. */
const STEP_DURATION_MS = { one: 900, several: 1_600 }
/** Received steps are cached so that they needn't be fetched again. */
const MAX_CACHED_STEPS = 200
const CLOCK_INTERVAL_MS = 1_000

/**
 * Plays the steps of a real cluster, live or from an earlier point. Rewinding doesn't affect the cluster.
 * @param beginning identifies the session for other windows
 * @param options the render options
 */
export function useRealClusterSteps(beginning: string, options: RenderOptions) {
  const url = `${import.meta.env.BASE_URL}${STEPS_PATH}?language=${options.language}${options.isTall ? '&tall' : ''}`
  const marks = shallowRef<readonly TimelineMark[]>([])
  const shown = shallowRef<RenderedStep>()
  const problem = ref('')
  const isEnded = ref(false)
  const pace = ref<Pace>(1)
  /** False while paused at, or replaying from, an earlier step. */
  const isLive = ref(true)
  const leads = ref(true)
  /** The server's Unix time in ms. */
  const now = ref(Date.now())
  let clockOffset = 0
  let latest: RenderedStep | undefined
  const stepCache = new Map<number, RenderedStep>()
  let requestedId = 0

  /** How far playback lags behind the cluster. */
  const behind = computed(() => {
    const [next, ...others] = marks.value.filter(({ id }) => id > (shown.value?.id ?? Infinity))
    return next && isLive.value
      ? { steps: others.length + 1, seconds: Math.max(1, Math.round((now.value - next.at) / 1000)) }
      : undefined
  })
  const view = computed<LiveView | undefined>(() => {
    if (!shown.value) return undefined
    const { drawing, size, changed, at } = shown.value
    const actions = marks.value.flatMap(({ action, at }) =>
      action ? [{ at, name: action, does: { verb: 'start', id: '' } } as const] : [],
    )
    const moment = { history: { beginning, actions }, now: isLive.value && !behind.value ? now.value : at }
    return {
      drawing,
      size,
      changed,
      switches: [],
      moment,
      began: marks.value[0]?.at ?? at,
      latest: now.value,
      done: actions.filter(action => action.at <= moment.now).length,
      pace: pace.value,
      leads: leads.value,
      isReal: true,
    }
  })

  async function show(id: number): Promise<void> {
    requestedId = id
    const step =
      stepCache.get(id) ??
      (await fetch(`${url}&step=${id}`).then(
        response => (response.ok ? (response.json() as Promise<RenderedStep>) : undefined),
        () => undefined,
      ))
    // The server has already discarded this step.
    if (!step) marks.value = marks.value.filter(mark => mark.id !== id)
    // Ignore the response if a drag has moved on.
    else if (requestedId === id) shown.value = step
  }
  function goLive(): void {
    isLive.value = true
    pace.value = 1
    if (latest) void show(latest.id)
  }
  const findMarkAt = (time: number) => marks.value.findLast(({ at }) => at <= time) ?? marks.value[0]
  function showStepAt(time: number): void {
    isLive.value = false
    const mark = findMarkAt(time)
    if (mark) void show(mark.id)
  }

  function handleMessage(message: StepMessage): void {
    isEnded.value = false
    if ('problem' in message) {
      problem.value = message.problem
    } else if ('marks' in message) {
      marks.value = message.marks
      clockOffset = message.now - Date.now()
    } else {
      latest = message.step
      stepCache.set(latest.id, latest)
      stepCache.delete(latest.id - MAX_CACHED_STEPS)
      const { id, at, action } = latest
      if (marks.value.at(-1)?.id !== id)
        marks.value = [...marks.value, { id, at, ...(action && { action }) }].slice(-MAX_STEPS)
      now.value = Math.max(Date.now() + clockOffset, at)
      if (isLive.value && !shown.value) void show(id)
    }
  }

  let source: EventSource | undefined
  /** Hidden windows disconnect, because browsers allow only six connections per server. */
  function connect(): void {
    source?.close()
    source = document.hidden ? undefined : new EventSource(url)
    source?.addEventListener('message', ({ data }) => handleMessage(JSON.parse(data)))
    source?.addEventListener('error', () => (isEnded.value = true))
  }

  let clock: ReturnType<typeof setInterval>
  let player: ReturnType<typeof setInterval>
  onMounted(() => {
    connect()
    document.addEventListener('visibilitychange', connect)
    clock = setInterval(() => (now.value = Date.now() + clockOffset), CLOCK_INTERVAL_MS)
    // Each window plays on its own, because the leading one may be hidden behind a terminal.
    let lastStepAt = 0
    player = setInterval(() => {
      if (
        !pace.value ||
        !shown.value ||
        performance.now() - lastStepAt <
          (shown.value.drawing.lines.length > 1 ? STEP_DURATION_MS.several : STEP_DURATION_MS.one) / pace.value
      ) {
        return
      }
      const next = marks.value.find(({ id }) => id > shown.value!.id)
      isLive.value ||= !next
      if (next) {
        lastStepAt = performance.now()
        void show(next.id)
      }
    }, 100)
  })
  onBeforeUnmount(() => {
    source?.close()
    document.removeEventListener('visibilitychange', connect)
    clearInterval(clock)
    clearInterval(player)
  })

  return {
    view,
    problem,
    isEnded,
    behind,
    goLive,
    said: computed(() => shown.value?.said ?? ''),
    /** Seeks to a server time and pauses there. */
    go(time: number) {
      leads.value = true
      if (time >= now.value - 1) return goLive()
      pace.value = 0
      showStepAt(time)
    },
    setPace(next: Pace) {
      leads.value = true
      pace.value = next
      if (!next && isLive.value) isLive.value = false
    },
    /** Mirrors another window. */
    follow({ moment, pace: remotePace }: PlaybackState) {
      leads.value = false
      pace.value = remotePace
      const mark = findMarkAt(moment.now)
      // While both are playing, they may be one step apart.
      if (!remotePace || !mark || Math.abs(mark.id - (shown.value?.id ?? 0)) > 1) showStepAt(moment.now)
      isLive.value = remotePace > 0
    },
  }
}
