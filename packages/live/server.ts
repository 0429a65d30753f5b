/** Serves a simulated cluster to kubectl. */
export { prepareKubectlInstructions, readKubeconfig } from './src/server/kubeconfig.ts'
export { serveLoadBalancers } from './src/server/load-balancers.ts'
export { serveCluster } from './src/server/serve.ts'
