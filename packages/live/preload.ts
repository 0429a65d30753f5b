/** Loads interactive mode ahead of time. */
export { preloadLiveCluster } from './src/ui/lazy-components.ts'
