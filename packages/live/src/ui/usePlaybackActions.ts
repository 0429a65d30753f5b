import type { ClusterClient } from './cluster-client.ts'
import { ref } from 'vue'
import { getClusterPageUrl } from './cluster-page-url.ts'

/** The actions of the playback bar that need more than one request. `shared` has the share dialog's props. */
export function usePlaybackActions({ ask }: Pick<ClusterClient, 'ask'>) {
  let seekTarget: number | undefined
  /** Seeks to a time. During a drag, positions are skipped while a seek is still running. */
  async function seek(time: number) {
    const isSeeking = seekTarget !== undefined
    seekTarget = time
    if (isSeeking) return
    for (let next: number | undefined; next !== seekTarget;) {
      next = seekTarget!
      await ask('go', next)
    }
    seekTarget = undefined
  }

  const shared = ref<{ address?: string; brief?: string; isCopied: boolean }>()
  /** Copies a link to the cluster's current state. */
  async function share() {
    const [address, brief] = (await Promise.all([ask('link', false), ask('link', true)])).map(
      link => link && getClusterPageUrl(link),
    )
    const isCopied =
      address !== undefined &&
      ((await navigator.clipboard?.writeText(address).then(
        () => true,
        () => false,
      )) ??
        false)
    shared.value = { ...(address && { address }), ...(brief && { brief }), isCopied }
  }

  return { seek, shared, share }
}
