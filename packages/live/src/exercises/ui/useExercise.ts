import type { Ref } from 'vue'
import type { PlaybackState, RenderOptions } from '../../ui/protocol.ts'
import type { PageExercise } from './page-exercise.ts'
import { computed, onMounted, onUnmounted, ref, watch } from 'vue'
import { takeExercise } from '../../ui/prepared-cluster.ts'
import { recordHint, recordSolved } from './exercise-progress.ts'
import { loadWork, saveWork } from './saved-work.ts'

/** A replay starts this long before the action, so that its effects can be seen. */
const REPLAY_LEAD_MS = 100

/** The cluster component, which can insert text into its terminal. */
type TerminalRef = Readonly<Ref<{ put: (text: string) => unknown } | null>>

/**
 * Runs an exercise: its cluster, the current hint and the solved state.
 * @param exercise the exercise
 * @param options the render options
 * @param live the cluster component
 * @param onNext called when the learner types `next` after solving it
 * @param joins the state of another window that has already started it
 */
export function useExercise(
  exercise: PageExercise,
  options: RenderOptions,
  live: TerminalRef,
  onNext: () => void,
  joins?: PlaybackState,
) {
  const { cluster, begun } = takeExercise(exercise, options, joins !== undefined)
  const { view, ask } = cluster
  const problem = ref<string>()
  void begun.then(message => (problem.value = message || undefined))

  /** The clock starts with the first key press or touch, so that the learner can read first. */
  let isStarted = joins !== undefined && !(joins.resumes && joins.pace === 0 && !joins.moment.history.actions.length)
  function start(event: Event) {
    const target = event.target as Element
    if (isStarted || (event as KeyboardEvent).key === 'Escape' || target.closest?.('.task-place')) return
    isStarted = true
    // The speed controls set the pace themselves.
    if (!target.closest?.('.pace')) void ask('start', {})
  }
  onMounted(() => ['keydown', 'pointerdown'].forEach(event => addEventListener(event, start, { capture: true })))
  onUnmounted(() => ['keydown', 'pointerdown'].forEach(event => removeEventListener(event, start, { capture: true })))

  const status = computed(() => view.value?.exercise)
  /** Stays true once solved, whatever happens to the cluster afterwards. */
  const isSolved = ref(false)
  watch(view, now => {
    if (!now?.exercise?.isSolved || isSolved.value) return
    isSolved.value = true
    recordSolved(exercise.id)
  })

  const hint = ref(0)
  const nextHint = () => (hint.value = (hint.value % exercise.hints.length) + 1)
  watch(hint, nth => recordHint(exercise.id, nth))

  const put = (text: string) => void live.value?.put(text)

  /** Replays from just before the last action. */
  async function watchAgain() {
    const last = view.value?.moment.history.actions.at(-1)
    await ask('go', Math.max(view.value!.began, (last?.at ?? 0) - REPLAY_LEAD_MS))
    await ask('pace', 1)
  }

  /** Handles `hint` and `next` as terminal commands. */
  function onEnter(event: KeyboardEvent) {
    const typed = (event.target as HTMLTextAreaElement).value?.trim()
    const action = { hint: exercise.hints.length && !isSolved.value && nextHint, next: isSolved.value && onNext }[typed]
    if (!action) return
    event.preventDefault()
    event.stopPropagation()
    put('')
    action()
  }

  /** Restores the learner's saved work, then keeps saving it. */
  function persistWork() {
    const saved = loadWork(exercise)
    hint.value = Math.min(saved?.hint ?? 0, exercise.hints.length)
    isSolved.value = saved?.isSolved === true

    let isRestored = false
    const restored = saved && cluster.restore(saved.moment, saved.inspected ?? [])
    void Promise.all([begun, restored]).then(([message]) => {
      isRestored = !message
      // The grader waits for the conditions to last, which takes a running clock.
      if (!saved || isSolved.value || !status.value?.checks.every(Boolean)) return
      isStarted = true
      void ask('start', {})
    })

    watch([view, hint, isSolved], ([now]) => {
      if (!isRestored || !isStarted || !now) return
      const inspected = now.exercise?.inspected
      saveWork(exercise, { moment: now.moment, hint: hint.value, inspected, isSolved: isSolved.value })
    })
  }

  return { cluster, begun, problem, status, persistWork, isSolved, hint, nextHint, put, watchAgain, onEnter }
}
