import type { Operation, Simulation } from '../../src/simulation.ts'
import type { MemberLine } from './etcdctl.ts'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import {
  addEtcdClient,
  addEtcdCluster,
  etcdHandlers,
  findEtcdLeader,
  getEtcdClient,
  getEtcdMember,
  sendEtcdCommand,
} from '../../src/etcd/cluster.ts'
import { createSimulation, operate, runTo } from '../../src/simulation.ts'
import { formatEtcdctlEvent, formatEtcdctlResponse, parseEtcdctlCall, parseEtcdctlWatch } from './etcdctl.ts'
import { readJsonLines, recordingsRoot } from './load-recordings.ts'

const path = join(recordingsRoot, 'etcd/three-members.jsonl')
const failures = join(recordingsRoot, 'etcd/writes-around-failures.jsonl')

/** Time after a fault until the followers stop waiting for the leader. The recorded successor then campaigns. */
const LEADER_LEASE_MS = 1120

/** etcdctl's delay before it sends a request. */
const ETCDCTL_STARTUP_SECONDS = 0.04

function scheduleAt(simulation: Simulation, ms: number, ...operations: Operation[]): void {
  operations.forEach(operation => operate(simulation, operation, ms))
}

function createCampaignOperation(member: string): Operation {
  return {
    op: 'send',
    from: 'operator',
    to: member,
    kind: 'Campaign',
    payload: {},
  }
}

function parseWithoutIds(text: string): unknown {
  return JSON.parse(text, (key, value) => (['cluster_id', 'member_id', 'raft_term'].includes(key) ? undefined : value))
}

/** Schedules the recorded faults. After each loss of the leader, forces the recorded successor to campaign. */
function scheduleFaults(simulation: Simulation, lines: MemberLine[]): void {
  let leader = ''
  lines.forEach(({ t, k, member, text = '' }, index) => {
    const ms = t * 1000
    const next = () => `etcd-${lines.slice(index).find(line => line.k === 'leader')?.member}`
    const name = `etcd-${member}`
    if (k === 'leader') {
      leader = name
    } else if (k === 'start' && ms > 1000) {
      scheduleAt(simulation, ms, { op: 'start', actor: name })
    } else if (k === 'kill') {
      scheduleAt(simulation, ms, { op: 'stop', actor: name })
      if (name === leader) scheduleAt(simulation, ms + LEADER_LEASE_MS, createCampaignOperation(next()))
    } else if (text.includes('SIGSTOP the leader')) {
      scheduleAt(simulation, ms, { op: 'pause', actor: leader })
      scheduleAt(simulation, ms + LEADER_LEASE_MS, createCampaignOperation(next()))
      const written = lines.find(line => line.k === 'first-write-after-leader-pause')!
      scheduleAt(simulation, written.t * 1000 + 1, { op: 'resume', actor: leader })
    }
  })
}

describe.skipIf(!existsSync(path))('three members, as recorded (needs its recording)', () => {
  // The body of a skipped suite still runs.
  if (!existsSync(path)) return void it.skip(`none in ${recordingsRoot}`, () => {})
  const lines = readJsonLines<MemberLine>(path)
  const ids = new Map(
    (lines.find(({ cmd }) => cmd === 'etcdctl member list')?.out ?? '').split('\n').map(line => {
      const [id, , name] = line.split(', ')
      return [String(BigInt(`0x${id}`)), `etcd-${name!.slice(1)}`]
    }),
  )
  const simulation = createSimulation({ seed: 12, latency: 1, jitter: 1 })
  const names = addEtcdCluster(simulation, { leader: `etcd-${lines.find(({ k }) => k === 'leader')?.member}` })
  const parseEndpoints = (ep: string) => [...ep.matchAll(/2379(\d)/g)].map(([, n]) => `etcd-${n}`)
  const commands: { line: MemberLine; call: string; index: number }[] = []
  const calls: { start: number; order: () => void }[] = []
  let txns = 0

  scheduleFaults(simulation, lines)
  addEtcdClient(simulation, 'etcdctl', names)
  for (const line of lines) {
    const { t, k, w, cmd = '', ep = '', out = '', took = 0, args = [] } = line
    if (k === 'watch-open') {
      addEtcdClient(simulation, w!, parseEndpoints(ep))
      sendEtcdCommand(simulation, w!, { watch: w!, create: parseEtcdctlWatch(args), requireLeader: true }, t * 1000)
    } else if (k === 'watch-out-eof') {
      scheduleAt(simulation, t * 1000, { op: 'stop', actor: w! })
    }
    const call = k === 'ctl' ? parseEtcdctlCall(cmd, () => txns++) : undefined
    if (call) {
      const memberId = /"member_id":(\d+)/.exec(out)?.[1]
      const endpoint = memberId ? ids.get(String(BigInt(memberId)))! : parseEndpoints(ep)[0]!
      const start = (t - took + Math.min(took / 2, ETCDCTL_STARTUP_SECONDS)) * 1000
      calls.push({
        start,
        order: () => {
          commands.push({ line, call: call.call, index: commands.length })
          sendEtcdCommand(simulation, 'etcdctl', { ...call, endpoint }, start)
        },
      })
    }
  }
  calls.sort((a, b) => a.start - b.start).forEach(call => call.order())

  it('have the recorded leaders and revisions', () => {
    for (const { t, k, member, members = {} } of lines) {
      runTo(simulation, etcdHandlers, t * 1000)
      if (k === 'leader') expect(findEtcdLeader(simulation), `at ${t} s`).toBe(`etcd-${member}`)
      for (const [name, status] of k === 'status' ? Object.entries(members) : []) {
        if (typeof status === 'object') {
          expect(getEtcdMember(simulation, `etcd-${name}`).server.store.revision, `member ${name} at ${t} s`).toBe(
            status.rev,
          )
        }
      }
    }
  })

  it('give every writer and reader the recorded response', () => {
    for (const { line, call, index } of commands) {
      const { response, error } = getEtcdClient(simulation, 'etcdctl').outcomes[index]!
      const where = `${line.cmd} at ${line.t} s: ${JSON.stringify(error ?? {})}`
      expect(error === undefined, where).toBe(line.rc === 0)
      if (error) expect(line.err, where).toContain(error.message)
      else if (line.out!.startsWith('{'))
        expect(formatEtcdctlResponse(call, response), where).toEqual(parseWithoutIds(line.out!))
    }
    expect(commands.length).toBeGreaterThan(30)
  })

  it('give every watcher the recorded events in order', () => {
    const watchers = lines.filter(({ k }) => k === 'watch-open').map(({ w }) => w!)
    for (const w of watchers) {
      const watchLines = lines.filter(line => line.w === w && line.msg)
      const events = watchLines
        .flatMap(({ msg }) => msg.Events ?? [])
        .map((event: any) => JSON.parse(JSON.stringify(event)))
      const watch = getEtcdClient(simulation, w).watches[w]!
      expect(watch.events.map(formatEtcdctlEvent), w).toEqual(events)
      const canceled = watchLines.map(({ msg }) => /watch was canceled \((.*)\)/.exec(String(msg))?.[1]).find(Boolean)
      if (canceled?.includes('compacted')) expect(watch.compactRevision, w).toBe(8)
      else expect(watch.cancelReason, w).toBe(canceled)
    }
    expect(watchers.length).toBeGreaterThan(8)
  })
})

