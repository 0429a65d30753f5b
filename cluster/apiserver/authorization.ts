/**
 * RBAC: whether some role that is bound to the user or to one of its groups allows the request.
 *
 * Models plugin/pkg/auth/authorizer/rbac/rbac.go
 */
import type { ApiServerConfig, Context, User } from './context.ts'
import type { Flow } from './flow.ts'
import type { Asked } from './requests.ts'
import { mastersGroup } from './context.ts'
import { ruleAllows, rulesFor, startingReason } from './roles.ts'
import { failure, forbidden } from './status.ts'

export interface Decision { allowed: boolean, reason: string }

/** Whether the user may, and why, as the audit log has it; '' where no reason is known. */
export function* decide(user: User, asked: Asked, { authorization }: ApiServerConfig): Flow<Decision> {
  if (authorization === 'AlwaysAllow' || user.groups.includes(mastersGroup))
    return { allowed: true, reason: '' }
  const starting = startingReason(user, asked)
  if (starting !== undefined)
    return { allowed: true, reason: starting }
  const { rules, missing } = yield* rulesFor(user, asked.namespace)
  const own = rules.find(({ rule }) => ruleAllows(rule, asked))
  if (own)
    return { allowed: true, reason: own.because }
  return {
    allowed: false,
    reason: missing.length ? `RBAC: ${missing.length > 1 ? `[${missing.join(', ')}]` : missing[0]}` : '',
  }
}

/** The refusal, in the words that every client knows. */
export function refuse(
  user: User,
  { isResource, verb, group, resource, subresource, namespace, name, path }: Asked,
  why = '',
): Error {
  const reason = why && `: ${why}`
  if (!isResource)
    return failure(403, `forbidden: User "${user.name}" cannot ${verb} path "${path}"${reason}`, 'Forbidden', {})
  const what = subresource ? `${resource}/${subresource}` : resource
  const where = namespace ? `in the namespace "${namespace}"` : 'at the cluster scope'
  return forbidden(
    { resource, group, kind: '' },
    name,
    `User "${user.name}" cannot ${verb} resource "${what}" in API group "${group}" ${where}${reason}`,
  )
}

/** What a request asks the authorizer. */
export function askedBy({ info, request }: Pick<Context, 'info' | 'request'>): Asked {
  return info.isResource ? info : { ...info, verb: request.method.toLowerCase() }
}

/** Why the request is allowed. @throws 403 when nothing allows it */
export function* authorize(user: User, context: Context): Flow<string> {
  const asked = askedBy(context)
  const { allowed, reason } = yield* decide(user, asked, context.config)
  if (!allowed)
    throw refuse(user, asked, reason)
  return reason
}
