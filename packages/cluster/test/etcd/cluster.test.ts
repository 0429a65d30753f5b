import { describe, expect, it } from 'vitest'
import {
  addEtcdClient,
  addEtcdCluster,
  etcdHandlers,
  findEtcdLeader,
  getEtcdClient,
  getEtcdMember,
  sendEtcdCommand,
  waitForEtcdLeader,
} from '../../src/etcd/cluster.ts'
import { createSimulation, operate, runTo, runUntil } from '../../src/simulation.ts'
import { callAndWait } from './call-etcd.ts'

function startEtcdCluster(options: Parameters<typeof addEtcdCluster>[1] = {}) {
  const simulation = createSimulation({ seed: 3, latency: 1, jitter: 2 })
  const names = addEtcdCluster(simulation, { leader: 'etcd-1', ...options })
  addEtcdClient(simulation, 'client', names)
  expect(waitForEtcdLeader(simulation, etcdHandlers)).toBe(true)
  const call = (kind: string, request: object, endpoint?: string) =>
    callAndWait(simulation, etcdHandlers, 'client', kind, request, endpoint)
  return { simulation, names, call }
}

describe('an etcd cluster', () => {
  it('works with a single member', () => {
    const { simulation, call } = startEtcdCluster({ members: 1 })
    expect(call('Put', { key: 'a', value: '1' }).response.header).toMatchObject({ revision: 2, raftTerm: 2 })
    expect(call('Range', { key: 'a' }).response.kvs[0]).toMatchObject({ value: '1', version: 1 })
    expect(simulation.trace.filter(({ kind }) => kind.startsWith('Msg'))).toEqual([])
  })

  it('replicates a write from any member to a majority before it responds', () => {
    const { simulation, call } = startEtcdCluster()
    const { answered } = call('Put', { key: 'a', value: '1' }, 'etcd-3')
    const [proposal, ...others] = simulation.trace.filter(
      ({ kind, summary }) => kind === 'MsgProp' || (kind === 'MsgApp' && summary.entries === 1 && summary.index === 5),
    )
    expect(proposal).toMatchObject({ from: 'etcd-3', to: 'etcd-1', kind: 'MsgProp' })
    expect(others.map(({ to }) => to).sort()).toEqual(['etcd-2', 'etcd-3'])
    expect(answered).toBeGreaterThan(others[0]!.received!)
  })

  it('elects a new leader within one to two seconds, without data loss', () => {
    const { simulation, call } = startEtcdCluster()
    call('Put', { key: 'a', value: '1' })
    const killed = simulation.now
    operate(simulation, { op: 'stop', actor: 'etcd-1' })
    expect(waitForEtcdLeader(simulation, etcdHandlers)).toBe(true)
    expect(simulation.now - killed).toBeGreaterThan(900)
    expect(simulation.now - killed).toBeLessThan(2200)
    expect(call('Range', { key: 'a' }, findEtcdLeader(simulation)).response.kvs[0].value).toBe('1')
    expect(getEtcdMember(simulation, findEtcdLeader(simulation)!).raft.term).toBe(3)
  })

  it('transfers the leadership without downtime, on request or on shutdown', () => {
    const { simulation, call } = startEtcdCluster()
    expect(call('MoveLeader', { target: 'etcd-3' }, 'etcd-2').error?.message).toBe('etcdserver: not leader')
    expect(call('MoveLeader', { target: 'etcd-9' }, 'etcd-1').error?.message).toBe('etcdserver: bad leader transferee')
    expect(call('MoveLeader', { target: 'etcd-3' }, 'etcd-1').error).toBeUndefined()
    expect(findEtcdLeader(simulation)).toBe('etcd-3')
    const asked = simulation.now
    operate(simulation, { op: 'send', from: 'operator', to: 'etcd-3', kind: 'Terminate', payload: {} })
    expect(runUntil(simulation, etcdHandlers, ({ actors }) => actors['etcd-3']!.condition === 'down')).toBe(true)
    expect(waitForEtcdLeader(simulation, etcdHandlers)).toBe(true)
    expect(simulation.now - asked).toBeLessThan(300)
    expect(call('Put', { key: 'a', value: '1' }, findEtcdLeader(simulation)).error).toBeUndefined()
  })

  it('steps down without a quorum, keeps its term and only serves serializable reads', () => {
    const { simulation, call } = startEtcdCluster()
    call('Put', { key: 'a', value: '1' })
    for (const actor of ['etcd-2', 'etcd-3']) operate(simulation, { op: 'stop', actor })
    runTo(simulation, etcdHandlers, simulation.now + 2100)
    expect(findEtcdLeader(simulation)).toBeUndefined()
    expect(call('Range', { key: 'a', serializable: true }, 'etcd-1').response.kvs[0].value).toBe('1')
    expect(call('Put', { key: 'a', value: '2' }, 'etcd-1').error).toEqual({
      code: 4,
      message: 'context deadline exceeded',
    })
    expect(call('Range', { key: 'a' }, 'etcd-1').error).toEqual({ code: 14, message: 'etcdserver: request timed out' })
    expect(getEtcdMember(simulation, 'etcd-1').raft.term).toBe(2)
    expect(call('Status', {}, 'etcd-1').response).toMatchObject({ leader: '', errors: ['etcdserver: no leader'] })
  })

  it('cancels watches that require a leader after three election timeouts without one', () => {
    const { simulation } = startEtcdCluster()
    sendEtcdCommand(simulation, 'client', { watch: 'strict', create: { key: 'a' }, requireLeader: true })
    sendEtcdCommand(simulation, 'client', { watch: 'lenient', create: { key: 'a' } })
    runTo(simulation, etcdHandlers, simulation.now + 100)
    for (const actor of ['etcd-2', 'etcd-3']) operate(simulation, { op: 'stop', actor })
    const { watches } = getEtcdClient(simulation, 'client')
    const lost = simulation.now
    expect(runUntil(simulation, etcdHandlers, () => watches.strict!.cancelReason !== undefined)).toBe(true)
    expect(watches.strict!.cancelReason).toBe('etcdserver: no leader')
    expect(simulation.now - lost).toBeGreaterThan(3000)
    expect(simulation.now - lost).toBeLessThan(6000)
    expect(watches.lenient!.cancelReason).toBeUndefined()
  })

  it('catches up a lagging member and its watches with a snapshot', () => {
    const { simulation, call } = startEtcdCluster({ snapshotCount: 10, keepEntries: 2 })
    sendEtcdCommand(simulation, 'client', { watch: 'w', create: { key: 'k' }, endpoint: 'etcd-3' })
    runTo(simulation, etcdHandlers, simulation.now + 100)
    for (const other of ['etcd-1', 'etcd-2']) operate(simulation, { op: 'cut', between: ['etcd-3', other] })
    for (let i = 0; i < 30; i++) call('Put', { key: 'k', value: String(i) }, 'etcd-1')
    for (const other of ['etcd-1', 'etcd-2']) operate(simulation, { op: 'heal', between: ['etcd-3', other] })
    runTo(simulation, etcdHandlers, simulation.now + 3000)
    expect(simulation.trace.some(({ kind, to, received }) => kind === 'MsgSnap' && to === 'etcd-3' && received)).toBe(
      true,
    )
    expect(getEtcdMember(simulation, 'etcd-3').server.store).toEqual(getEtcdMember(simulation, 'etcd-1').server.store)
    expect(getEtcdClient(simulation, 'client').watches.w!.events.map(({ kv }) => kv.value)).toEqual(
      Array.from({ length: 30 }, (_, i) => String(i)),
    )
  })

  it('cancels a watch that resumes from a compacted revision', () => {
    const { simulation, call } = startEtcdCluster()
    sendEtcdCommand(simulation, 'client', { watch: 'w', create: { key: 'k' }, endpoint: 'etcd-3' })
    runTo(simulation, etcdHandlers, simulation.now + 100)
    operate(simulation, { op: 'cut', between: ['client', 'etcd-3'] })
    for (let i = 0; i < 5; i++) call('Put', { key: 'k', value: String(i) }, 'etcd-1')
    call('Compaction', { revision: 5 }, 'etcd-1')
    operate(simulation, { op: 'stop', actor: 'etcd-3' })
    operate(simulation, { op: 'heal', between: ['client', 'etcd-3'] })
    sendEtcdCommand(simulation, 'client', { call: 'Range', request: { key: 'k' }, endpoint: 'etcd-3' })
    runTo(simulation, etcdHandlers, simulation.now + 2000)
    expect(getEtcdClient(simulation, 'client').watches.w).toMatchObject({ compactRevision: 5, events: [] })
  })

  it('keeps a lease while it is renewed, then expires it on every member', () => {
    const { simulation, call } = startEtcdCluster()
    const granted = call('LeaseGrant', { ttl: 3 }, 'etcd-2').response
    expect(granted.ttl).toBe(3)
    call('Put', { key: 'leased', value: '1', lease: granted.id }, 'etcd-3')
    sendEtcdCommand(simulation, 'client', { watch: 'w', create: { key: 'leased' }, endpoint: 'etcd-3' })
    for (let i = 0; i < 4; i++) {
      runTo(simulation, etcdHandlers, simulation.now + 2000)
      expect(call('LeaseKeepAlive', { id: granted.id }, 'etcd-3').response.ttl).toBe(3)
    }
    expect(call('LeaseTimeToLive', { id: granted.id, keys: true }, 'etcd-2').response).toMatchObject({
      ttl: 2,
      grantedTTL: 3,
      keys: ['leased'],
    })
    runTo(simulation, etcdHandlers, simulation.now + 4000)
    expect(getEtcdClient(simulation, 'client').watches.w!.events).toMatchObject([
      { type: 'DELETE', kv: { key: 'leased' } },
    ])
    expect(call('LeaseTimeToLive', { id: granted.id }, 'etcd-2').response.ttl).toBe(-1)
    expect(call('LeaseKeepAlive', { id: granted.id }, 'etcd-2').response.ttl).toBe(0)
    expect(call('LeaseRevoke', { id: granted.id }, 'etcd-2').error?.message).toBe(
      'etcdserver: requested lease not found',
    )
  })

  it('rejects invalid requests on every member without writing', () => {
    const { call, names } = startEtcdCluster()
    for (const endpoint of names) {
      expect(call('Put', { key: '' }, endpoint).error?.message).toBe('etcdserver: key is not provided')
      expect(call('Put', { key: 'a', lease: '9' }, endpoint).error?.message).toBe(
        'etcdserver: requested lease not found',
      )
      expect(call('Range', { key: 'a', revision: 9 }, endpoint).error?.message).toBe(
        'etcdserver: mvcc: required revision is a future revision',
      )
      expect(call('Compaction', { revision: 9 }, endpoint).error?.message).toBe(
        'etcdserver: mvcc: required revision is a future revision',
      )
      expect(call('Range', { key: 'a' }, endpoint).response.header.revision).toBe(1)
    }
  })
})
