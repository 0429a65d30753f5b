/** The simulated cloud provider and cloud-controller-manager. */
export { addCloudControllerManager } from './src/cloud/cloud-controller-manager.ts'
export type { Cloud } from './src/cloud/cloud-provider.ts'
export { addCloud, createMachine, deleteMachine, getCloud, listHealthyNodes } from './src/cloud/cloud-provider.ts'
