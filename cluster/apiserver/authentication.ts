/** Models staging/src/k8s.io/apiserver/pkg/endpoints/filters/{authentication,impersonation}.go */
import type { ApiServerConfig, User } from './context.ts'
import type { Flow } from './flow.ts'
import type { ApiRequest, Asked } from './requests.ts'
import { accountOf } from './account-token.ts'
import { decide, refuse } from './authorization.ts'
import { notModelled, unauthorized } from './status.ts'

const known = 'system:authenticated'
const anonymous: User = { name: 'system:anonymous', groups: ['system:unauthenticated'] }

/** The token of an authorization header, if it has one. */
export function bearerToken(authorization = ''): string | undefined {
  const [scheme = '', token] = authorization.trim().split(' ')
  if (scheme.toLowerCase() !== 'bearer')
    return undefined
  return token === '' ? notModelled('spaces before a token') : token
}

/** Who sends this request. @throws 401 for a token that nobody has */
export function* authenticate({ headers = {} }: ApiRequest, config: ApiServerConfig, now: number): Flow<User> {
  const { authorization } = headers
  const token = bearerToken(authorization)
  if (token) {
    const user = config.tokens[token] ?? (yield* accountOf(token, now))
    if (!user)
      throw unauthorized()
    return user
  }
  if (config.certificate && authorization === undefined)
    return config.certificate
  if (!config.anonymous)
    throw unauthorized()
  return anonymous
}

/** Who the request is made as: somebody else, if its headers say so and the user may. @throws 403 */
export function* impersonate(
  user: User,
  { headers = {} }: ApiRequest,
  asked: Asked,
  config: ApiServerConfig,
): Flow<User> {
  const name = headers['impersonate-user']
  const groups = (headers['impersonate-group'] ?? '').split(',').map(each => each.trim()).filter(Boolean)
  if (name === undefined) {
    return groups.length || Object.keys(headers).some(each => each.startsWith('impersonate-'))
      ? notModelled('impersonation without a user')
      : user
  }
  const subject = { ...asked, isResource: true, verb: 'impersonate', group: '', subresource: '', namespace: '' }
  const wanted = [['users', name], ...groups.map(group => ['groups', group])] as const
  for (const [resource, each] of wanted) {
    if (!(yield* decide(user, { ...subject, resource, name: each }, config)).allowed)
      throw refuse(user, { ...asked, verb: `impersonate-on:user-info:${asked.verb}` })
  }
  const account = /^system:serviceaccount:([^:]+):/.exec(name)
  const own = account && !groups.length ? ['system:serviceaccounts', `system:serviceaccounts:${account[1]}`] : groups
  return { name, groups: [...own.filter(group => group !== known), known] }
}
