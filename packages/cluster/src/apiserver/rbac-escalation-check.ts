/**
 * Prevents privilege escalation: writing or binding a role requires all of its permissions.
 * Models pkg/registry/rbac/{role,rolebinding}/policybased/storage.go and
 * pkg/registry/rbac/validation/{rule,policy_compact}.go
 */
import type { ResourceContext, UserInfo } from './request-context.ts'
import type { Flow } from './request-effects.ts'
import type { Unstructured } from './status-errors.ts'
import { isDeepEqual } from '../json.ts'
import { getAuthorizerDecision } from './authorization.ts'
import { getRoleRules, getUserRules } from './rbac-rules.ts'
import { mastersGroup } from './request-context.ts'
import { createForbidden } from './status-errors.ts'

const rbacGroup = 'rbac.authorization.k8s.io'

/** Splits a rule into atomic rules: one verb on one resource (and name) or on one path. */
function breakDownRule({
  verbs = [],
  apiGroups = [],
  resources = [],
  resourceNames = [],
  nonResourceURLs = [],
}: Unstructured): Unstructured[] {
  const names: (string | undefined)[] = resourceNames.length ? resourceNames : [undefined]
  const onResources = apiGroups.flatMap((group: string) =>
    resources.flatMap((resource: string) =>
      names.flatMap(name =>
        verbs.map((verb: string) => ({
          apiGroups: [group],
          resources: [resource],
          ...(name !== undefined && { resourceNames: [name] }),
          verbs: [verb],
        })),
      ),
    ),
  )
  return [
    ...onResources,
    ...nonResourceURLs.flatMap((url: string) =>
      verbs.map((verb: string) => ({ nonResourceURLs: [url], verbs: [verb] })),
    ),
  ]
}

const hasValueOrWildcard = (held: string[] = [], value: string) => held.includes('*') || held.includes(value)

function isCoveredByRule(held: Unstructured, part: Unstructured): boolean {
  if (!hasValueOrWildcard(held.verbs, part.verbs[0])) return false
  if (part.nonResourceURLs) {
    return Boolean(
      held.nonResourceURLs?.some(
        (url: string) =>
          url === '*' ||
          url === part.nonResourceURLs[0] ||
          (url.endsWith('*') && part.nonResourceURLs[0].startsWith(url.slice(0, -1))),
      ),
    )
  }
  const [resource] = part.resources
  const subresource = resource.split('/')[1]
  return (
    hasValueOrWildcard(held.apiGroups, part.apiGroups[0]) &&
    (hasValueOrWildcard(held.resources, resource) ||
      Boolean(subresource && held.resources?.includes(`*/${subresource}`))) &&
    (!held.resourceNames?.length || Boolean(part.resourceNames && held.resourceNames.includes(part.resourceNames[0])))
  )
}

function formatList(name: string, values?: string[]) {
  return values?.length ? [`${name}:[${values.map(each => JSON.stringify(each)).join(' ')}]`] : []
}

function formatRule({ apiGroups, resources, nonResourceURLs, resourceNames, verbs }: Unstructured): string {
  const lists = [
    ...formatList('APIGroups', apiGroups),
    ...formatList('Resources', resources),
    ...formatList('NonResourceURLs', nonResourceURLs),
    ...formatList('ResourceNames', resourceNames),
    ...formatList('Verbs', verbs),
  ].join(', ')
  return `{${lists}}`
}

/** Formats missing permissions, one line per resource. */
function compactRules(parts: Unstructured[]): string[] {
  const lines = new Map<string, Unstructured>()
  for (const { verbs, ...what } of parts) {
    const key = what.nonResourceURLs ? JSON.stringify([what, verbs]) : JSON.stringify(what)
    const line = lines.get(key)
    lines.set(key, line ? { ...line, verbs: [...line.verbs, ...verbs] } : { ...what, verbs })
  }
  return [...lines.values()].map(formatRule).sort()
}

/** Whether the user has the `bind` or `escalate` verb, which skips the check. */
function* canGrant(
  user: UserInfo,
  verb: string,
  resource: string,
  name: string,
  { info, config }: ResourceContext,
): Flow<boolean> {
  return (yield* getAuthorizerDecision(
    user,
    { ...info, verb, resource, name, subresource: '', isResource: true },
    config,
  )).allowed
}

/** @throws 403 listing the permissions that the user would grant without holding them */
export function* confirmNoEscalation(target: ResourceContext, object: Unstructured, old?: Unstructured): Flow<void> {
  const { type, config, user, info } = target
  if (type.group !== rbacGroup || config.authorization !== 'RBAC' || user.groups.includes(mastersGroup)) return
  const { roleRef } = object
  if (old && isDeepEqual([object.rules, roleRef, object.subjects], [old.rules, old.roleRef, old.subjects])) return
  const isExempt = roleRef
    ? yield* canGrant(user, 'bind', `${String(roleRef.kind).toLowerCase()}s`, roleRef.name, target)
    : yield* canGrant(user, 'escalate', type.resource, object.metadata.name ?? '', target)
  if (isExempt) return
  const granted: Unstructured[] = roleRef
    ? ((yield* getRoleRules(roleRef, info.namespace)) ?? [])
    : (object.rules ?? [])
  const { rules } = yield* getUserRules(user, info.namespace)
  const missing = granted.flatMap(breakDownRule).filter(part => !rules.some(({ rule }) => isCoveredByRule(rule, part)))
  if (missing.length) {
    throw createForbidden(
      type,
      object.metadata.name ?? '',
      `user ${JSON.stringify(user.name)} (groups=[${user.groups.map(group => JSON.stringify(group)).join(' ')}]) ` +
        `is attempting to grant RBAC permissions not currently held:\n${compactRules(missing).join('\n')}`,
    )
  }
}
