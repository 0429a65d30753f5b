import type { Page } from 'playwright-core'
import type { ArrowHead } from '../layout-types.ts'
import type { PageGlobals } from '../page/index.ts'

/** A column of a sequence diagram. */
export interface Participant {
  id: string
  /** Set by a `%% symbol ID NAME` comment. */
  symbol?: string
  text: string
  /** The box that groups it with other participants. Several boxes can have one name. */
  box?: { index: number; name: string }
}

/** A row of a sequence diagram. `from` and `to` are participant indexes. */
export type SequenceRow =
  | {
      kind: 'message'
      from: number
      to: number
      text: string
      dashed: boolean
      heads: [ArrowHead, ArrowHead]
      isFocused?: boolean
    }
  | { kind: 'note'; from: number; to: number; side: 'left' | 'right' | 'over'; text: string }
  /** A frame (`loop`, `alt`…) opens, continues with another condition, or ends. */
  | { kind: 'opens'; name: string; text: string }
  | { kind: 'goes-on'; text: string }
  | { kind: 'ends' }
  /** An activation starts or ends. Takes no height. */
  | { kind: 'busy' | 'idle'; who: number }

export interface Sequence {
  title: string
  description: string
  participants: Participant[]
  rows: SequenceRow[]
}

export function isSequence(source: string): boolean {
  return /^\s*sequenceDiagram\b/m.test(source)
}

export function listBoxes(participants: Participant[]): { name: string; members: Participant[] }[] {
  const names = new Map(participants.flatMap(({ box }) => (box ? [[box.index, box.name] as const] : [])))
  return Array.from(names, ([index, name]) => ({
    name,
    members: participants.filter(({ box }) => box?.index === index),
  }))
}

function parseParticipantSymbols(source: string): Record<string, string> {
  return Object.fromEntries([...source.matchAll(/^\s*%% symbol (\S+) (\S+)\s*$/gm)].map(([, id, name]) => [id!, name!]))
}

/** A message, note or frame marker from Mermaid's parser (`sequenceDb.ts`). */
interface MermaidMessage {
  type: string
  from?: string
  to?: string
  message: unknown
  placement?: number
}

/**
 * Parses a sequence diagram with Mermaid.
 * @param page prepared by `preparePage`
 * @param source Mermaid source
 * @param hasFocus whether its `rect` marks the messages that matter
 * @throws Error with Mermaid's message if the source is invalid
 */
export async function parseSequence(page: Page, source: string, hasFocus = false): Promise<Sequence> {
  const { actors, messages, title, description } = await page.evaluate(async source => {
    const { mermaid, decodeText } = globalThis as unknown as PageGlobals
    await mermaid.parse(source)
    const { db } = await mermaid.mermaidAPI.getDiagramFromText(source)
    const types = Object.fromEntries(Object.entries(db.LINETYPE).map(([name, type]) => [type, name]))
    return {
      actors: [...db.getActors().values()].map(({ name, description, type, box }: any) => ({
        id: String(name),
        text: decodeText(description),
        type: String(type),
        box: box ? { index: Number(db.getBoxes().indexOf(box)), name: decodeText(box.name) } : undefined,
      })),
      messages: db.getMessages().map(({ type, from, to, message, placement }: any) => ({
        type: types[type]!,
        from,
        to,
        placement,
        message: typeof message === 'string' ? decodeText(message) : message,
      })),
      title: decodeText(db.getAccTitle() || db.getDiagramTitle()),
      description: decodeText(db.getAccDescription()),
    }
  }, source)
  const symbols = parseParticipantSymbols(source)
  const findIndex = (id: unknown) => actors.findIndex(actor => actor.id === id)
  const [start, end] = ['RECT_START', 'RECT_END'].map(name =>
    messages.findIndex(({ type }: MermaidMessage) => type === name),
  )
  return {
    title,
    description,
    participants: actors.map(({ id, text, type, box }) => ({
      id,
      text,
      box,
      symbol: symbols[id] ?? (type === 'actor' ? 'user' : undefined),
    })),
    rows: applyAutonumber(messages).flatMap((message, i) =>
      toRows(message, findIndex).map(row => (hasFocus && start! < i && i < end! ? { ...row, isFocused: true } : row)),
    ),
  }
}

/** Numbers the messages that follow `autonumber`. */
function applyAutonumber(messages: MermaidMessage[]): MermaidMessage[] {
  let next: number | undefined
  let step = 1
  return messages.map(message => {
    if (message.type === 'AUTONUMBER') {
      const {
        visible,
        start,
        step: increment,
      } = message.message as { visible?: boolean; start?: number; step?: number }
      next = visible === false ? undefined : (start ?? next ?? 1)
      step = increment ?? step
    }
    if (next === undefined || !isMessage(message)) return message
    const text = `${next}. ${message.message}`
    next += step
    return { ...message, message: text }
  })
}

function isMessage({ type, from, to }: MermaidMessage): boolean {
  return from !== undefined && to !== undefined && type !== 'NOTE'
}

function toRows(parsed: MermaidMessage, findIndex: (id: unknown) => number): SequenceRow[] {
  const { type, message, placement } = parsed
  const text = String(message ?? '')
  const [from, to] = [findIndex(parsed.from), findIndex(parsed.to ?? parsed.from)]
  if (type === 'NOTE') {
    return [
      {
        kind: 'note',
        from: Math.min(from, to),
        to: Math.max(from, to),
        side: placement === 0 ? 'left' : placement === 1 ? 'right' : 'over',
        text,
      },
    ]
  }
  if (type === 'ACTIVE_START' || type === 'ACTIVE_END')
    return [{ kind: type === 'ACTIVE_START' ? 'busy' : 'idle', who: from }]
  // `rect` only sets a background colour.
  if (type.startsWith('RECT') || type === 'AUTONUMBER') return []
  if (type.endsWith('_START'))
    return [{ kind: 'opens', name: type.replace(/(?:_OVER)?_START$/, '').toLowerCase(), text }]
  if (['ALT_ELSE', 'PAR_AND', 'CRITICAL_OPTION'].includes(type)) return [{ kind: 'goes-on', text }]
  if (type.endsWith('_END')) return [{ kind: 'ends' }]
  if (!isMessage(parsed)) return []
  const head: ArrowHead = type.includes('CROSS')
    ? 'cross'
    : type.includes('POINT')
      ? 'open'
      : /(?:SOLID|DOTTED)_OPEN$/.test(type)
        ? 'none'
        : 'arrow'
  const heads: [ArrowHead, ArrowHead] = type.startsWith('BIDIRECTIONAL')
    ? [head, head]
    : type.includes('REVERSE')
      ? [head, 'none']
      : ['none', head]
  return [{ kind: 'message', from, to, text, dashed: type.includes('DOTTED'), heads }]
}
