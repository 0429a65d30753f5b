import type { EtcdServer } from '../../src/etcd/server.ts'
import type { ProtoMessage } from './etcd-gateway/protojson.ts'
import type { Recording } from './load-recordings.ts'
import { expect } from 'vitest'
import { closeStream, createEtcdServer } from '../../src/etcd/server.ts'
import { tickServer } from '../etcd/call-etcd.ts'
import { callGateway, drainMessages, openWatch, sendWatch } from './etcd-gateway/gateway.ts'
import { describeRecordings, readSessionLines } from './load-recordings.ts'

type SessionLine =
  | { k: 'note'; sleep_s?: number }
  | { k: 'request'; path: string; body: unknown; status: number; response: ProtoMessage }
  | { k: 'watch' | 'watch_send'; id: string; body: unknown }
  | { k: 'event'; id: string; message: ProtoMessage }
  | { k: 'closed'; id: string; by: string }

function translateMessage(replay: Replay, message: ProtoMessage): ProtoMessage {
  return JSON.parse(substituteLeaseIds(replay, JSON.stringify(message))) as ProtoMessage
}

/** How long the real server may have taken for a timed action. */
const TIMER_TOLERANCE_MS = 5000

/** Reproduces the recorder's JSON spacing, because error messages include column numbers. */
function toSentText(body: unknown): string {
  if (typeof body === 'string') return body
  return stringifyWithSpaces(body)
}

function stringifyWithSpaces(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(stringifyWithSpaces).join(', ')}]`
  if (value && typeof value === 'object')
    return `{${Object.entries(value)
      .map(([name, part]) => `${JSON.stringify(name)}: ${stringifyWithSpaces(part)}`)
      .join(', ')}}`
  return JSON.stringify(value)
}

/** Masks what differs between runs: IDs, terms, indexes, sizes, a lease's remaining TTL and its key order. */
function maskVolatileFields(path: string, message: ProtoMessage): unknown {
  return JSON.parse(JSON.stringify(message), (key, value) => {
    if (
      [
        'cluster_id',
        'member_id',
        'raft_term',
        'leader',
        'raftTerm',
        'raftIndex',
        'raftAppliedIndex',
        'dbSize',
        'dbSizeInUse',
      ].includes(key)
    ) {
      return 'varies'
    }
    if (path.endsWith('lease/timetolive') && key === 'TTL' && Number(value) >= 0) return 'varies'
    if (path.endsWith('lease/timetolive') && key === 'keys') return [...(value as string[])].sort()
    return value
  })
}

interface Replay {
  server: EtcdServer
  now: number
  /** Messages that the model has sent and the recording hasn't shown yet, by stream. */
  waiting: Map<string, ProtoMessage[]>
  /** Maps the real server's generated lease IDs to the model's. */
  leases: Map<string, string>
}

function substituteLeaseIds(replay: Replay, text: string): string {
  return [...replay.leases].reduce((result, [real, own]) => result.replaceAll(`"${real}"`, `"${own}"`), text)
}

function collectMessages(replay: Replay): void {
  for (const [id, messages] of replay.waiting) {
    if (replay.server.streams.has(id)) messages.push(...drainMessages(replay.server, id))
  }
}

function advanceClock(replay: Replay, ms: number): void {
  const end = replay.now + ms
  while (replay.now < end) {
    replay.now = Math.min(replay.now + 100, end)
    tickServer(replay.server, replay.now)
    collectMessages(replay)
  }
}

function getWatchId(message: ProtoMessage): string {
  return String((message.result as ProtoMessage | undefined)?.watch_id ?? '0')
}

/** Takes the next message of the same watch. Within one revision, the order between watches is arbitrary. */
function takeNextMessage(messages: ProtoMessage[], expected: ProtoMessage): ProtoMessage | undefined {
  const index = messages.findIndex(message => getWatchId(message) === getWatchId(expected))
  return index < 0 ? undefined : messages.splice(index, 1)[0]
}

function replayLine(replay: Replay, line: SessionLine, where: string): boolean {
  switch (line.k) {
    case 'note':
      advanceClock(replay, (line.sleep_s ?? 0) * 1000)
      return false
    case 'request': {
      advanceClock(replay, 10)
      const result = callGateway(
        replay.server,
        line.path,
        substituteLeaseIds(replay, toSentText(line.body)),
        replay.now,
      )
      collectMessages(replay)
      if (line.path.endsWith('lease/grant') && result.status === 200 && line.status === 200)
        replay.leases.set(String(line.response.ID), String(result.response.ID))
      expect(result.status, where).toBe(line.status)
      expect(maskVolatileFields(line.path, result.response), where).toEqual(
        maskVolatileFields(line.path, translateMessage(replay, line.response)),
      )
      return true
    }
    case 'watch':
      replay.waiting.set(line.id, openWatch(replay.server, line.id, toSentText(line.body), replay.now))
      return true
    case 'watch_send':
      replay.waiting.get(line.id)!.push(...sendWatch(replay.server, line.id, toSentText(line.body)))
      return true
    case 'event': {
      const messages = replay.waiting.get(line.id)!
      for (let waited = 0; messages.length === 0 && waited < TIMER_TOLERANCE_MS; waited += 100)
        advanceClock(replay, 100)
      const message = takeNextMessage(messages, line.message)
      expect(message, `${where}: no such message`).toBeDefined()
      expect(maskVolatileFields('watch', message!), where).toEqual(
        maskVolatileFields('watch', translateMessage(replay, line.message)),
      )
      return true
    }
    case 'closed':
      expect(replay.waiting.get(line.id), `${where}: messages that the real one didn't send`).toEqual([])
      replay.waiting.delete(line.id)
      closeStream(replay.server, line.id)
      return true
  }
}

function replaySession(recording: Recording): number {
  const lines = readSessionLines<SessionLine>(recording, ['note', 'request', 'watch', 'watch_send', 'event', 'closed'])
  const replay: Replay = { server: createEtcdServer(), now: 0, waiting: new Map(), leases: new Map() }
  let checked = 0
  lines.forEach((line, index) => {
    if (replayLine(replay, line, `${recording.name}:${index + 1}`)) checked += 1
  })
  for (const [id, messages] of replay.waiting)
    expect(messages, `${recording.name}: messages on ${id} that the real one didn't send`).toEqual([])
  return checked
}

describeRecordings('etcd/sessions', replaySession)
