/** Serves a presentation's cluster to kubectl and to its slides. */
export { serveDeckCluster } from './src/ui/serve-deck-cluster.ts'
