import type { ShellState } from './protocol.ts'
import { onUnmounted, watch } from 'vue'

/** Minimum interval between updates to other windows. */
const THROTTLE_MS = 40

/**
 * Keeps the terminal in sync across windows.
 * @param getLocal returns this window's state
 * @param getRemote returns another window's state
 * @param applyRemote applies it here
 * @param publish sends local changes; received state isn't echoed
 */
export function useShellSync(
  getLocal: () => ShellState,
  getRemote: () => ShellState | undefined,
  applyRemote: (shell: ShellState) => void,
  publish: (shell: ShellState) => void,
): void {
  let timer: ReturnType<typeof setTimeout> | undefined
  let lastSynced: ShellState | undefined
  watch(
    getRemote,
    shell => {
      if (!shell) return
      applyRemote(shell)
      // Not `shell`, which can lack optional fields. Its echo would overwrite what the other window has typed since.
      lastSynced = getLocal()
    },
    { immediate: true },
  )
  watch(getLocal, () => {
    timer ??= setTimeout(() => {
      timer = undefined
      const shell = getLocal()
      if (JSON.stringify(shell) !== JSON.stringify(lastSynced)) publish((lastSynced = shell))
    }, THROTTLE_MS)
  })
  onUnmounted(() => clearTimeout(timer))
}
