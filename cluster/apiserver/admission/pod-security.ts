/** Models staging/src/k8s.io/pod-security-admission/admission/admission.go */
import type { Target } from '../context.ts'
import type { FieldError } from '../field-error.ts'
import type { CachedObject, Flow } from '../flow.ts'
import type { Doc } from '../status.ts'
import type { Level } from './pod-security-checks.ts'
import { invalidValue } from '../field-error.ts'
import { cachedList, cachedOne } from '../flow.ts'
import { forbidden } from '../status.ts'
import { levels, violations } from './pod-security-checks.ts'

const prefix = 'pod-security.kubernetes.io/'

/** What a namespace's labels say of a mode: a level, and the version whose rules hold. */
function policyOf(labels: Record<string, string> = {}, mode: 'enforce' | 'warn'): { level: Level, name: string } {
  const level = (labels[`${prefix}${mode}`] ?? 'privileged') as Level
  return { level, name: `${level}:${labels[`${prefix}${mode}-version`] ?? 'latest'}` }
}

/** Labels that name no level. */
export function levelErrors(labels: Record<string, string> = {}): FieldError[] {
  return ['enforce', 'audit', 'warn']
    .map(mode => `${prefix}${mode}`)
    .filter(label => labels[label] !== undefined && !levels.includes(labels[label] as Level))
    .map(label => invalidValue(`metadata.labels[${label}]`, labels[label], `must be one of ${levels.join(', ')}`))
}

function told(spec: Doc, level: Level): string | undefined {
  return violations(spec, level).map(({ reason, detail }) => `${reason} (${detail})`).join(', ') || undefined
}

/** Checks a pod, or what makes pods. @returns warnings @throws 403 for a pod that the namespace doesn't allow */
export function* checkPodSecurity({ type, info }: Target, object: Doc): Flow<string[]> {
  const spec = type.resource === 'pods'
    ? object.spec
    : (object.spec?.template?.spec ?? object.spec?.jobTemplate?.spec.template.spec)
  if (!spec || !type.namespaced)
    return []
  const labels = (yield* cachedOne('namespaces', '', info.namespace))?.metadata.labels
  const enforced = policyOf(labels, 'enforce')
  const refused = type.resource === 'pods' && told(spec, enforced.level)
  if (refused)
    throw forbidden(type, object.metadata.name ?? '', `violates PodSecurity "${enforced.name}": ${refused}`)
  const warned = policyOf(labels, 'warn')
  const warning = told(spec, warned.level)
  return warning ? [`would violate PodSecurity "${warned.name}": ${warning}`] : []
}

/** What a stricter namespace means for the pods that it has. */
export function* checkNamespace(namespace: Doc, old: Doc): Flow<string[]> {
  const { level, name } = policyOf(namespace.metadata.labels, 'enforce')
  if (levels.indexOf(level) <= levels.indexOf(policyOf(old.metadata.labels, 'enforce').level))
    return []
  const groups = new Map<string, string[]>()
  const pods: CachedObject[] = yield* cachedList('pods', namespace.metadata.name)
  for (const { object } of pods) {
    const reasons = violations(object.spec, level).map(({ reason }) => reason).join(', ')
    if (reasons)
      groups.set(reasons, [...groups.get(reasons) ?? [], object.metadata.name])
  }
  if (!groups.size)
    return []
  const lines = [...groups].map(
    ([reasons, [first, ...others]]) =>
      `${first}${others.length ? ` (and ${others.length} other pod${others.length > 1 ? 's' : ''})` : ''}: `
      + `${reasons}`,
  )
  return [
    `existing pods in namespace "${namespace.metadata.name}" violate the new PodSecurity enforce level "${name}"`,
    ...lines,
  ]
}
