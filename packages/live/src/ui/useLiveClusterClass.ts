import { onMounted, onUnmounted } from 'vue'

let mountedCount = 0

function updateCount(change: 1 | -1): void {
  mountedCount += change
  document.documentElement.classList.toggle('with-live-cluster', mountedCount > 0)
}

/**
 * Sets a class on the root element while a cluster is mounted. A `:has()` selector would be re-evaluated on every
 * change.
 */
export function useLiveClusterClass(): void {
  onMounted(() => updateCount(1))
  onUnmounted(() => updateCount(-1))
}
