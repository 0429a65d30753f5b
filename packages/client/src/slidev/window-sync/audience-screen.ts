import type { Language } from '../../locales/translate.ts'
import type { DeckMessage } from '../../shared/deck-message.ts'
import type { ScreenState } from '../../shared/talk-position.ts'
import { useNav } from '@slidev/client'
import { watch } from 'vue'
import { getMessages } from '../../locales/messages.ts'
import { getShortcutKey } from '../../shared/shortcut-keys.ts'
import { SLIDEV_SELECTORS } from '../../shared/slidev-internals.ts'
import { readAfterReload, saveForReload } from './reload-storage.ts'
import { canFollow, canLead } from './sync-settings.ts'
import { createTransport } from './transport.ts'

const SCREEN_STATE_KEY = 'podium:look'

export interface AudienceScreen {
  toggleBlack: () => void
  /** Shows the whole slide again. Call at each step that a person takes. */
  reset: () => void
}

/**
 * Handles the audience screen's shortcuts. `b` or `.` (sent by presentation remotes) blacks it out, and `z` zooms in on
 * the pointer. The same key or any step undoes either. `a` replays a scene's last step slowly. While the screen is
 * black, the presenter view keeps the slide and shows a banner.
 */
export function createAudienceScreen(message: (message: DeckMessage) => void, language: Language): AudienceScreen {
  const { isPlaying, isPrintMode, router } = useNav()
  const { classList, style } = document.documentElement
  // The server or another window may have newer state, but neither is guaranteed to be reachable.
  let state = readAfterReload<ScreenState>(SCREEN_STATE_KEY) ?? {}
  let isShared = false
  const { send, listen } = createTransport<ScreenState>('look', () => (isShared ? [state] : []))
  saveForReload(SCREEN_STATE_KEY, state)
  /** Pointer position in percent of the slide's size. */
  let pointer = { x: 50, y: 50 }

  function render() {
    classList.toggle('black-screen', state.isBlack === true && isPlaying.value && !isPrintMode.value)
    classList.toggle('part-enlarged', state.part !== undefined)
    if (state.part) style.setProperty('--part', `${state.part.x}% ${state.part.y}%`)
    message({ text: state.isBlack ? getMessages('status', language)('black-screen') : '', isFailure: false })
  }
  function applyState(next: ScreenState) {
    if ((next.again ?? 0) > (state.again ?? 0)) window.dispatchEvent(new Event('podium:again'))
    state = next
    saveForReload(SCREEN_STATE_KEY, state)
    render()
  }
  /**
   * Applies a change locally first, so that the next key builds on it without a round trip. Viewers on other machines
   * change only their own screen.
   */
  function updateState(next: ScreenState) {
    applyState(next)
    isShared = __SLIDEV_FEATURE_PRESENTER__ && canLead(router.currentRoute.value)
    if (isShared) send(next)
  }
  const toggleBlack = () => updateState({ ...state, isBlack: !state.isBlack })
  listen(received => {
    if (!canFollow(router.currentRoute.value)) return
    isShared = true
    applyState(received)
  })
  watch(() => router.currentRoute.value.name, render)

  window.addEventListener(
    'pointermove',
    ({ clientX, clientY }) => {
      const box = document.querySelector(SLIDEV_SELECTORS.canvas)?.getBoundingClientRect()
      if (!box || state.part) return
      const toPercent = (at: number, from: number, size: number) =>
        Math.round(Math.min(100, Math.max(0, ((at - from) / size) * 100)))
      pointer = { x: toPercent(clientX, box.left, box.width), y: toPercent(clientY, box.top, box.height) }
    },
    { passive: true },
  )
  window.addEventListener('keydown', event => {
    if (event.repeat || (event.target as Element).closest?.('input, textarea, select, [contenteditable]')) return

    const key = getShortcutKey(event)
    if (key === 'b' || key === '.') toggleBlack()
    else if (key === 'z') updateState({ ...state, part: state.part ? undefined : pointer })
    else if (key === 'a') updateState({ ...state, again: (state.again ?? 0) + 1 })
  })
  window.addEventListener('pointerdown', () => classList.contains('black-screen') && updateState({}))
  if (router.currentRoute.value.name) render()
  return {
    toggleBlack,
    reset() {
      if (Object.keys(state).length > 0) updateState({})
    },
  }
}
