import type { Shell } from './protocol.ts'
import { onUnmounted, watch } from 'vue'

/** ms between two times that the other windows are told. */
const beat = 40

/**
 * Keeps a command line the same in all windows.
 * @param now what stands in it
 * @param other what stands in another window's
 * @param show takes that over
 * @param tell what changed here; what was heard isn't told again
 */
export function useToldShell(
  now: () => Shell,
  other: () => Shell | undefined,
  show: (shell: Shell) => void,
  tell: (shell: Shell) => void,
): void {
  let telling: ReturnType<typeof setTimeout> | undefined
  let heard: Shell | undefined
  watch(other, (shell) => {
    if (shell)
      show(heard = shell)
  }, { immediate: true })
  watch(now, () => {
    telling ??= setTimeout(() => {
      telling = undefined
      const shell = now()
      if (JSON.stringify(shell) !== JSON.stringify(heard))
        tell(heard = shell)
    }, beat)
  })
  onUnmounted(() => clearTimeout(telling))
}
