/**
 * Resolves RBAC rules from default and user-defined roles and bindings.
 * Models plugin/pkg/auth/authorizer/rbac/rbac.go and pkg/registry/rbac/validation/rule.go
 */
import type { PolicyRule, Role, RoleBinding } from '../objects.ts'
import type { UserInfo } from './request-context.ts'
import type { Flow } from './request-effects.ts'
import type { AuthorizerAttributes } from './request-info.ts'
import { bootstrapBindings, bootstrapRoles } from './bootstrap-policy.ts'
import { getCached, listCached } from './request-effects.ts'

const hasValueOrWildcard = (list: string[] = [], value: string) => list.includes('*') || list.includes(value)

function createPathMatcher(path: string) {
  return (each: string) => each === '*' || each === path || (each.endsWith('*') && path.startsWith(each.slice(0, -1)))
}

export function isAllowedByRule(
  rule: PolicyRule,
  { isResource, verb, group, resource, subresource, name, path }: AuthorizerAttributes,
): boolean {
  if (!isResource)
    return hasValueOrWildcard(rule.verbs, verb) && Boolean(rule.nonResourceURLs?.some(createPathMatcher(path)))
  const combinedResource = subresource ? `${resource}/${subresource}` : resource
  return (
    hasValueOrWildcard(rule.verbs, verb) &&
    hasValueOrWildcard(rule.apiGroups, group) &&
    (hasValueOrWildcard(rule.resources, combinedResource) ||
      Boolean(subresource && rule.resources?.includes(`*/${subresource}`))) &&
    (!rule.resourceNames?.length || rule.resourceNames.includes(name))
  )
}

/** Returns the binding's subject that matches the user, formatted like the authorizer does. */
function findMatchingSubject({ subjects = [], metadata }: RoleBinding, user: UserInfo): string | undefined {
  for (const { kind, name, namespace = metadata.namespace } of subjects) {
    if (kind === 'User' ? name === user.name : kind === 'Group' && user.groups.includes(name))
      return `${kind} "${name}"`
    if (kind === 'ServiceAccount' && user.name === `system:serviceaccount:${namespace}:${name}`)
      return `ServiceAccount "${name}/${namespace}"`
  }
  return undefined
}

/** Returns the rules of a binding's role, or undefined if the role doesn't exist. */
export function* getRoleRules({ kind, name }: RoleBinding['roleRef'], namespace: string): Flow<Role['rules']> {
  const role =
    kind === 'Role'
      ? yield* getCached<Role>('roles', namespace, name)
      : yield* getCached<Role>('clusterroles', '', name)
  return role ? (role.rules ?? []) : kind === 'ClusterRole' ? bootstrapRoles.get(name)?.rules : undefined
}

function formatAllowReason({ kind, metadata: { name, namespace }, roleRef }: RoleBinding, subject: string): string {
  return (
    `RBAC: allowed by ${kind} "${name}${namespace ? `/${namespace}` : ''}" ` +
    `of ${roleRef.kind} "${roleRef.name}" to ${subject}`
  )
}

/** Controller managers. Upstream, each of their controllers has its own role; here they share one user. */
const managers = new Set(['system:kube-controller-manager', 'system:cloud-controller-manager'])

/**
 * Returns the reason if a default role allows the request. It reads no cache, because component requests are so
 * frequent.
 */
export function getBootstrapAllowReason(user: UserInfo, attributes: AuthorizerAttributes): string | undefined {
  if (managers.has(user.name))
    return `RBAC: allowed by ClusterRoleBinding "${user.name}" of ClusterRole "${user.name}" to User "${user.name}"`
  const isAllowedByRole = (role: string) =>
    bootstrapRoles.get(role)!.rules!.some(rule => isAllowedByRule(rule, attributes))
  // Nodes are authorized by the Node authorizer, which gives no reason.
  if (user.name.startsWith('system:node:') && isAllowedByRole('system:node')) return ''
  for (const binding of bootstrapBindings) {
    const subject = findMatchingSubject(binding, user)
    if (subject && isAllowedByRole(binding.roleRef.name)) return formatAllowReason(binding, subject)
  }
  return undefined
}

/** A user's rule, and the binding that grants it. */
export interface BoundRule {
  rule: PolicyRule
  reason: string
}

/** Returns the user's rules in a namespace ('' for cluster scope), and errors for bound roles that don't exist. */
export function* getUserRules(user: UserInfo, namespace: string): Flow<{ rules: BoundRule[]; missing: string[] }> {
  const clusterBindings = yield* listCached<RoleBinding>('clusterrolebindings')
  const namespaceBindings = namespace ? yield* listCached<RoleBinding>('rolebindings', namespace) : []
  const rules: BoundRule[] = []
  const missing: string[] = []
  for (const { object } of [...clusterBindings, ...namespaceBindings]) {
    const subject = findMatchingSubject(object, user)
    if (!subject) continue
    const { roleRef } = object
    const found = yield* getRoleRules(roleRef, namespace)
    if (!found) missing.push(`${roleRef.kind.toLowerCase()}.rbac.authorization.k8s.io "${roleRef.name}" not found`)
    for (const rule of found ?? []) rules.push({ rule, reason: formatAllowReason(object, subject) })
  }
  return { rules, missing }
}
