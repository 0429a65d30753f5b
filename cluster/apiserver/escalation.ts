/**
 * Nobody may grant what he hasn't: who writes a role must have all that it allows, who binds one too.
 *
 * Models pkg/registry/rbac/{role,rolebinding}/policybased/storage.go and
 * pkg/registry/rbac/validation/{rule,policy_compact}.go
 */
import type { Target, User } from './context.ts'
import type { Flow } from './flow.ts'
import type { Doc } from './status.ts'
import { decide } from './authorization.ts'
import { mastersGroup } from './context.ts'
import { same } from './plain-data.ts'
import { rulesFor, rulesOf } from './roles.ts'
import { forbidden } from './status.ts'

const rbacGroup = 'rbac.authorization.k8s.io'

/** A rule's smallest parts: one verb on one resource (of one name), or on one path. */
function partsOf({ verbs = [], apiGroups = [], resources = [], resourceNames = [], nonResourceURLs = [] }: Doc): Doc[] {
  const names: (string | undefined)[] = resourceNames.length ? resourceNames : [undefined]
  const onResources = apiGroups.flatMap((group: string) =>
    resources.flatMap((resource: string) =>
      names.flatMap(name =>
        verbs.map((verb: string) => ({
          apiGroups: [group],
          resources: [resource],
          ...(name !== undefined && { resourceNames: [name] }),
          verbs: [verb],
        })))))
  return [
    ...onResources,
    ...nonResourceURLs.flatMap((url: string) =>
      verbs.map((verb: string) => ({ nonResourceURLs: [url], verbs: [verb] }))),
  ]
}

const covers = (own: string[] = [], wanted: string) => own.includes('*') || own.includes(wanted)

function ruleCovers(own: Doc, part: Doc): boolean {
  if (!covers(own.verbs, part.verbs[0]))
    return false
  if (part.nonResourceURLs) {
    return Boolean(
      own.nonResourceURLs?.some(
        (url: string) =>
          url === '*'
          || url === part.nonResourceURLs[0]
          || (url.endsWith('*') && part.nonResourceURLs[0].startsWith(url.slice(0, -1))),
      ),
    )
  }
  const [resource] = part.resources
  const subresource = resource.split('/')[1]
  return covers(own.apiGroups, part.apiGroups[0])
    && (covers(own.resources, resource) || Boolean(subresource && own.resources?.includes(`*/${subresource}`)))
    && (!own.resourceNames?.length || Boolean(part.resourceNames && own.resourceNames.includes(part.resourceNames[0])))
}

function list(name: string, values?: string[]) {
  return values?.length ? [`${name}:[${values.map(each => JSON.stringify(each)).join(' ')}]`] : []
}

function shown({ apiGroups, resources, nonResourceURLs, resourceNames, verbs }: Doc): string {
  const lists = [
    ...list('APIGroups', apiGroups),
    ...list('Resources', resources),
    ...list('NonResourceURLs', nonResourceURLs),
    ...list('ResourceNames', resourceNames),
    ...list('Verbs', verbs),
  ].join(', ')
  return `{${lists}}`
}

/** What is missing, a line a resource. */
function compact(parts: Doc[]): string[] {
  const lines = new Map<string, Doc>()
  for (const { verbs, ...what } of parts) {
    const key = what.nonResourceURLs ? JSON.stringify([what, verbs]) : JSON.stringify(what)
    const line = lines.get(key)
    lines.set(key, line ? { ...line, verbs: [...line.verbs, ...verbs] } : { ...what, verbs })
  }
  return [...lines.values()].map(shown).sort()
}

/** Whether the user has been given the right to grant whatever he likes. */
function* mayGrant(user: User, verb: string, resource: string, name: string, { info, config }: Target): Flow<boolean> {
  return (yield* decide(user, { ...info, verb, resource, name, subresource: '', isResource: true }, config)).allowed
}

/** @throws 403 naming what a role, or the role of a binding, allows beyond the user's own rights */
export function* refuseEscalation(target: Target, object: Doc, old?: Doc): Flow<void> {
  const { type, config, user, info } = target
  if (type.group !== rbacGroup || config.authorization !== 'RBAC' || user.groups.includes(mastersGroup))
    return
  const { roleRef } = object
  if (old && same([object.rules, roleRef, object.subjects], [old.rules, old.roleRef, old.subjects]))
    return
  const free = roleRef
    ? yield* mayGrant(user, 'bind', `${String(roleRef.kind).toLowerCase()}s`, roleRef.name, target)
    : yield* mayGrant(user, 'escalate', type.resource, object.metadata.name ?? '', target)
  if (free)
    return
  const granted: Doc[] = roleRef ? (yield* rulesOf(object, info.namespace)) ?? [] : object.rules ?? []
  const { rules } = yield* rulesFor(user, info.namespace)
  const missing = granted.flatMap(partsOf).filter(part => !rules.some(({ rule }) => ruleCovers(rule, part)))
  if (missing.length) {
    throw forbidden(
      type,
      object.metadata.name ?? '',
      `user ${JSON.stringify(user.name)} (groups=[${user.groups.map(group => JSON.stringify(group)).join(' ')}]) `
      + `is attempting to grant RBAC permissions not currently held:\n${compact(missing).join('\n')}`,
    )
  }
}
