import type { ResourceType } from './registry/resource-type.ts'
/**
 * The handler chain: authentication, authorization, then routing by path and verb.
 * Models staging/src/k8s.io/apiserver/pkg/server/config.go (DefaultBuildHandlerChain) and pkg/endpoints/installer.go
 */
import type { ApiServerConfig, RequestContext, ResourceContext } from './request-context.ts'
import type { Flow } from './request-effects.ts'
import type { ApiRequest } from './request-info.ts'
import type { ApiResponse } from './status-errors.ts'
import type { TablePrinter } from './tables/printers.ts'
import { getPrefixRangeEnd } from '../etcd/kv.ts'
import { routeReview } from './access-reviews.ts'
import { authenticate, impersonate } from './authentication.ts'
import { authorize, getAuthorizerAttributes } from './authorization.ts'
import { isAutoscalingV1Request, toAutoscalingV1Response, toAutoscalingV2Request } from './autoscaling-conversion.ts'
import { handleBinding } from './binding.ts'
import { handleCreate } from './create.ts'
import { customResourceDefinitions, findCustomType } from './custom/custom-resources.ts'
import { handleDelete, handleDeleteCollection } from './delete.ts'
import { eventsGroup, toCoreEventRequest, toEventsV1Response } from './event-conversion.ts'
import { handleEviction } from './eviction.ts'
import { handleExec } from './exec.ts'
import { handleGet, handleList } from './list.ts'
import { handleLogs } from './logs.ts'
import { negotiateResponseFormat } from './negotiation.ts'
import { handleNonResourceRequest } from './non-resource-paths.ts'
import { handleWatch } from './open-watch.ts'
import { handlePodMetrics, metricsGroup } from './pod-metrics.ts'
import { handlePortForward, handleProxy } from './proxy.ts'
import { getStoreName } from './registry/resource-type.ts'
import { findResource, getResourceType } from './registry/resources.ts'
import { ensureCache, enterStage, listCached, recordDetails, runTxn } from './request-effects.ts'
import { getRequestInfo } from './request-info.ts'
import { scaleHandlers } from './scale.ts'
import { handlePatchOrApply } from './server-side-apply.ts'
import { createToken } from './service-account-token.ts'
import { createMethodNotAllowed, createResourceNotFound, StatusError, throwNotModelled } from './status-errors.ts'
import { convertResponse } from './tables/convert-to-table.ts'
import { assertObjectsModelled, handleUnservedResource, rejectSubresource } from './unserved-resources.ts'
import { handleUpdate } from './update.ts'

type ResourceHandler = (target: ResourceContext) => Flow<ApiResponse>

const objectHandlers: Record<string, ResourceHandler> = {
  GET: handleGet,
  PUT: handleUpdate,
  PATCH: handlePatchOrApply,
  DELETE: handleDelete,
}
const collectionHandlers: Record<string, ResourceHandler> = {
  GET: handleList,
  POST: handleCreate,
  DELETE: handleDeleteCollection,
}
const subresourceHandlers: Record<string, Record<string, ResourceHandler>> = {
  status: { GET: handleGet, PUT: handleUpdate, PATCH: handlePatchOrApply },
  binding: { POST: handleBinding },
  token: { POST: createToken },
  eviction: { POST: handleEviction },
  finalize: { PUT: handleUpdate },
  log: { GET: handleLogs },
  exec: { GET: handleExec, POST: handleExec },
  portforward: { GET: handlePortForward },
  proxy: { GET: handleProxy, POST: handleProxy, PUT: handleProxy, PATCH: handleProxy, DELETE: handleProxy },
  scale: scaleHandlers,
}

function resolveHandler(target: ResourceContext): ResourceHandler {
  const { type, info, request } = target
  const { name, subresource, verb } = info
  if (subresource && !type.subresources.includes(subresource)) rejectSubresource(info)
  if (
    name &&
    type.namespaced !== Boolean(info.namespace) &&
    type.resource !== 'namespaces' &&
    verb !== 'list' &&
    verb !== 'watch'
  ) {
    throw createResourceNotFound()
  }
  if (!type.namespaced && info.namespace && type.resource !== 'namespaces') throw createResourceNotFound()
  const isNamed = name && verb !== 'list' && verb !== 'watch'
  const handlers = subresource ? subresourceHandlers[subresource]! : isNamed ? objectHandlers : collectionHandlers
  const handler = verb === 'watch' ? handleWatch : handlers[request.method]
  if (
    !handler ||
    (handler === handleDeleteCollection && !type.deleteCollection) ||
    (!isNamed && type.namespaced && !info.namespace && request.method !== 'GET')
  ) {
    throw createMethodNotAllowed()
  }
  return handler
}

