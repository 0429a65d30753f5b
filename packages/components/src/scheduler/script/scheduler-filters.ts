/** Reads the filters' verdicts of a scheduling chart. The captions and the drawing share this, so that they agree. */
import type { CandidateNode, PodRule, Rejection, SchedulingChart } from '#scenes/frames'
import { NODE_AFFINITY, POD_AFFINITY, RESOURCES_FIT, TAINT_TOLERATION, TOPOLOGY_SPREAD } from './scheduler-plugins.ts'

export const NODE_UNSCHEDULABLE = 'NodeUnschedulable'
export const VOLUME_BINDING = 'VolumeBinding'
/** The cause if VolumeBinding rejects the pod before any node is checked. */
export const UNBOUND_CLAIM = 'unboundClaim'
export const MISSING_CLAIM = 'missingClaim'
const NODE_PORTS = 'NodePorts'

/** The order in which the default profile runs them. */
export const FILTER_ORDER = [
  NODE_UNSCHEDULABLE,
  TAINT_TOLERATION,
  NODE_AFFINITY,
  NODE_PORTS,
  RESOURCES_FIT,
  VOLUME_BINDING,
  TOPOLOGY_SPREAD,
  POD_AFFINITY,
]

/** What a kubelet checks, in the order in which it reports a failure. */
export const ADMISSION_ORDER = [
  'PodOSSelectorNodeLabelDoesNotMatch',
  'PodOSNotSupported',
  RESOURCES_FIT,
  NODE_AFFINITY,
  NODE_PORTS,
  TAINT_TOLERATION,
]

export const PLUGIN_BY_RULE: Readonly<Record<PodRule['kind'], string>> = {
  hostPort: NODE_PORTS,
  spread: TOPOLOGY_SPREAD,
  podAffinity: POD_AFFINITY,
  podAntiAffinity: POD_AFFINITY,
  refusal: POD_AFFINITY,
}

const RE_INSUFFICIENT = /^Insufficient (.+)/

/** The first thing that ruled a node out. */
export interface RejectionCause {
  /** The same for all nodes with this cause. */
  id: string
  plugin: string
  /** The resource that the node is short of. */
  resource?: string
  rule?: PodRule
  /** The node lacks the topology key of the rule. */
  lacksDomain?: boolean
}

/** Whether the pod skips the scheduler. */
export function isAdmission({ target }: Pick<SchedulingChart, 'target'>): boolean {
  return target?.by === 'nodeName'
}

/** A node's label if that only lacks its domain, and otherwise its name. */
export function getUncutName({ name, label }: Pick<CandidateNode, 'name' | 'label'>): string {
  return name.startsWith(label) ? label : name
}

/** The node may be missing from the input. */
export function getTargetLabel({ target, nodes }: Pick<SchedulingChart, 'target' | 'nodes'>): string {
  const node = nodes.find(({ name }) => name === target!.node)
  return node ? getUncutName(node) : target!.node
}

/** The filters' verdict on a node, even if preemption has made room on it since. */
export function getRejection({ rejection, victims }: CandidateNode): Rejection | undefined {
  return rejection ?? victims?.rejection
}

/** The resources that NodeResourcesFit found too little of. */
export function parseShortages(rejection: Pick<Rejection, 'reasons'> | undefined): string[] {
  const reasons = rejection?.reasons ?? []
  return reasons.flatMap(reason => (reason === 'Too many pods' ? 'pods' : (RE_INSUFFICIENT.exec(reason)?.[1] ?? [])))
}

export function findRejectionCause(
  { podRules = [] }: Pick<SchedulingChart, 'podRules'>,
  node: CandidateNode,
): RejectionCause | undefined {
  const rejection = getRejection(node)
  if (!rejection) return undefined

  const { plugin } = rejection
  if (plugin === RESOURCES_FIT) return { id: node.resource.name, plugin, resource: node.resource.name }
  if (rejection.reasons.some(reason => reason.includes('unbound immediate'))) return { id: UNBOUND_CLAIM, plugin }
  if (rejection.reasons[0]?.startsWith('persistentvolumeclaim')) return { id: MISSING_CLAIM, plugin }

  const index = podRules.findIndex(({ kind }, at) => PLUGIN_BY_RULE[kind] === plugin && !node.ruleResults![at]!.isMet)
  const rule = podRules[index]
  if (!rule) return { id: plugin, plugin }

  const lacksDomain = rule.topologyKey !== undefined && node.ruleResults![index]!.domain === undefined
  return { id: `rule-${index}${lacksDomain ? '/no-domain' : ''}`, plugin, rule, lacksDomain }
}

/** The index of the rule by whose topology key the nodes are grouped, or -1. */
export function findGroupingRule({ podRules = [] }: Pick<SchedulingChart, 'podRules'>): number {
  return podRules.findIndex(({ kind, topologyKey }) => topologyKey !== undefined && kind !== 'refusal')
}

export function getDomain(chart: Pick<SchedulingChart, 'podRules'>, node: CandidateNode): string | undefined {
  return node.ruleResults?.[findGroupingRule(chart)]?.domain
}

/** `topology.kubernetes.io/zone` becomes `zone`. */
export function stripPrefix(key: string): string {
  return key.slice(key.indexOf('/') + 1)
}
