/** The values that the talk's story is built on, and the pictures that draw them without reading snippets/. */

export const STORY_DEPLOYMENT = { replicas: 3, image: 'nginx', cpu: '2', memory: '1Gi' }

/** Their memory is on no other slide. */
export const STORY_NODES = [
  { name: 'node-1', cpu: 4, requested: { cpu: 2 } },
  { name: 'node-2', cpu: 8, requested: { cpu: 2 } },
  { name: 'node-3', cpu: 2, requested: { cpu: 2 } },
  { name: 'node-4', cpu: 4, requested: { cpu: 2 } },
  { name: 'gpu-1', cpu: 4, taints: ['gpu:NoSchedule'] },
]

export type DeploymentField = keyof typeof STORY_DEPLOYMENT

export interface FixedValues {
  fields?: DeploymentField[]
  nodes?: string[]
  /** It also shows how much room those nodes have. */
  showsCapacity?: boolean
  /** It, or its caption, assumes that the manifest has no rule about nodes. */
  allowsAnyNode?: boolean
}

const ALL_NODES = STORY_NODES.map(({ name }) => name)
const PLACED_PODS: FixedValues = { fields: ['replicas'], nodes: ['node-1', 'node-2', 'node-4'] }
const NODE_FAILURE: FixedValues = { ...PLACED_PODS, fields: ['replicas', 'cpu'] }
const FULL_NODES: FixedValues = { fields: ['cpu'], nodes: ALL_NODES, showsCapacity: true }

/** By the name of a component, a diagram or a scene. */
export const FIXED_VALUES: Record<string, FixedValues> = {
  'CloudControllers': PLACED_PODS,
  'ControlLoop': { fields: ['replicas'] },
  'ControlPlaneOutage': NODE_FAILURE,
  'EtcdKeys': { fields: ['image', 'cpu'] },
  'FirstCard': { fields: ['replicas'], nodes: ['node-1', 'node-2', 'node-3', 'node-4'] },
  'FourWords': { fields: ['replicas', 'image'] },
  'MarkedFile/web.yaml': { nodes: ['node-3'], showsCapacity: true, allowsAnyNode: true },
  'NodeJars/choice': FULL_NODES,
  'NodeJars/night': { ...FULL_NODES, fields: ['replicas', 'cpu'] },
  'NodeJars/no-room': { ...FULL_NODES, fields: ['replicas', 'cpu'] },
  'NodeJars/question': { allowsAnyNode: true },
  'OrderOrGoal': { fields: ['replicas'] },
  'PodStartup': { fields: ['image'], nodes: ['node-2'] },
  'PowerCut': { fields: ['cpu'], nodes: ['node-2'] },
  'ServiceAddress': { fields: ['replicas', 'image'] },
  'SixPictures': { nodes: ['node-2'] },
  'Street': PLACED_PODS,
  'UsageOrRequests': { ...FULL_NODES, nodes: ['node-1', 'node-3'] },
  'WrongChain': { fields: ['replicas'] },

  'apply-to-ready': { fields: ['replicas'] },
  'deployment-life': { fields: ['replicas'], nodes: ['node-1', 'node-2', 'node-3', 'node-4'] },
  'etcd-watch': { nodes: ['node-1', 'node-2'] },
  'first-visit': PLACED_PODS,
  'load-balancer': PLACED_PODS,
  'node-lost': NODE_FAILURE,
  'node-silent': NODE_FAILURE,
  'pod-starts': { fields: ['image'], nodes: ['node-2'] },
  'preemption': FULL_NODES,
  'proxy-stops': PLACED_PODS,
  'scheduler-decision': { fields: ['replicas'], allowsAnyNode: true },
  'scheduler-unschedulable': FULL_NODES,
  'watch-breaks': { nodes: ['node-2'] },
  'without-kube-proxy': PLACED_PODS,
}

/** How the English and French text quotes each value. */
export const QUOTED_VALUES: Record<DeploymentField, RegExp> = {
  replicas: /\b(?:3|three|trois)\s(?:\S+\s)?(?:r[eé]plicas|pods)\b|\breplicas: 3\b/i,
  image: /\bnginx\b/,
  cpu: /(?<![\w.,-])(?:2|two|deux)\s(?:spare\s|free\s)?CPU/i,
  memory: /(?<![\w.,])1\sGi[Bo]\b|\bmemory: 1Gi\b/,
}
