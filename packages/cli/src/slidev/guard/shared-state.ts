import type { Buffer } from 'node:buffer'
import type { IncomingMessage } from 'node:http'
import type { ZodType } from 'zod'
import * as z from 'zod'
import { isValidMessage } from '../window-messages.ts'

/** How vite-plugin-vue-server-ref serializes undefined. */
const serializedUndefined = z.literal('__UNDEFINED___')
const count = z.int().min(0)
const time = z.number().min(0)
const MAX_BYTES = 20_000_000

/** SVG from drauu: plain shapes, without scripts, links or foreign content. */
const drawing = z
  .string()
  .regex(/^(?:\s|<\/?(?:path|line|rect|ellipse|g|defs|marker)(?: (?!on|href)[\w-]+="[^"<>]*")*\s*\/?>)*$/i)

function createEnvelopeSchema(content: { data: ZodType } | { patch: ZodType }): ZodType {
  return z.strictObject({ source: z.string().max(100), timestamp: time, ...content })
}

/**
 * Schemas of the state that windows share through the server, as written by `@slidev/client/state` and by window sync:
 * navigation and timer, drawings, and thumbnails. Slidev's types for them don't compile under our options, so the type
 * checker can't compare them.
 */
function createStateSchemas(slideCount: number): Record<string, ZodType> {
  const nav = z.strictObject({
    page: count.max(slideCount),
    clicks: count,
    clicksTotal: count.optional(),
    timer: z.strictObject({
      status: z.enum(['stopped', 'running', 'paused']),
      slides: z.record(
        z.string().regex(/^\d+$/),
        z.strictObject({
          start: time.or(serializedUndefined).optional(),
          end: time.or(serializedUndefined).optional(),
        }),
      ),
      startedAt: time,
      pausedAt: time,
    }),
    cursor: z
      .strictObject({ x: z.number(), y: z.number(), style: z.enum(['cursor', 'laser']).optional() })
      .or(serializedUndefined)
      .optional(),
    lastUpdate: z
      .strictObject({ id: z.string().max(200), type: z.enum(['presenter', 'viewer']), time })
      .or(serializedUndefined)
      .optional(),
  })
  const thumbnail = z.strictObject({ revision: z.string(), image: z.string().startsWith('data:image/') })
  return {
    nav: createEnvelopeSchema({ data: nav }).or(
      createEnvelopeSchema({ patch: nav.pick({ page: true, clicks: true, clicksTotal: true, timer: true }).partial() }),
    ),
    drawings: createEnvelopeSchema({ patch: z.record(z.string().regex(/^\d+$/), drawing.or(serializedUndefined)) }),
    snapshots: createEnvelopeSchema({
      patch: z.record(z.string().regex(/^\d+-(?:light|dark)$/), thumbnail.partial().or(serializedUndefined)),
    }),
  }
}

/** Reads a request's body and pushes it back for the next handler. */
async function peekBody(request: IncomingMessage): Promise<string | undefined> {
  const length = Number(request.headers['content-length'])
  if (!(length > 0 && length <= MAX_BYTES)) return undefined
  let body: Buffer | null = request.read(length)
  while (body === null && !request.destroyed) {
    await new Promise<void>(resolve => request.once('readable', resolve).once('close', resolve))
    body = request.read(length)
  }
  if (body?.length !== length) return undefined
  request.unshift(body)
  return body.toString()
}

/**
 * Whether a request is a valid update of the shared state, the only kind of write allowed. The body can still be read
 * afterwards.
 */
export async function isValidStateUpdate(request: IncomingMessage, slideCount: number): Promise<boolean> {
  const key = /^\/@server-(?:ref|reactive)\/(\w+)$/.exec(request.url ?? '')?.[1]
  const schema = key === undefined ? undefined : new Map(Object.entries(createStateSchemas(slideCount))).get(key)
  if (request.method !== 'POST' || !schema) return false
  const body = await peekBody(request)
  try {
    return body !== undefined && isValidMessage(key!, schema, JSON.parse(body))
  } catch {
    return false
  }
}