interface WriteLine {
  t: number
  k: string
  m: number
  v: string
  http: number
  resp: any
  took: number
  serializable?: boolean
  text?: string
}

describe.skipIf(!existsSync(failures))('writes around failures, as recorded (needs its recording)', () => {
  const lines = existsSync(failures) ? readJsonLines<WriteLine>(failures) : []
  const key = '/registry/pods/default/a'

  /** Schedules the recorded faults. Times that aren't recorded are inferred from the surrounding writes. */
  function scheduleRecordedFaults(simulation: Simulation): void {
    const start = (v: string) => {
      const { t, took } = lines.find(line => line.v === v)!
      return (t - took) * 1000
    }
    for (const { t, k, m, text = '' } of lines) {
      const actor = `etcd-${m}`
      if (k === 'start' && t > 1) {
        scheduleAt(simulation, t * 1000, { op: 'start', actor })
      } else if (k === 'kill') {
        scheduleAt(simulation, t * 1000, { op: 'stop', actor })
        scheduleAt(simulation, start('k9') - 60, createCampaignOperation('etcd-2'))
        scheduleAt(simulation, start('k12') + 40, createCampaignOperation('etcd-1'))
      } else if (k === 'term') {
        scheduleAt(simulation, t * 1000, { op: 'send', from: 'operator', to: actor, kind: 'Terminate', payload: {} })
      } else if (text.includes('both followers SIGSTOPped')) {
        for (const actor of ['etcd-1', 'etcd-3']) {
          scheduleAt(simulation, t * 1000 - 1, { op: 'pause', actor })
          scheduleAt(simulation, start('back') - 1, { op: 'resume', actor })
        }
      }
    }
  }

  it('gives every writer and reader the recorded response', () => {
    const simulation = createSimulation({ seed: 12, latency: 1, jitter: 1 })
    const names = addEtcdCluster(simulation, { leader: 'etcd-3' })
    addEtcdClient(simulation, 'client', names)
    const calls = lines.filter(({ k }) => k === 'put' || k === 'get').toSorted((a, b) => a.t - a.took - (b.t - b.took))
    for (const { t, took, k, m, v, serializable = false } of calls) {
      sendEtcdCommand(
        simulation,
        'client',
        {
          call: k === 'put' ? 'Put' : 'Range',
          request: k === 'put' ? { key, value: v } : { key, serializable },
          endpoint: `etcd-${m}`,
        },
        (t - took) * 1000,
      )
    }
    scheduleRecordedFaults(simulation)
    runTo(simulation, etcdHandlers, 40_000)
    calls.forEach(({ k, v, t, m, http, resp, took }, index) => {
      const { response, error, sent, answered } = getEtcdClient(simulation, 'client').outcomes[index]!
      const where = `${k} ${v} at ${t} s through ${m}`
      if (http !== 200) {
        expect(error, where).toEqual(resp)
        expect(answered! - sent, where).toBeGreaterThan(6900)
        expect(took).toBeGreaterThan(6.9)
      } else {
        expect(error, where).toBeUndefined()
        expect(response.header.revision, where).toBe(Number(resp.header.revision))
        if (k === 'get') expect(response.kvs[0].value, where).toBe(atob(resp.kvs[0].value))
      }
    })
    for (const { m, r } of lines.filter(({ k }) => k === 'final') as unknown as { m: number; r: any }[]) {
      const { store } = getEtcdMember(simulation, `etcd-${m}`).server
      expect([store.revision, store.versions.get(key)!.at(-1)!.value]).toEqual([
        Number(r.header.revision),
        atob(r.kvs[0].value),
      ])
    }
    expect(calls.length).toBeGreaterThan(60)
  })
})
