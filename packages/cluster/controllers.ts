/** The simulated kube-controller-manager. */
export type { ControllerSettings } from './src/controllers/controller-interface.ts'
export { createPodTemplate, shouldRunDaemonPod } from './src/controllers/daemon/node-placement.ts'
export { addKubeControllerManager, kubeControllers } from './src/controllers/kube-controller-manager.ts'
export { getManager } from './src/controllers/manager.ts'
export { isPodReady } from './src/controllers/pod-utils.ts'
