/**
 * A request and what it asks: verb, resource, namespace, name, query.
 *
 * Models staging/src/k8s.io/apiserver/pkg/endpoints/request/requestinfo.go
 */

/** A request as a client sends it: a JSON value as body, or a text sent verbatim. Header names in lower case. */
export interface ApiRequest {
  method: string
  path: string
  headers?: Record<string, string>
  body?: unknown
}

/** What kind of object a body must be. */
export interface Expected { kind: string, apiVersion: string }

type Verb = 'get' | 'list' | 'watch' | 'create' | 'update' | 'patch' | 'delete' | 'deletecollection'

/** What an authorizer is asked. Outside of resources `verb` is the method in lower case. */
export interface Asked {
  isResource: boolean
  verb: string
  path: string
  group: string
  resource: string
  subresource: string
  namespace: string
  name: string
}

/** What a path asks. Outside of resources only `path` and `query` are set. */
export interface RequestInfo extends Asked {
  verb: Verb
  query: Record<string, string>
  version: string
  /** What about it the model doesn't imitate: the answer is 501. */
  odd?: string
}

/** `namespaces/NAME/x` is a subresource only for these; all else lies inside the namespace. */
const namespaceSubresources = new Set(['status', 'finalize'])
const verbs: Record<string, [one: Verb, many: Verb]> = {
  GET: ['get', 'list'],
  POST: ['create', 'create'],
  PUT: ['update', 'update'],
  PATCH: ['patch', 'patch'],
  DELETE: ['delete', 'deletecollection'],
}

/** The text without its escapes; as it is, where they are ill-formed. */
function decoded(part: string): string {
  if (!part.includes('%'))
    return part
  try {
    return decodeURIComponent(part)
  }
  catch {
    return part
  }
}

function isWellFormed(text: string): boolean {
  try {
    return !text.includes('%') || decodeURIComponent(text) !== undefined
  }
  catch {
    return false
  }
}

function queryOf(text: string): Record<string, string> {
  if (!text)
    return {}
  const pairs = text.split('&').filter(Boolean).map((pair) => {
    const [key = '', ...value] = pair.split('=')
    return [key, value.join('=')].map(part => decoded(part.replaceAll('+', ' '))) as [string, string]
  })
  // Of a repeated parameter the first one counts.
  return Object.fromEntries(pairs.reverse())
}

/** The name that a field selector asks for, if it is that plain: RBAC may allow it. */
export function selectedName(query: Record<string, string>): string {
  return /(?:^|,)metadata\.name==?([^,=!]+)(?:,|$)/.exec(query.fieldSelector ?? '')?.[1] ?? ''
}

/** As Go reads a flag in a query: whatever isn't false is true. */
export function isTrue(text: string | undefined): boolean {
  return text !== undefined && text !== '0' && text.toLowerCase() !== 'false'
}

/** What requests in hand ask, so that each path is read once. */
const read = new WeakMap<ApiRequest, RequestInfo>()

/** Reads method and path. It never throws: whoever only tells of a request asks it too. */
export function requestInfo(request: ApiRequest): RequestInfo {
  let info = read.get(request)
  if (!info)
    read.set(request, info = readRequest(request))
  return info
}

/** The request with more headers: it asks the same. */
export function withHeaders(request: ApiRequest, headers: Record<string, string>): ApiRequest {
  const more = { ...request, headers }
  const info = read.get(request)
  if (info)
    read.set(more, info)
  return more
}

function readRequest({ method, path: full }: ApiRequest): RequestInfo {
  const [path = '', search = ''] = full.split('?')
  const query = queryOf(search)
  const parts = path.split('/').filter(Boolean).map(decoded)
  const info: RequestInfo = {
    isResource: false,
    verb: verbs[method]?.[0] ?? 'get',
    path,
    query,
    group: '',
    version: '',
    resource: '',
    subresource: '',
    namespace: '',
    name: '',
  }
  if (!isWellFormed(full))
    info.odd = 'an ill-formed escape'
  const core = parts[0] === 'api'
  if (!core && parts[0] !== 'apis')
    return info
  // One slash at the end changes nothing.
  if (path.includes('//'))
    info.odd = 'an empty part of a path'
  const rest = parts.slice(core ? 2 : 3)
  if (!rest.length || !parts[core ? 1 : 2])
    return info
  info.isResource = true
  info.group = core ? '' : parts[1]!
  info.version = core ? parts[1]! : parts[2]!
  const old = rest[0] === 'watch'
  if (old)
    rest.shift()
  if (rest[0] === 'namespaces' && rest.length > 1) {
    info.namespace = rest[1]!
    if (rest.length > 2 && !namespaceSubresources.has(rest[2]!))
      rest.splice(0, 2)
  }
  [info.resource = '', info.name = '', info.subresource = ''] = rest
  // Behind `proxy` stands the path that a pod's own program is asked for.
  if ((rest.length > 3 && info.subresource !== 'proxy') || (old && info.name))
    info.odd = 'a path so long'
  const [one, many] = verbs[method] ?? ['get', 'list']
  info.verb = info.name ? one : many
  if (info.verb === 'list') {
    info.name = selectedName(query)
    if (old || isTrue(query.watch))
      info.verb = 'watch'
  }
  return info
}
