/** What a message carries, short enough to be shown beside it. */
export type Summary = Readonly<Record<string, string | number | boolean>>

/** A message as it was seen on the wire. Records are never changed, only replaced: lists of them may be shared. */
export interface TracedMessage {
  /** Counts from 1, in the order of sending. */
  readonly id: number
  readonly from: string
  readonly to: string
  /** What it is, in the protocol's own word: `MsgApp`, `Put`, `watch`… */
  readonly kind: string
  readonly summary: Summary
  /** When it was sent, ms. */
  readonly sent: number
  /** When it arrived, ms; absent while under way and when lost. */
  readonly received?: number
  /** When it was lost, ms: the link was cut or the receiver down. */
  readonly lost?: number
}

/** The messages of a run, in the order of sending, without a gap; the oldest may have been forgotten. */
export type Trace = TracedMessage[]

/** Notes a message as sent; gives its id. */
export function traceSent(trace: Trace, message: Omit<TracedMessage, 'id' | 'received' | 'lost'>): number {
  const id = (trace.at(-1)?.id ?? 0) + 1
  trace.push(Object.freeze({ id, ...message }))
  return id
}

/** Adds to what is known of a message, unless that is forgotten. */
function note(trace: Trace, id: number, more: Partial<TracedMessage>): void {
  const at = id - (trace[0]?.id ?? 0)
  if (trace[at])
    trace[at] = Object.freeze({ ...trace[at], ...more })
}

/** Notes that a message arrived at `now` (ms). */
export function traceReceived(trace: Trace, id: number, now: number): void {
  note(trace, id, { received: now })
}

/** Notes that a message was lost at `now` (ms). */
export function traceLost(trace: Trace, id: number, now: number): void {
  note(trace, id, { lost: now })
}

/**
 * Forgets all but the newest messages: a cluster that runs for hours needs no more. One is always kept, for its number.
 */
export function forgetTrace(trace: Trace, keep = 1): void {
  trace.splice(0, trace.length - Math.max(keep, 1))
}
