import type { OutputLine, ShellState } from '../live/ui/protocol.ts'
import type { OpenControls, SessionMessage } from '../live/ui/session-state.ts'
import { z } from 'zod'

const name = z.string().max(1000)
const request = z.looseObject({ method: z.string(), path: z.string() })
const turn = z.strictObject({ verb: z.string(), id: z.string() })
const terminalChange = z.strictObject({ terminal: z.record(name, z.record(z.string(), z.string().nullable())) })
const action = z.strictObject({
  at: z.number(),
  name: z.string().optional(),
  does: z.union([request, turn, terminalChange]),
})
const shown = z.strictObject({
  moment: z.strictObject({ history: z.strictObject({ beginning: name, actions: z.array(action) }), now: z.number() }),
  pace: z.literal([0, 1, 10]),
})
// A field that is missing here would make the server drop every message, so the type checker requires all of them.
type Fields<T> = Record<keyof T, z.ZodType>
const shell = z.strictObject({
  typed: z.string(),
  asked: z.string(),
  printed: z.array(z.strictObject({ text: z.string(), isError: z.boolean() } satisfies Fields<OutputLine>)),
  ahead: z.array(z.string()),
  isOpen: z.boolean(),
  commandCount: z.int().min(0).optional(),
  editor: z.strictObject({ name: z.string(), text: z.string() }).optional(),
  hint: z.int().min(0).optional(),
} satisfies Fields<ShellState>)
const session = z.strictObject({
  id: name,
  scene: name,
  beginning: name,
  isRest: z.boolean(),
  leader: name,
  term: z.int().min(0),
  shown,
  shell: shell.optional(),
})
const controls = z.strictObject({
  slideStep: z.int().min(0),
  state: z.record(name, z.array(name)),
  step: z.int().min(0).optional(),
} satisfies Fields<OpenControls>)
const message = z.discriminatedUnion('type', [
  z.strictObject({ type: z.literal('controls'), scene: name, controls: controls.optional() }),
  z.strictObject({ type: z.literal('update'), session }),
  z.strictObject({ type: z.literal('shell'), scene: name, id: name, shell }),
  z.strictObject({ type: z.literal('end'), scene: name, id: name }),
])

/** Validates without copying: windows compare histories as JSON, so the order of keys must not change. */
export function isSessionMessage(data: unknown): data is SessionMessage {
  return message.safeParse(data).success
}
