/**
 * Decides which nodes run a DaemonSet's pod.
 * Models NodeShouldRunDaemonPod of pkg/controller/daemon/daemon_controller.go and util/daemonset_util.go
 */
import type { DaemonSet, Node, Pod, PodTemplateSpec, TaintEffect, Toleration } from '../../objects.ts'
import { getRequiredNodeAffinity } from '../../scheduler/node-selector.ts'
import { findUntoleratedTaints, HARD_TAINT_EFFECTS } from '../../scheduler/tolerations.ts'

/** Added to every daemon pod, so that it starts and keeps running on unhealthy or cordoned nodes. */
const DAEMON_TOLERATIONS: readonly Toleration[] = [
  { key: 'node.kubernetes.io/not-ready', operator: 'Exists', effect: 'NoExecute' },
  { key: 'node.kubernetes.io/unreachable', operator: 'Exists', effect: 'NoExecute' },
  { key: 'node.kubernetes.io/disk-pressure', operator: 'Exists', effect: 'NoSchedule' },
  { key: 'node.kubernetes.io/memory-pressure', operator: 'Exists', effect: 'NoSchedule' },
  { key: 'node.kubernetes.io/pid-pressure', operator: 'Exists', effect: 'NoSchedule' },
  { key: 'node.kubernetes.io/unschedulable', operator: 'Exists', effect: 'NoSchedule' },
]

const HOST_NETWORK_TOLERATIONS: readonly Toleration[] = [
  ...DAEMON_TOLERATIONS,
  { key: 'node.kubernetes.io/network-unavailable', operator: 'Exists', effect: 'NoSchedule' },
]

interface DaemonTemplate {
  spec: Pick<DaemonSet['spec'], 'template'>
}

/** Replaces the tolerations that differ only in `tolerationSeconds`, unless an identical one is listed too. */
function addOrUpdateToleration(tolerations: Toleration[], added: Toleration): Toleration[] {
  const matching = tolerations.filter(
    ({ key, operator, effect }) => key === added.key && operator === added.operator && effect === added.effect,
  )
  if (matching.length === 0) return [...tolerations, added]
  if (matching.some(({ tolerationSeconds }) => tolerationSeconds === added.tolerationSeconds)) return tolerations

  return tolerations.map(toleration => (matching.includes(toleration) ? added : toleration))
}

function listTolerations({ tolerations = [], hostNetwork }: Pod['spec']): Toleration[] {
  const automatic = hostNetwork ? HOST_NETWORK_TOLERATIONS : DAEMON_TOLERATIONS
  return automatic.reduce(addOrUpdateToleration, tolerations)
}

/** Creates the pod template for one node. Node affinity pins the pod, and the scheduler binds it as usual. */
export function createPodTemplate(
  { spec: { template } }: DaemonTemplate,
  node: string,
  labels: Record<string, string>,
): PodTemplateSpec {
  const { metadata, spec } = template
  const { nodeAffinity, ...affinity } = spec.affinity ?? {}
  const matchFields = [{ key: 'metadata.name', operator: 'In', values: [node] }]
  return {
    metadata: { ...metadata, labels: { ...metadata?.labels, ...labels } },
    spec: {
      ...spec,
      affinity: {
        ...affinity,
        nodeAffinity: {
          ...nodeAffinity,
          requiredDuringSchedulingIgnoredDuringExecution: {
            nodeSelectorTerms: [{ matchFields }],
          },
        },
      },
      tolerations: listTolerations(spec),
    },
  }
}

/** Returns the node that a pod is bound or pinned to. */
export function getTargetNodeName({ spec }: Pod): string {
  const terms = spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? []
  const requirement = terms
    .flatMap(({ matchFields = [] }) => matchFields)
    .find(({ key, operator }) => key === 'metadata.name' && operator === 'In')

  return spec.nodeName ?? requirement?.values?.[0] ?? ''
}

/** Whether a pod should start on the node, and whether an existing one may keep running. */
export function shouldRunDaemonPod({ spec }: DaemonTemplate, node: Node): { start: boolean; stay: boolean } {
  const { name = '', labels = {} } = node.metadata
  const { nodeName } = spec.template.spec
  if (nodeName && nodeName !== name) return { start: false, stay: false }

  const tolerations = listTolerations(spec.template.spec)
  const toleratesEffects = (effects: TaintEffect[]) =>
    findUntoleratedTaints(node.spec?.taints, tolerations, effects).length === 0
  const matchesAffinity = getRequiredNodeAffinity({ metadata: {}, spec: spec.template.spec })({
    name,
    labels,
  } as Parameters<ReturnType<typeof getRequiredNodeAffinity>>[0])
  return {
    start: matchesAffinity && toleratesEffects(HARD_TAINT_EFFECTS),
    stay: matchesAffinity && toleratesEffects(['NoExecute']),
  }
}
