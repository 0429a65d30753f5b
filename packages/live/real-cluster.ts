/** Connects to a real cluster. */
export { resolveTarget } from './src/real-cluster/kubectl-proxy.ts'
export { assertReadable } from './src/real-cluster/list-watch.ts'
