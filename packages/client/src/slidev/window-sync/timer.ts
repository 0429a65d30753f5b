/** Controls the presenter's timer, which starts at the first step of a talk. */
import { sharedState, useNav } from '@slidev/client'
import { toRaw, watch } from 'vue'
import { getFrontmatter } from '../../slide/frontmatter.ts'
import { patchSharedState } from './shared-state.ts'

/** The tab stores the timer, because the server loses it on restart. */
const TIMER_KEY = 'podium:clock'

const saveTimer = () => sessionStorage.setItem(TIMER_KEY, JSON.stringify(sharedState.timer))

/** The speaker has already presented the first slide, so the timer starts at that slide's planned time. */
export function startTimer(): void {
  if (sharedState.timer.status !== 'stopped') return

  const minutes = Number(getFrontmatter(useNav().slides.value[0]!).minutes) || 0
  // A site posts the state to its other windows, which fails if it contains a reactive proxy.
  const timer = toRaw(sharedState.timer)
  patchSharedState({ timer: { ...timer, status: 'running', startedAt: Date.now() - minutes * 60_000 } })
}

/** Resets the timer for a new talk. The previous one may have run all night. */
export function resetTimer(): void {
  if (sharedState.timer.status !== 'stopped')
    patchSharedState({ timer: { status: 'stopped', slides: {}, startedAt: 0, pausedAt: 0 } })
}

/** Restores the saved timer if a restarted server has none. */
export function restoreTimer(): void {
  const saved = sessionStorage.getItem(TIMER_KEY)
  if (saved !== null && sharedState.timer.status === 'stopped') patchSharedState({ timer: JSON.parse(saved) })
}

/** Saves the timer on every change. The stopped timer of a restarted server must not overwrite the saved one. */
export function persistTimer(): void {
  if (sharedState.timer.status !== 'stopped') saveTimer()
  watch(() => sharedState.timer, saveTimer, { deep: true })
}
