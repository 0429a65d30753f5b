/**
 * Events of the newer group, as the scheduler writes them: stored as core events, told in the group's own words.
 *
 * Models pkg/apis/events/v1/conversion.go
 */
import type { Context } from './context.ts'
import type { ApiResponse, Doc } from './status.ts'
import { decode } from './schema/decode.ts'
import { notModelled } from './status.ts'

export const eventsGroup = 'events.k8s.io'
const apiVersion = `${eventsGroup}/v1`

/** Names of a field in the group, and in the core. */
const renamed: Record<string, string> = {
  regarding: 'involvedObject',
  note: 'message',
  reportingController: 'reportingComponent',
  deprecatedSource: 'source',
  deprecatedFirstTimestamp: 'firstTimestamp',
  deprecatedLastTimestamp: 'lastTimestamp',
  deprecatedCount: 'count',
}
const back = Object.fromEntries(Object.entries(renamed).map(([own, core]) => [core, own]))
const needed = ['eventTime', 'reportingController', 'reportingInstance', 'action', 'reason', 'regarding', 'type']

function rename(event: Doc, names: Record<string, string>) {
  return Object.fromEntries(Object.entries(event).map(([key, value]) => [names[key] ?? key, value]))
}

/** A stored event in the group's words. */
export function inEventsGroup({ kind: _kind, apiVersion: _version, ...event }: Doc): Doc {
  return decode(rename(event, back), 'Event', apiVersion, 'events.Event').object
}

/** The request for core events that means the same. @throws 501 for an event that lacks what the group wants */
export function asCoreRequest({ request, info }: Context): Pick<Context, 'request' | 'info'> {
  const { method, body } = request
  const core = { ...info, group: '' }
  if (method !== 'POST' && method !== 'PUT' && method !== 'PATCH')
    return { request, info: core }
  if (
    typeof body !== 'object'
    || body === null
    || Array.isArray(body)
    || (method === 'POST' && needed.some(field => !(body as Doc)[field]))
  ) {
    notModelled('this event')
  }
  const { kind: _kind, apiVersion: _version, ...event } = body as Doc
  return { request: { ...request, body: rename(event, renamed) }, info: core }
}

/** The answer to it, in the group's words. */
export function inEventsGroupAnswer(answer: ApiResponse): ApiResponse {
  const { body } = answer
  if (typeof body === 'string' || body.kind === 'Status')
    return answer
  const items = body.items?.map((item: Doc) => {
    const { kind: _kind, apiVersion: _version, ...event } = inEventsGroup(item)
    return event
  })
  return { ...answer, body: items ? { ...body, apiVersion, items } : inEventsGroup(body) }
}
