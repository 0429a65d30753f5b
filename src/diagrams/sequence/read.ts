import type { Page } from 'playwright-core'
import type { Head } from '../laid.ts'

/** One column of a sequence: who takes part. */
export interface Participant {
  id: string
  /** The actor or thing that it is drawn as, from a comment of the source: `%% symbol ID NAME`. */
  symbol?: string
  text: string
  /** The name of the box in which it stands with others. */
  box?: string
}

/** What stands below what came before it. `from` and `to` are indexes of participants. */
export type Row
  = | { kind: 'message', from: number, to: number, text: string, dashed: boolean, heads: [Head, Head] }
    | { kind: 'note', from: number, to: number, side: 'left' | 'right' | 'over', text: string }
    /** A frame opens (`loop`, `alt`…), goes on under another condition, or ends. */
    | { kind: 'opens', name: string, text: string }
    | { kind: 'goes-on', text: string }
    | { kind: 'ends' }
    /** A participant begins to be at work, or ends: no room of its own. */
    | { kind: 'busy' | 'idle', who: number }

export interface Sequence {
  title: string
  description: string
  participants: Participant[]
  rows: Row[]
}

/** Whether a source is a sequence diagram, which Mermaid draws in another way than flowcharts. */
export function isSequence(source: string): boolean {
  return /^\s*sequenceDiagram\b/m.test(source)
}

/** The symbols that a sequence's comments give to its participants. */
function participantSymbols(source: string): Record<string, string> {
  return Object.fromEntries([...source.matchAll(/^\s*%% symbol (\S+) (\S+)\s*$/gm)].map(([, id, name]) => [id!, name!]))
}

/** A message, a note or a mark of a frame as Mermaid's parser has it (`sequenceDb.ts`). */
interface Parsed { type: string, from?: string, to?: string, message: unknown, placement?: number }

/**
 * Has Mermaid read a sequence: who takes part, and what happens in which order.
 * @throws Error with Mermaid's own message if the source is wrong
 */
export async function readSequence(page: Page, source: string): Promise<Sequence> {
  const { actors, messages, title, description } = await page.evaluate(async (source) => {
    const { mermaid } = globalThis as any
    await mermaid.parse(source)
    const { db } = await mermaid.mermaidAPI.getDiagramFromText(source)
    const types = Object.fromEntries(Object.entries(db.LINETYPE).map(([name, type]) => [type, name]))
    const plain = (text: unknown) => {
      const reader = document.createElement('textarea')
      reader.innerHTML = String(text ?? '').replaceAll('ﬂ°°', '&#').replaceAll('ﬂ°', '&').replaceAll('¶ß', ';')
      return reader.value.trim()
    }
    return {
      actors: [...db.getActors().values()].map(({ name, description, type, box }: any) => ({
        id: String(name),
        text: plain(description),
        type: String(type),
        box: box ? plain(box.name) : undefined,
      })),
      messages: db
        .getMessages()
        .map(({ type, from, to, message, placement }: any) => ({
          type: types[type]!,
          from,
          to,
          placement,
          message: typeof message === 'string' ? plain(message) : message,
        })),
      title: plain(db.getAccTitle() || db.getDiagramTitle()),
      description: plain(db.getAccDescription()),
    }
  }, source)
  const symbols = participantSymbols(source)
  const indexOf = (id: unknown) => actors.findIndex(actor => actor.id === id)
  return {
    title,
    description,
    participants: actors.map(({ id, text, type, box }) => ({
      id,
      text,
      box,
      symbol: symbols[id] ?? (type === 'actor' ? 'user' : undefined),
    })),
    rows: numbered(messages).flatMap(message => rowOf(message, indexOf)),
  }
}

/** `autonumber` gives the messages after it their numbers. */
function numbered(messages: Parsed[]): Parsed[] {
  let next: number | undefined
  let step = 1
  return messages.map((message) => {
    if (message.type === 'AUTONUMBER') {
      const { visible, start, step: given } = message.message as { visible?: boolean, start?: number, step?: number }
      next = visible === false ? undefined : start ?? next ?? 1
      step = given ?? step
    }
    if (next === undefined || !isMessage(message))
      return message
    const text = `${next}. ${message.message}`
    next += step
    return { ...message, message: text }
  })
}

function isMessage({ type, from, to }: Parsed): boolean {
  return from !== undefined && to !== undefined && type !== 'NOTE'
}

function rowOf(parsed: Parsed, indexOf: (id: unknown) => number): Row[] {
  const { type, message, placement } = parsed
  const text = String(message ?? '')
  const [from, to] = [indexOf(parsed.from), indexOf(parsed.to ?? parsed.from)]
  if (type === 'NOTE') {
    return [{
      kind: 'note',
      from: Math.min(from, to),
      to: Math.max(from, to),
      side: placement === 0 ? 'left' : placement === 1 ? 'right' : 'over',
      text,
    }]
  }
  if (type === 'ACTIVE_START' || type === 'ACTIVE_END')
    return [{ kind: type === 'ACTIVE_START' ? 'busy' : 'idle', who: from }]
  // A `rect` is a colour and no word.
  if (type.startsWith('RECT') || type === 'AUTONUMBER')
    return []
  if (type.endsWith('_START'))
    return [{ kind: 'opens', name: type.replace(/(?:_OVER)?_START$/, '').toLowerCase(), text }]
  if (['ALT_ELSE', 'PAR_AND', 'CRITICAL_OPTION'].includes(type))
    return [{ kind: 'goes-on', text }]
  if (type.endsWith('_END'))
    return [{ kind: 'ends' }]
  if (!isMessage(parsed))
    return []
  const head: Head = type.includes('CROSS') ? 'cross' : /(?:SOLID|DOTTED)_OPEN$/.test(type) ? 'none' : 'arrow'
  const heads: [Head, Head] = type.startsWith('BIDIRECTIONAL')
    ? [head, head]
    : type.includes('REVERSE')
      ? [head, 'none']
      : ['none', head]
  return [{ kind: 'message', from, to, text, dashed: type.includes('DOTTED'), heads }]
}
