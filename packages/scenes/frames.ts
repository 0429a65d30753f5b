/** The types of a frame, and the names of its pods and components. */
export type {
  CandidateNode,
  ComparedNode,
  LabelComparison,
  LabelRule,
  NodeFailureChart,
  NodePod,
  NodeResource,
  NodeTaint,
  PodEvent,
  PodRule,
  PodRuleResult,
  PodWatcher,
  Rejection,
  SchedulingChart,
  ScorePlugin,
  ServiceRulesChart,
  Victims,
  WatchChart,
} from './src/frames/chart-types.ts'
export type {
  EtcdChange,
  EtcdLogView,
  FanoutView,
  NodeDetailView,
  ObjectDetail,
  RaftEntry,
  RaftView,
  RequestStagesView,
} from './src/frames/detail-views.ts'
export { dropHash } from './src/frames/drop-hash.ts'
export type { Card, Id, Node, Pod } from './src/frames/frame-parts.ts'
export type { Clock, Figure, FrameContent, Message, SceneFrame } from './src/frames/frame.ts'
export {
  assignPodLetters,
  getPodLetter,
  REPLACEMENT_POD_SUFFIX,
  SHOP_POD_SUFFIXES,
  toLetter,
  WEB_POD_SUFFIXES,
} from './src/frames/pod-letters.ts'
export type { PrebuiltScene } from './src/frames/prebuilt-scene.ts'
export type { Writer } from './src/frames/program-by-writer.ts'
export { isWriter, writers } from './src/frames/program-by-writer.ts'
export type { RolloutChart } from './src/frames/rollout-chart-types.ts'
export type { LabLid, LabNode, LabPod, SchedulingLabChart } from './src/frames/scheduling-lab-types.ts'
export { shortenNames } from './src/frames/shorten-names.ts'
export type { Phrase, Text } from './src/frames/text-types.ts'
export type { WatchCard, WatchCell, WatchPanel, WatchPanelsChart, WatchRow } from './src/frames/watch-panels-types.ts'
export type { ChartCard, ChartNode, ChartPod, PodAppearance, WorkloadChart } from './src/frames/workload-chart-types.ts'
export type { WriteChainChart } from './src/frames/write-chain-types.ts'
