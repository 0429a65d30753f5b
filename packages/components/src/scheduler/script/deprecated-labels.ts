/** To the scheduler, a label such as `beta.kubernetes.io/os` is like any other. */
import type { Pod } from '#cluster/objects'
import { REQUIRED } from '../input/scheduling-fields.ts'

const PLATFORM_LABELS = ['kubernetes.io/os', 'kubernetes.io/arch']

/** A kubelet gives the deprecated labels the same values as those that replaced them. */
export function addDeprecatedLabels(labels: Record<string, string>): Record<string, string> {
  const deprecated = PLATFORM_LABELS.filter(key => key in labels).map(key => [`beta.${key}`, labels[key]])
  return { ...Object.fromEntries(deprecated), ...labels }
}

/**
 * The simulated API server refuses a `nodeSelector` with a deprecated label, because it doesn't model the warning. A
 * required node affinity means the same to the scheduler.
 */
export function replaceDeprecatedSelector(spec: Pod['spec']): Pod['spec'] {
  const labels = Object.entries(spec.nodeSelector ?? {})
  if (!labels.some(([key]) => key.includes('beta.kubernetes.io/'))) return spec

  const expressions = labels.map(([key, value]) => ({ key, operator: 'In', values: [value] }))
  const terms = spec.affinity?.nodeAffinity?.[REQUIRED]?.nodeSelectorTerms ?? [{}]
  const nodeSelectorTerms = terms.map(term => ({
    ...term,
    matchExpressions: [...expressions, ...(term.matchExpressions ?? [])],
  }))

  const nodeAffinity = { ...spec.affinity?.nodeAffinity, [REQUIRED]: { nodeSelectorTerms } }
  return { ...spec, nodeSelector: undefined, affinity: { ...spec.affinity, nodeAffinity } }
}

/** Undoes `replaceDeprecatedSelector`, so that the pod shows the rules as they were written. */
export function restoreDeprecatedSelector(pod: Pod, { nodeSelector, affinity }: Pod['spec']): Pod {
  const isReplaced = Object.keys(nodeSelector ?? {}).length > 0 && !pod.spec.nodeSelector
  return isReplaced ? { ...pod, spec: { ...pod.spec, nodeSelector, affinity } } : pod
}
