/** The simulated cloud provider and cloud-controller-manager. */
export { addCloudControllerManager } from './src/cloud/cloud-controller-manager.ts'
export type { Cloud } from './src/cloud/cloud-provider.ts'
export { addCloud, deleteMachine, getCloud } from './src/cloud/cloud-provider.ts'
