/**
 * Non-resource paths: health, version, discovery and OpenAPI.
 * Models staging/src/k8s.io/apiserver/pkg/server/{healthz,routes}
 */
import type { RequestContext } from './request-context.ts'
import type { Flow } from './request-effects.ts'
import type { ApiResponse } from './status-errors.ts'
import { buildCatalog } from './discovery/catalog.ts'
import { aggregatedType, buildAggregatedDiscovery, getDiscoveryDocument } from './discovery/discovery.ts'
import { getOpenApiResponse } from './discovery/openapi.ts'
import { version } from './discovery/version.ts'
import { handleHealthCheck, isHealthCheck } from './health-checks.ts'
import { acceptsAggregatedDiscovery } from './negotiation.ts'
import { listCached } from './request-effects.ts'
import { createMethodNotAllowed, throwNotModelled } from './status-errors.ts'

function createTextResponse(status: number, body: string, type = 'text/plain; charset=utf-8'): ApiResponse {
  return {
    status,
    body,
    headers: { 'content-type': type },
  }
}
const createNotFoundResponse = () => createTextResponse(404, '404 page not found\n')

/** Paths that only a real server serves. */
const unmodelledPaths =
  /^\/(?:$|(?:metrics|logs|debug|swagger|\.well-known|flagz|statusz|openid|healthz|livez|readyz|openapi\/v2\/.+)(?:\/|$))/

export function* handleNonResourceRequest({ info: { path, query }, request }: RequestContext): Flow<ApiResponse> {
  const { method } = request
  if (isHealthCheck(path))
    return method === 'GET'
      ? yield* handleHealthCheck({ path, query })
      : throwNotModelled(`${method} of a health check`)
  const definitions = (yield* listCached('customresourcedefinitions')).map(({ object }) => object)
  const all = buildCatalog(definitions)
  const found = /^\/version\/?$/.test(path)
    ? version
    : /^\/apis?(?:\/|$)/.test(path)
      ? getDiscoveryDocument(path, all)
      : undefined
  if (found && method !== 'GET') throw createMethodNotAllowed()
  if (found && /^\/apis?\/?$/.test(path) && acceptsAggregatedDiscovery(request))
    return { status: 200, body: buildAggregatedDiscovery(path, all), headers: { 'content-type': aggregatedType } }
  if (found) return { status: 200, body: found }
  if (path.startsWith('/openapi/v3')) return getOpenApiResponse(path, definitions) ?? createNotFoundResponse()
  // An empty protobuf OpenAPI v2 document. kubectl falls back to it for kinds that aren't in v3.
  if (path === '/openapi/v2' && method === 'GET')
    return createTextResponse(200, '\n\u00032.0', 'application/com.github.proto-openapi.spec.v2.v1.0+protobuf')
  return unmodelledPaths.test(path) ? throwNotModelled(`the path ${path}`) : createNotFoundResponse()
}
