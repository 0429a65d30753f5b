/**
 * The whole way of a request: who is it, may he, and then what the path and the verb ask for.
 *
 * Models staging/src/k8s.io/apiserver/pkg/server/config.go (DefaultBuildHandlerChain) and pkg/endpoints/installer.go
 */
import type { ApiServerConfig, Context, Target } from './context.ts'
import type { Flow } from './flow.ts'
import type { ResourceType } from './registry/resource-type.ts'
import type { ApiRequest } from './requests.ts'
import type { ApiResponse } from './status.ts'
import type { Printer } from './tables/kinds.ts'
import { prefixEnd } from '../etcd/kv.ts'
import { createToken } from './account-token.ts'
import { patchOrApply } from './apply.ts'
import { authenticate, impersonate } from './authentication.ts'
import { askedBy, authorize } from './authorization.ts'
import { asNewerRequest, inOlderAnswer, isOlderScaler } from './autoscaling.ts'
import { bind } from './binding.ts'
import { create } from './create.ts'
import { customType, definitions } from './custom/kinds.ts'
import { remove, removeCollection } from './delete.ts'
import { asCoreRequest, eventsGroup, inEventsGroupAnswer } from './events.ts'
import { evict } from './eviction.ts'
import { exec } from './exec.ts'
import { cachedList, enter, note, serve, txn } from './flow.ts'
import { get, list } from './list.ts'
import { logs } from './logs.ts'
import { formOf } from './negotiation.ts'
import { openWatch } from './open-watch.ts'
import { outside } from './outside.ts'
import { portForward, proxy } from './proxy.ts'
import { storeOf } from './registry/resource-type.ts'
import { findResource, resourceNamed } from './registry/resources.ts'
import { requestInfo } from './requests.ts'
import { reviewOf } from './reviews.ts'
import { scale } from './scale.ts'
import { methodNotAllowed, noSuchResource, notModelled, Refusal } from './status.ts'
import { inForm } from './tables/table.ts'
import { answerUnserved, expectOwnObjects, refuseSubresource } from './unserved.ts'
import { update } from './update.ts'

type Handler = (target: Target) => Flow<ApiResponse>

const ofOne: Record<string, Handler> = { GET: get, PUT: update, PATCH: patchOrApply, DELETE: remove }
const ofMany: Record<string, Handler> = { GET: list, POST: create, DELETE: removeCollection }
const ofSubresource: Record<string, Record<string, Handler>> = {
  status: { GET: get, PUT: update, PATCH: patchOrApply },
  binding: { POST: bind },
  token: { POST: createToken },
  eviction: { POST: evict },
  finalize: { PUT: update },
  log: { GET: logs },
  exec: { GET: exec, POST: exec },
  portforward: { GET: portForward },
  proxy: { GET: proxy, POST: proxy, PUT: proxy, PATCH: proxy, DELETE: proxy },
  scale,
}

function handlerOf(target: Target): Handler {
  const { type, info, request } = target
  const { name, subresource, verb } = info
  if (subresource && !type.subresources.includes(subresource))
    refuseSubresource(info)
  if (
    name
    && type.namespaced !== Boolean(info.namespace)
    && type.resource !== 'namespaces'
    && verb !== 'list'
    && verb !== 'watch'
  ) {
    throw noSuchResource()
  }
  if (!type.namespaced && info.namespace && type.resource !== 'namespaces')
    throw noSuchResource()
  const named = name && verb !== 'list' && verb !== 'watch'
  const handlers = subresource ? ofSubresource[subresource]! : named ? ofOne : ofMany
  const handler = verb === 'watch' ? openWatch : handlers[request.method]
  if (
    !handler
    || (handler === removeCollection && !type.deleteCollection)
    || (!named && type.namespaced && !info.namespace && request.method !== 'GET')
  ) {
    throw methodNotAllowed()
  }
  return handler
}

/** The kind of definitions, or one that somebody has defined: their objects are cached from now on. */
function* definedType(info: Context['info']): Flow<ResourceType | undefined> {
  const isDefinition
    = info.group === definitions.group && info.resource === definitions.resource && info.version === definitions.version
  const type = isDefinition
    ? definitions
    : customType(
        info,
        (yield* cachedList(storeOf(definitions))).map(({ object }) => object),
      )
  if (type)
    yield* serve(storeOf(type))
  return type
}

/** A definition is gone, and with it whatever was made by it. */
function* forgetObjects(name: string): Flow<void> {
  const [plural, ...group] = name.split('.')
  const key = `/registry/${group.join('.')}/${plural}/`
  yield* txn({ success: [{ deleteRange: { key, rangeEnd: prefixEnd(key) } }] })
}

/** What a kind's storage answers. */
function* ofResource(context: Context): Flow<ApiResponse> {
  const { info, request } = context
  if (info.resource === 'bindings' && !info.group && request.method === 'POST' && !info.name && info.namespace)
    return yield* bind({ ...context, type: resourceNamed('pods') })
  const review = reviewOf(context)
  if (review)
    return yield* review
  const type = findResource(info) ?? (yield* definedType(info))
  if (!type)
    return yield* answerUnserved(context)
  const target: Target = { ...context, type }
  const handler = handlerOf(target)
  expectOwnObjects(target)
  const answer = yield* handler(target)
  if (type === definitions && request.method === 'DELETE' && info.name)
    yield* forgetObjects(info.name)
  if (type.warning && !answer.watch)
    answer.headers = { ...answer.headers, warning: [...[answer.headers?.warning ?? []].flat(), type.warning] }
  return answer
}

function* ownPrinter(info: Context['info']): Flow<Printer | undefined> {
  return findResource(info)
    ? undefined
    : customType(
      info,
      (yield* cachedList(storeOf(definitions))).map(({ object }) => object),
    )?.printer
}

function* dispatch({ request, info, config, now }: Omit<Context, 'user'>): Flow<ApiResponse> {
  if (info.odd)
    notModelled(info.odd)
  yield* enter('authentication')
  const self = yield* authenticate(request, config, now)
  const user = yield* impersonate(self, request, askedBy({ request, info }), config)
  const context = { request, info, config, now, user }
  yield* note({ user })
  yield* enter('authorization')
  yield* note({ reason: yield* authorize(user, context) })
  if (!info.isResource)
    return yield* outside(context)
  if (!['GET', 'POST', 'PUT', 'PATCH', 'DELETE'].includes(request.method))
    throw methodNotAllowed()
  const form = formOf(request, info.query)
  const newer = info.group === eventsGroup && info.resource === 'events'
  const older = isOlderScaler(info)
  const answer = yield* ofResource(
    newer ? { ...context, ...asCoreRequest(context) } : older ? { ...context, ...asNewerRequest(context) } : context,
  )
  if (form && typeof answer.body !== 'string')
    return { ...answer, body: inForm(answer.body, info.resource, form, now, (yield* ownPrinter(info))) }
  return newer ? inEventsGroupAnswer(answer) : older ? inOlderAnswer(answer) : answer
}

/** Handles a request: the flow ends with the answer, refusals among them. */
export function* handleRequest(request: ApiRequest, config: ApiServerConfig, now: number): Flow<ApiResponse> {
  try {
    return yield* dispatch({ request, info: requestInfo(request), config, now })
  }
  catch (error) {
    if (error instanceof Refusal)
      return error.response
    throw error
  }
}
