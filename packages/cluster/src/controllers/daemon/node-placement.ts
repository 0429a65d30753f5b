/**
 * Decides which nodes run a DaemonSet's pod.
 * Models NodeShouldRunDaemonPod of pkg/controller/daemon/daemon_controller.go and util/daemonset_util.go
 */
import type { DaemonSet, Node, Pod, PodTemplateSpec, Taint, Toleration } from '../../objects.ts'
import { getRequiredNodeAffinity } from '../../scheduler/node-selector.ts'
import { toleratesTaint } from '../../scheduler/tolerations.ts'

/** Added to every daemon pod, so that it starts and keeps running on unhealthy or cordoned nodes. */
const daemonTolerations: readonly Toleration[] = [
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

interface DaemonTemplate {
  spec: Pick<DaemonSet['spec'], 'template'>
}

function listTolerations({ tolerations = [], hostNetwork }: Pod['spec']): Toleration[] {
  const network: Toleration = {
    key: 'node.kubernetes.io/network-unavailable',
    operator: 'Exists',
    effect: 'NoSchedule',
  }
  return [...tolerations, ...daemonTolerations, ...(hostNetwork ? [network] : [])]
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
  return (
    spec.nodeName ??
    terms.flatMap(({ matchFields = [] }) => matchFields).find(({ key }) => key === 'metadata.name')?.values?.[0] ??
    ''
  )
}

/** Whether a pod should start on the node, and whether an existing one may keep running. */
export function shouldRunDaemonPod({ spec }: DaemonTemplate, node: Node): { start: boolean; stay: boolean } {
  const { name = '', labels = {} } = node.metadata
  const { nodeName } = spec.template.spec
  if (nodeName && nodeName !== name) return { start: false, stay: false }

  const tolerations = listTolerations(spec.template.spec)
  const toleratesEffects = (effects: readonly Taint['effect'][]) =>
    (node.spec?.taints ?? []).every(
      taint => !effects.includes(taint.effect) || tolerations.some(toleration => toleratesTaint(toleration, taint)),
    )
  const matchesAffinity = getRequiredNodeAffinity({ metadata: {}, spec: spec.template.spec })({
    name,
    labels,
  } as Parameters<ReturnType<typeof getRequiredNodeAffinity>>[0])
  return {
    start: matchesAffinity && toleratesEffects(['NoSchedule', 'NoExecute']),
    stay: matchesAffinity && toleratesEffects(['NoExecute']),
  }
}