/** Resolves the CRD type or a custom resource type, and starts its cache. */
function* resolveCustomType(info: RequestContext['info']): Flow<ResourceType | undefined> {
  const isDefinition =
    info.group === customResourceDefinitions.group &&
    info.resource === customResourceDefinitions.resource &&
    info.version === customResourceDefinitions.version
  const type = isDefinition
    ? customResourceDefinitions
    : findCustomType(
        info,
        (yield* listCached(getStoreName(customResourceDefinitions))).map(({ object }) => object),
      )
  if (type) yield* ensureCache(getStoreName(type))
  return type
}

/** Deletes all custom objects of a deleted definition. */
function* deleteCustomObjects(name: string): Flow<void> {
  const [plural, ...group] = name.split('.')
  const key = `/registry/${group.join('.')}/${plural}/`
  yield* runTxn({ success: [{ deleteRange: { key, rangeEnd: getPrefixRangeEnd(key) } }] })
}

/** Routes a request to its resource's handler. */
function* handleResourceRequest(context: RequestContext): Flow<ApiResponse> {
  const { info, request } = context
  if (info.resource === 'bindings' && !info.group && request.method === 'POST' && !info.name && info.namespace)
    return yield* handleBinding({ ...context, type: getResourceType('pods') })
  if (info.group === metricsGroup) return yield* handlePodMetrics(context)
  const review = routeReview(context)
  if (review) return yield* review
  const type = findResource(info) ?? (yield* resolveCustomType(info))
  if (!type) return yield* handleUnservedResource(context)
  const target: ResourceContext = { ...context, type }
  const handler = resolveHandler(target)
  assertObjectsModelled(target)
  const response = yield* handler(target)
  if (type === customResourceDefinitions && request.method === 'DELETE' && info.name)
    yield* deleteCustomObjects(info.name)
  if (type.warning && !response.watch)
    response.headers = { ...response.headers, warning: [...[response.headers?.warning ?? []].flat(), type.warning] }
  return response
}

function* findCustomPrinter(info: RequestContext['info']): Flow<TablePrinter | undefined> {
  return findResource(info)
    ? undefined
    : findCustomType(
        info,
        (yield* listCached(getStoreName(customResourceDefinitions))).map(({ object }) => object),
      )?.printer
}

/** Returns the converters for a request whose API version differs from the stored one. */
function findConversion(info: RequestContext['info']) {
  if (info.group === eventsGroup && info.resource === 'events')
    return { convertRequest: toCoreEventRequest, convertResponse: toEventsV1Response }
  if (isAutoscalingV1Request(info))
    return { convertRequest: toAutoscalingV2Request, convertResponse: toAutoscalingV1Response }
  return undefined
}

function* dispatch({ request, info, config, now }: Omit<RequestContext, 'user'>): Flow<ApiResponse> {
  if (info.unmodelled) throwNotModelled(info.unmodelled)
  yield* enterStage('authentication')
  const self = yield* authenticate(request, config, now)
  const user = yield* impersonate(self, request, getAuthorizerAttributes({ request, info }), config)
  const context = { request, info, config, now, user }
  yield* recordDetails({ user })
  yield* enterStage('authorization')
  yield* recordDetails({ reason: yield* authorize(user, context) })
  if (!info.isResource) return yield* handleNonResourceRequest(context)
  if (!['GET', 'POST', 'PUT', 'PATCH', 'DELETE'].includes(request.method)) throw createMethodNotAllowed()
  const format = negotiateResponseFormat(request, info.query)
  const conversion = findConversion(info)
  const response = yield* handleResourceRequest({ ...context, ...conversion?.convertRequest(context) })
  if (format && typeof response.body !== 'string') {
    if (format.as === 'Table' && response.body?.kind === 'Scale')
      throwNotModelled('the scale subresource as a table. Use -o yaml')
    const printer = yield* findCustomPrinter(info)
    return { ...response, body: convertResponse(response.body, info.resource, format, now, printer) }
  }
  return conversion ? conversion.convertResponse(response) : response
}

/** Handles a request. A StatusError becomes the response. */
export function* handleRequest(request: ApiRequest, config: ApiServerConfig, now: number): Flow<ApiResponse> {
  try {
    return yield* dispatch({ request, info: getRequestInfo(request), config, now })
  } catch (error) {
    if (error instanceof StatusError) return error.response
    throw error
  }
}
