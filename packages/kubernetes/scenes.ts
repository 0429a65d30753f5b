/** What the talk's scenes import. It is private: users import `podium-slides/scene`. */
export type { ApiRequest, RequestDetails, RequestStage, Unstructured } from '#cluster/apiserver'
export {
  addApiClient,
  addApiServer,
  apiServerHandlers,
  ask,
  getApiClient,
  getApiServer,
  getRequestDetails,
  isApiServerReady,
  sendAndWait,
} from '#cluster/apiserver'
export { checkpoint } from '#cluster/checkpoint'
export { deleteMachine, getCloud } from '#cluster/cloud'
export type { RaftEntry as LogEntry } from '#cluster/etcd'
export {
  addEtcdClient,
  addEtcdCluster,
  etcdHandlers,
  findEtcdLeader,
  getEtcdClient,
  getEtcdMember,
  sendEtcdCommand,
  tickInterval,
  waitForEtcdLeader,
} from '#cluster/etcd'
export { addVisitor, connectAsVisitor, getKernel, getVisitor } from '#cluster/kube-proxy'
export { getContainerdState, killProgram, switchNode } from '#cluster/kubelet'
export type { Deployment, KubernetesObject, Node, Pod, ReplicaSet, Service } from '#cluster/objects'
export { readManifests } from '#cluster/objects'
export { parseQuantity, toMilliValue } from '#cluster/quantity'
export { getKubeScheduler } from '#cluster/scheduler'
export type { Simulation, TracedMessage } from '#cluster/simulation'
export {
  clusterHandlers,
  createFromManifest,
  createSimulation,
  joinNode,
  kubectl,
  operate,
  pass,
  runTo,
  runUntil,
  setLatency,
} from '#cluster/simulation'
export type { NodeFailureChart } from './src/scenes/chart-types.ts'
export type {
  EtcdChange,
  FanoutView,
  NodeDetailView,
  ObjectDetail,
  RaftEntry,
  RaftView,
  RequestStagesView,
} from './src/scenes/detail-views.ts'
export {
  createExampleCluster,
  createServiceManifest,
  DEPLOYMENT_MANIFEST,
  running,
} from './src/scenes/example-cluster.ts'
export type { Card, Node as DrawnNode, Id, Pod as Process } from './src/scenes/frame-parts.ts'
export type { Figure, FrameContent, Message } from './src/scenes/frame.ts'
export { noInput } from './src/scenes/input.ts'
export type { ScriptLine } from './src/scenes/match-trace.ts'
export { getNodeView } from './src/scenes/node-view.ts'
export { createFieldText, findCardObjects, formatEndpointCount, getCardId } from './src/scenes/object-cards.ts'
export { getPodLetter, REPLACEMENT_POD_SUFFIX, SHOP_POD_SUFFIXES, WEB_POD_SUFFIXES } from './src/scenes/pod-letters.ts'
export type { Writer } from './src/scenes/program-by-writer.ts'
export {
  defineScene,
  getShortName,
  listObjects,
  observeCluster,
  sendRequest,
  withVerb,
} from './src/scenes/scene-api.ts'
export type { Show } from './src/scenes/scene.ts'
export type { Snapshot, Story } from './src/scenes/story.ts'
export { takeSnapshot } from './src/scenes/story.ts'
export type { Phrase, Text } from './src/scenes/text-types.ts'
export { readDefaultNodes, readDefaultPod } from './src/scheduler/input/read-snippets.ts'
