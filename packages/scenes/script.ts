/** Turns a simulated cluster and its trace into frames. */
export { defineScene } from './src/frames/define-scene.ts'
export {
  createExampleCluster,
  createServiceManifest,
  DEPLOYMENT_MANIFEST,
  EXAMPLE_NODES,
  running,
} from './src/frames/example-cluster.ts'
export type { ScriptLine } from './src/frames/match-trace.ts'
export { CONTROLLER_EVENT_NAMES, WRITE_VERBS } from './src/frames/match-trace.ts'
export { getNodeView } from './src/frames/node-view.ts'
export {
  createCard,
  createFieldText,
  findCardObjects,
  formatEndpointCount,
  getCardId,
  getShortName,
} from './src/frames/object-cards.ts'
export type { Snapshot, Story } from './src/frames/story.ts'
export { takeSnapshot } from './src/frames/story.ts'
