import type { Ref } from 'vue'
import type { PlaybackState, ShellState } from './protocol.ts'
import { onMounted, onUnmounted, shallowRef, watch } from 'vue'
import {
  endSession,
  getPresentation,
  getSession,
  publishMessage,
  registerView,
  suspendSession,
  takeSuspendedSession,
} from './session-store.ts'

/** Props for the cluster view. `shown` and `shell` come from another window, or from before a remount. */
export interface SessionProps {
  beginning: string
  isRest?: boolean
  shown?: PlaybackState
  shell?: ShellState
}

/**
 * Connects a scene to its interactive session: shows it while the scene is active, and publishes local changes.
 * Deactivating or unmounting the scene only hides the session, since editing the deck does both.
 */
export function useSession(scene: string, isActive: Ref<boolean>) {
  const activeSession = shallowRef<SessionProps>()
  /** ID of the open session. It reaches the store with the cluster's first update. */
  let id = ''
  let isPublished = false
  /** The latest command line, typed here or received. */
  let shell: ShellState | undefined

  function hide() {
    activeSession.value = shell = undefined
    isPublished = false
  }

  function syncFromStore() {
    const session = getSession(scene)
    if (!session || !isActive.value) {
      if (isPublished) hide()
      return
    }
    const isJoining = !activeSession.value || session.id !== id
    const next: SessionProps = { ...activeSession.value, beginning: session.beginning, isRest: session.isRest }
    if (session.leader !== getPresentation().windowId) next.shown = session.shown
    else if (isJoining) next.shown = { ...session.shown, resumes: true }
    if (session.shell && session.shell !== shell) next.shell = shell = session.shell
    id = session.id
    isPublished = true
    activeSession.value = next
  }

  /** With `resumes`, continues the session that a click has ended at this step, if any. */
  function start(beginning: string, isRest: boolean, resumes: boolean) {
    id = Math.random().toString(36).slice(2)
    const previous = resumes ? takeSuspendedSession(scene, beginning) : undefined
    shell = previous?.shell
    activeSession.value = { beginning, isRest, ...(previous && { shown: { ...previous.shown, resumes: true }, shell }) }
  }

  function suspend() {
    suspendSession(scene)
    hide()
  }

  function leave() {
    if (activeSession.value) endSession(scene)
    hide()
  }

  function show(shown: PlaybackState) {
    if (!activeSession.value) return
    const { windowId: leader, canSend } = getPresentation()
    const { beginning, isRest = false } = activeSession.value
    const current = getSession(scene)
    const takesLead = current !== undefined && current.leader !== leader && canSend()
    const term = (current?.term ?? 0) + Number(takesLead)
    isPublished = true
    publishMessage({ type: 'update', session: { id, scene, beginning, isRest, leader, term, shown, shell } })
  }

  function showShell(value: ShellState) {
    shell = value
    publishMessage({ type: 'shell', scene, id, shell })
  }

  watch(isActive, active => (active ? syncFromStore() : hide()))
  onMounted(syncFromStore)
  onUnmounted(registerView({ scene, isOpen: () => activeSession.value !== undefined, onChange: syncFromStore }))
  return { activeSession, start, leave, suspend, show, showShell }
}
