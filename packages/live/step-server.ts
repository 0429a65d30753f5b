/** Sends a real cluster's changes to a page. */
export { startStepServer } from './src/ui/real-cluster/step-server.ts'
