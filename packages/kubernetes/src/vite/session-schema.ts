/** The server drops a message that doesn't match, so `z.toZod` makes the type checker compare each schema with its type. */
import type { ClusterAction } from '#live/actions'
import type { OpenControls, Session, SessionMessage, ShellState } from '#live/protocol'
import * as z from 'zod'

const name = z.string().max(1000)
const count = z.int().min(0)

const request = z.object({
  method: z.string(),
  path: z.string(),
  headers: z.record(z.string(), z.string()).optional(),
  body: z.unknown().optional(),
})
const switchCommand = z.strictObject({ verb: z.enum(['stop', 'start', 'cut', 'heal']), id: z.string() })
const loadChange = z.strictObject({ load: z.strictObject({ namespace: name, name, milliCpu: count }) })
const nodeJoin = z.strictObject({ join: name })
const terminalSection = z.record(z.string(), z.string().nullable()).optional()
const terminalChange = z.strictObject({
  terminal: z.strictObject({
    files: terminalSection,
    variables: terminalSection,
    aliases: terminalSection,
    settings: terminalSection,
  }),
})

const action = z.toZod<ClusterAction>()(
  z.strictObject({
    at: z.number(),
    name: z.string().optional(),
    does: z.union([request, switchCommand, loadChange, nodeJoin, terminalChange]),
  }),
)

const shell = z.toZod<ShellState>()(
  z.strictObject({
    typed: z.string(),
    asked: z.string(),
    printed: z.array(z.strictObject({ text: z.string(), isError: z.boolean() })).readonly(),
    ahead: z.array(z.string()).readonly(),
    isOpen: z.boolean(),
    commandCount: count.optional(),
    editor: z.strictObject({ name: z.string(), text: z.string() }).optional(),
    hint: count.optional(),
  }),
)

const history = z.strictObject({ beginning: name, actions: z.array(action).readonly() })
const runPosition = z.strictObject({ now: z.number(), done: count })
const viewChange = z.strictObject({
  before: runPosition,
  after: runPosition,
  cards: z.array(name),
  actors: z.array(name),
  podLetters: z.array(z.tuple([name, name])),
})
const box = z.object({ x: z.number(), y: z.number(), w: z.number(), h: z.number() })
const badge = z.strictObject({ place: box, lines: z.array(name).readonly() })
const placement = z.strictObject({ badges: z.array(z.tuple([name, badge])), cards: z.array(z.tuple([name, box])) })
const session = z.toZod<Session>()(
  z.strictObject({
    id: name,
    scene: name,
    beginning: name,
    isRest: z.boolean(),
    leader: name,
    term: count,
    shown: z.strictObject({
      moment: z.strictObject({ history, now: z.number() }),
      pace: z.literal([0, 1, 10]),
      lastChange: viewChange.optional(),
      placement: placement.optional(),
    }),
    shell: shell.optional(),
  }),
)

const controls = z.toZod<OpenControls>()(
  z.strictObject({
    slideStep: count,
    state: z.array(z.string()).readonly(),
    step: count.optional(),
    typed: z.string().optional(),
  }),
)

export const sessionMessageSchema = z.toZod<SessionMessage>()(
  z.discriminatedUnion('type', [
    z.strictObject({ type: z.literal('controls'), scene: name, controls: controls.optional() }),
    z.strictObject({ type: z.literal('update'), session }),
    z.strictObject({ type: z.literal('shell'), scene: name, id: name, shell }),
    z.strictObject({ type: z.literal('end'), scene: name, id: name }),
  ]),
)
