/**
 * On which nodes a DaemonSet has pods.
 * Models NodeShouldRunDaemonPod of pkg/controller/daemon/daemon_controller.go and util/daemonset_util.go
 */
import type { DaemonSet, Node, Pod, PodTemplateSpec, Taint, Toleration } from '../../objects.ts'
import { requiredNodes } from '../../scheduler/nodeSelector.ts'
import { tolerates } from '../../scheduler/tolerations.ts'

/** Daemons stay where others are driven off, and start where others may not. */
const own: readonly Toleration[] = [
  ...['not-ready', 'unreachable'].map(name => ({
    key: `node.kubernetes.io/${name}`,
    operator: 'Exists' as const,
    effect: 'NoExecute' as const,
  })),
  ...['disk-pressure', 'memory-pressure', 'pid-pressure', 'unschedulable'].map(name => ({
    key: `node.kubernetes.io/${name}`,
    operator: 'Exists' as const,
    effect: 'NoSchedule' as const,
  })),
]

/** The template for the pod of one node: tied to it by its name, and bound by the scheduler like any other. */
export function templateFor(
  { spec: { template } }: DaemonSet,
  node: string,
  labels: Record<string, string>,
): PodTemplateSpec {
  const { metadata, spec } = template
  const { nodeAffinity, ...affinity } = spec.affinity ?? {}
  const matchFields = [{ key: 'metadata.name', operator: 'In', values: [node] }]
  const terms = nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? [{}]
  const tolerations = [
    ...(spec.tolerations ?? []),
    ...own,
    ...(spec.hostNetwork
      ? [{ key: 'node.kubernetes.io/network-unavailable', operator: 'Exists' as const, effect: 'NoSchedule' as const }]
      : []),
  ]
  return {
    metadata: { ...metadata, labels: { ...metadata?.labels, ...labels } },
    spec: {
      ...spec,
      affinity: {
        ...affinity,
        nodeAffinity: {
          ...nodeAffinity,
          requiredDuringSchedulingIgnoredDuringExecution: {
            nodeSelectorTerms: terms.map(term => ({ ...term, matchFields })),
          },
        },
      },
      tolerations,
    },
  }
}

/** The node that a pod runs on or is meant for. */
export function nodeOf({ spec }: Pod): string {
  const terms = spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? []
  return spec.nodeName
    ?? terms.flatMap(({ matchFields = [] }) => matchFields).find(({ key }) => key === 'metadata.name')?.values?.[0]
    ?? ''
}

/** Whether the node is to have a pod, and whether one that it has may stay. */
export function belongsOn({ spec }: DaemonSet, node: Node): { start: boolean, stay: boolean } {
  const { name = '', labels = {} } = node.metadata
  const tolerations = [...spec.template.spec.tolerations ?? [], ...own]
  const isFree = (effects: readonly Taint['effect'][]) =>
    (node.spec?.taints ?? []).every(
      taint => !effects.includes(taint.effect) || tolerations.some(toleration => tolerates(toleration, taint)),
    )
  const isWanted = requiredNodes({ metadata: {}, spec: spec.template.spec })({ name, labels } as Parameters<
    ReturnType<typeof requiredNodes>
  >[0])
  return { start: isWanted && isFree(['NoSchedule', 'NoExecute']), stay: isWanted && isFree(['NoExecute']) }
}
