/** Validates what windows send to the dev server. `z.toZod` makes the type checker compare a schema with its type. */
import type { WebSocketClient, WebSocketServer } from 'vite'
import type { ZodType } from 'zod'
import type { JoinRequest, ScreenState, StepUpdate, VideoState } from '#client/slidev'
import * as z from 'zod'
import { logWarning } from '../log/log.ts'

const positionShape = { slide: z.string().max(1000), steps: z.int().min(0) }
const percentSchema = z.number().min(0).max(100)

export const joinSchema = z.toZod<JoinRequest>()(
  z.strictObject({ ...positionShape, isPresenter: z.boolean(), isReloaded: z.boolean(), isAhead: z.boolean() }),
)

export const stepSchema = z.toZod<StepUpdate>()(
  z.strictObject({ ...positionShape, isPresented: z.boolean(), step: z.string().max(100) }),
)

export const videoSchema = z.toZod<VideoState>()(
  z.strictObject({
    slide: z.int().min(1),
    index: z.int().min(0),
    time: z.number().min(0),
    isPlaying: z.boolean(),
    isHeard: z.boolean(),
  }),
)

export const screenSchema = z.toZod<ScreenState>()(
  z.strictObject({
    isBlack: z.boolean().optional(),
    part: z.strictObject({ x: percentSchema, y: percentSchema }).optional(),
    again: z.int().min(0).optional(),
  }),
)

/** The kinds of invalid messages that have been logged. A running cluster sends several messages a second. */
const loggedKinds = new Set<string>()

/** Checks a message, and logs the first of each kind that is dropped. */
export function isValidMessage<Message>(topic: string, schema: ZodType<Message>, data: unknown): data is Message {
  const issue = schema.safeParse(data).error?.issues[0]
  if (!issue) return true

  const kind = `${topic} ${issue.code}`
  if (!loggedKinds.has(kind)) {
    // A key is the sender's text, which must not control the terminal.
    const path = [topic, ...issue.path].join('.').replaceAll(/[^\w.:]/g, '?')
    logWarning(
      `dropped a window's message (${issue.code} at ${path.slice(0, 100)}), so the other windows missed a change`,
    )
  }
  loggedKinds.add(kind)

  return false
}

/** Passes each valid message on uncopied: windows compare histories as JSON, so the order of keys must not change. */
export function onValidMessage<Message>(
  ws: WebSocketServer,
  event: string,
  schema: ZodType<Message>,
  listener: (message: Message, sender: WebSocketClient) => void,
): void {
  ws.on(event, (data, sender) => isValidMessage(event, schema, data) && listener(data, sender))
}
