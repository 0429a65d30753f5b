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
export { createMachine, deleteMachine, getCloud, listHealthyNodes } from '#cluster/cloud'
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
  skipTime,
} from '#cluster/simulation'
export { defineScene, getShortName, listObjects, observeCluster, sendRequest, withVerb } from '#scene'
export type {
  Card,
  Node as DrawnNode,
  EtcdChange,
  FanoutView,
  Figure,
  FrameContent,
  Id,
  Message,
  NodeDetailView,
  NodeFailureChart,
  ObjectDetail,
  Phrase,
  Pod as Process,
  RaftEntry,
  RaftView,
  RequestStagesView,
  RolloutChart,
  ServiceRulesChart,
  Text,
  WriteChainChart,
  Writer,
} from '#scenes/frames'
export { getPodLetter, REPLACEMENT_POD_SUFFIX, SHOP_POD_SUFFIXES, WEB_POD_SUFFIXES } from '#scenes/frames'
export { noInput } from '#scenes/input'
export type { Show } from '#scenes/input'
export {
  createExampleCluster,
  createFieldText,
  createServiceManifest,
  DEPLOYMENT_MANIFEST,
  findCardObjects,
  formatEndpointCount,
  getCardId,
  getNodeView,
  running,
  takeSnapshot,
} from '#scenes/script'
export type { ScriptLine, Snapshot, Story } from '#scenes/script'
