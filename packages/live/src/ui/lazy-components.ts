import { defineAsyncComponent } from 'vue'
import { isRealCluster } from './host-connection.ts'

/** Loads the component for interactive mode: simulated or real, in landscape or portrait. */
export function loadLiveCluster(isTall: boolean) {
  return isRealCluster
    ? isTall
      ? import('./real-cluster/PortraitRealCluster.vue')
      : import('./real-cluster/RealCluster.vue')
    : isTall
      ? import('./PortraitCluster.vue')
      : import('./LiveCluster.vue')
}

/** Preloads the component and its worker before interactive mode is requested. */
export async function preloadLiveCluster(): Promise<void> {
  await loadLiveCluster(false)
  if (!isRealCluster)
    (await import('./prepared-cluster.ts')).prepareCluster(undefined, { language: 'en', isTall: false })
}

type LiveClusterComponent = typeof import('./LiveCluster.vue').default

/** Async, so that the cluster code is only loaded if it is used. */
const defineLazyCluster = (isTall: boolean) =>
  defineAsyncComponent(async () => (await loadLiveCluster(isTall)).default as LiveClusterComponent)
export const LiveCluster = defineLazyCluster(false)
export const PortraitCluster = defineLazyCluster(true)
