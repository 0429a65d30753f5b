import type { Buffer } from 'node:buffer'
import type { IncomingMessage } from 'node:http'
import type { ZodType } from 'zod'
import { z } from 'zod'

/** How vite-plugin-vue-server-ref writes what is undefined. */
const nothing = z.literal('__UNDEFINED___')
const count = z.int().min(0)
const time = z.number().min(0)
const MAX_BYTES = 20_000_000

/** What drauu draws: plain shapes; no script, no link, no foreign content. */
const drawing = z
  .string()
  .regex(/^(?:\s|<\/?(?:path|line|rect|ellipse|g|defs|marker)(?: (?!on|href)[\w-]+="[^"<>]*")*\s*\/?>)*$/i)

function sent(content: { data: ZodType } | { patch: ZodType }): ZodType {
  return z.strictObject({ source: z.string().max(100), timestamp: time, ...content })
}

/**
 * What the pages of a talk share through the server, as Slidev's client (`@slidev/client/state`) and `src/slidev/talk/`
 * write it:
 * where the speaker is, with the timer; drawings; thumbnails.
 * @param slides number of slides
 */
function sharedStates(slides: number): Record<string, ZodType> {
  const nav = z.strictObject({
    page: count.max(slides),
    clicks: count,
    clicksTotal: count.optional(),
    timer: z.strictObject({
      status: z.enum(['stopped', 'running', 'paused']),
      slides: z.record(
        z.string().regex(/^\d+$/),
        z.strictObject({ start: time.or(nothing).optional(), end: time.or(nothing).optional() }),
      ),
      startedAt: time,
      pausedAt: time,
    }),
    cursor: z
      .strictObject({ x: z.number(), y: z.number(), style: z.enum(['cursor', 'laser']).optional() })
      .or(nothing)
      .optional(),
    lastUpdate: z
      .strictObject({ id: z.string().max(200), type: z.enum(['presenter', 'viewer']), time })
      .or(nothing)
      .optional(),
  })
  const thumbnail = z.strictObject({ revision: z.string(), image: z.string().startsWith('data:image/') })
  return {
    nav: sent({ data: nav }).or(
      sent({ patch: nav.pick({ page: true, clicks: true, clicksTotal: true, timer: true }).partial() }),
    ),
    drawings: sent({ patch: z.record(z.string().regex(/^\d+$/), drawing.or(nothing)) }),
    snapshots: sent({ patch: z.record(z.string().regex(/^\d+-(?:light|dark)$/), thumbnail.partial().or(nothing)) }),
  }
}

/** Reads a request's body and puts it back, for the one who answers the request. */
async function peek(request: IncomingMessage): Promise<string | undefined> {
  const length = Number(request.headers['content-length'])
  if (!(length > 0 && length <= MAX_BYTES))
    return undefined
  let body: Buffer | null = request.read(length)
  while (body === null && !request.destroyed) {
    await new Promise<void>(resolve => request.once('readable', resolve).once('close', resolve))
    body = request.read(length)
  }
  if (body?.length !== length)
    return undefined
  request.unshift(body)
  return body.toString()
}

/**
 * Whether a request writes what the pages of a talk share, and nothing that would spoil it for them;
 * all others that write are none.
 * @param request with its body unread; it can be read afterwards
 * @param slides number of slides
 */
export async function isSharedState(request: IncomingMessage, slides: number): Promise<boolean> {
  const key = /^\/@server-(?:ref|reactive)\/(\w+)$/.exec(request.url ?? '')?.[1]
  const state = key === undefined ? undefined : new Map(Object.entries(sharedStates(slides))).get(key)
  if (request.method !== 'POST' || !state)
    return false
  const body = await peek(request)
  try {
    return body !== undefined && state.safeParse(JSON.parse(body)).success
  }
  catch {
    return false
  }
}
