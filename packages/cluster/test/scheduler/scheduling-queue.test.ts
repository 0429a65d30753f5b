import type { ClusterEvent } from '../../src/scheduler/queueing-hints.ts'
import { describe, expect, it } from 'vitest'
import { createPodInfo } from '../../src/scheduler/node-info.ts'
import { createSchedulerProfile } from '../../src/scheduler/profile.ts'
import { isPodWorthRequeuing } from '../../src/scheduler/queueing-hints.ts'
import { createScheduler, handleWatchEvent, scheduleOne } from '../../src/scheduler/scheduler.ts'
import {
  addUnschedulable,
  calculateBackoff,
  createSchedulingQueue,
  dequeuePod,
  enqueuePod,
  flushQueue,
  getNextFlushTime,
  movePods,
  popNextPod,
  retryLater,
} from '../../src/scheduler/scheduling-queue.ts'
import { makeContainer, makeNode, makePod } from './helpers.ts'

const matchAll = () => true

describe('the scheduling queue', () => {
  it('pops by priority, then by waiting time', () => {
    const queue = createSchedulingQueue()
    enqueuePod(queue, 'old', 0, 1)
    enqueuePod(queue, 'new', 0, 2)
    enqueuePod(queue, 'high', 9, 3)
    enqueuePod(queue, 'same', 0, 2)
    expect([1, 2, 3, 4, 5].map(() => popNextPod(queue, 4)?.key)).toEqual(['high', 'old', 'new', 'same', undefined])
  })

  it('parks a rejected pod until an event, then backs off only while other pods are active', () => {
    const queue = createSchedulingQueue()
    enqueuePod(queue, 'a', 0, 0)
    addUnschedulable(queue, popNextPod(queue, 0)!, ['NodeResourcesFit'], 0)
    expect(popNextPod(queue, 100)).toBeUndefined()
    movePods(queue, ({ plugins }) => plugins.includes('NodePorts'), 100)
    expect(queue.unschedulable).toHaveLength(1)
    movePods(queue, ({ plugins }) => plugins.includes('NodeResourcesFit'), 100)
    expect(queue.backoff).toMatchObject([{ key: 'a', backoffUntil: 1000 }])
    enqueuePod(queue, 'b', 0, 200)
    expect(popNextPod(queue, 200)!.key).toBe('b')
    expect(popNextPod(queue, 200)).toMatchObject({ key: 'a', attempts: 2 })
  })

  it('activates a pod when its backoff expires', () => {
    const queue = createSchedulingQueue()
    enqueuePod(queue, 'a', 5, 0)
    addUnschedulable(queue, popNextPod(queue, 0)!, [], 0)
    movePods(queue, matchAll, 10)
    enqueuePod(queue, 'b', 0, 20)
    expect(getNextFlushTime(queue)).toBe(1000)
    flushQueue(queue, 999)
    expect(queue.active.map(({ key }) => key)).toEqual(['b'])
    flushQueue(queue, 1000)
    expect(queue.active.map(({ key }) => key)).toEqual(['a', 'b'])
    expect(getNextFlushTime(queue)).toBeUndefined()
    addUnschedulable(queue, popNextPod(queue, 1000)!, [], 1000)
    movePods(queue, matchAll, 5000)
    expect(queue.active.map(({ key }) => key)).toContain('a')
  })

  it('enforces the full backoff after an error', () => {
    const queue = createSchedulingQueue()
    enqueuePod(queue, 'a', 0, 0)
    retryLater(queue, popNextPod(queue, 0)!, 0)
    expect(popNextPod(queue, 999)).toBeUndefined()
    expect(popNextPod(queue, 1000)!.key).toBe('a')
  })

  it('retries a pod after five minutes without events', () => {
    const queue = createSchedulingQueue()
    enqueuePod(queue, 'a', 0, 0)
    addUnschedulable(queue, popNextPod(queue, 0)!, ['NodeName'], 0)
    expect(getNextFlushTime(queue)).toBe(300_000)
    expect(popNextPod(queue, 299_999)).toBeUndefined()
    expect(popNextPod(queue, 300_000)!.key).toBe('a')
  })

  it('backs off for 1, 2, 4, 8, 10 seconds', () => {
    expect([1, 2, 3, 4, 5, 50].map(calculateBackoff)).toEqual([1000, 2000, 4000, 8000, 10_000, 10_000])
  })

  it('removes a pod from any list', () => {
    const queue = createSchedulingQueue()
    enqueuePod(queue, 'a', 0, 0)
    expect(dequeuePod(queue, 'a')!.key).toBe('a')
    expect(dequeuePod(queue, 'a')).toBeUndefined()
    enqueuePod(queue, 'a', 0, 0)
    addUnschedulable(queue, popNextPod(queue, 0)!, [], 0)
    expect(dequeuePod(queue, 'a')!.key).toBe('a')
    expect(getNextFlushTime(queue)).toBeUndefined()
  })
})

describe('queueing hints', () => {
  const { plugins } = createSchedulerProfile()
  const shouldRequeue = (refusedBy: string, event: ClusterEvent, spec: object = {}) =>
    isPodWorthRequeuing(
      createPodInfo(makePod('p', spec)),
      plugins.filter(({ name }) => name === refusedBy),
      event,
    )
  const makeNodeAdded = (overrides: object = {}) => ({ kind: 'node' as const, node: makeNode('n', overrides) })
  const makeNodeChanged = (from: object, to: object) => ({
    kind: 'node' as const,
    node: makeNode('n', to),
    before: makeNode('n', from),
  })
  const taint = { taints: [{ key: 'x', effect: 'NoSchedule' as const }] }
  const big = { containers: [makeContainer({ cpu: '8' })] }
  const running = makePod('r', { nodeName: 'n' })

  it.each([
    ['NodeResourcesFit', makeNodeAdded({ allocatable: { cpu: '8' } }), big, true],
    ['NodeResourcesFit', makeNodeAdded(), big, false],
    ['NodeResourcesFit', makeNodeChanged({}, { labels: { a: 'b' } }), {}, false],
    ['NodeResourcesFit', makeNodeChanged({}, { allocatable: { cpu: '8' } }), {}, true],
    ['NodeResourcesFit', makeNodeChanged({ allocatable: { cpu: '8' } }, {}), {}, false],
    ['NodeResourcesFit', { kind: 'assignedPodDeleted', pod: running }, big, true],
    ['NodeResourcesFit', { kind: 'assignedPod', pod: running }, big, false],
    ['NodeResourcesFit', { kind: 'nodeDeleted', node: makeNode('n') }, big, false],
    ['TaintToleration', makeNodeChanged(taint, {}), {}, true],
    ['TaintToleration', makeNodeChanged({}, taint), {}, false],
    ['TaintToleration', makeNodeChanged({}, {}), {}, false],
    ['TaintToleration', makeNodeAdded(taint), {}, false],
    ['TaintToleration', { kind: 'assignedPodDeleted', pod: running }, {}, false],
    ['NodeUnschedulable', makeNodeChanged({ unschedulable: true }, {}), {}, true],
    ['NodeAffinity', makeNodeChanged({}, { labels: { disk: 'ssd' } }), { nodeSelector: { disk: 'ssd' } }, true],
    ['NodeAffinity', makeNodeChanged({}, { labels: { disk: 'hdd' } }), { nodeSelector: { disk: 'ssd' } }, false],
    ['NodePorts', { kind: 'assignedPodDeleted', pod: running }, {}, true],
    ['PodTopologySpread', makeNodeAdded(), {}, true],
    ['PodTopologySpread', makeNodeChanged({}, { labels: { zone: '1' } }), {}, true],
    ['PodTopologySpread', makeNodeChanged({}, { allocatable: { cpu: '8' } }), {}, false],
    ['PodTopologySpread', { kind: 'nodeDeleted', node: makeNode('n') }, {}, true],
    ['InterPodAffinity', { kind: 'assignedPod', pod: running }, {}, true],
    ['InterPodAffinity', { kind: 'assignedPod', pod: running, before: running }, {}, false],
    ['nobody', { kind: 'assignedPod', pod: running }, {}, true],
  ] as [string, ClusterEvent, object, boolean][])('%s, %#', (refusedBy, event, spec, is) => {
    expect(shouldRequeue(refusedBy, event, spec)).toBe(is)
  })
})

describe('scheduler event handling', () => {
  const makePendingPod = (name: string, spec: object = {}) => makePod(name, spec, { namespace: 'default' })

  it('does not queue gated or terminating pods', () => {
    const state = createScheduler()
    handleWatchEvent(state, 'pods', 'ADDED', makePendingPod('gated', { schedulingGates: [{ name: 'x' }] }), 0)
    handleWatchEvent(
      state,
      'pods',
      'ADDED',
      makePod('leaving', {}, { namespace: 'default', deletionTimestamp: '2025-01-01T00:00:00Z' }),
      0,
    )
    expect(state.queue).toEqual(createSchedulingQueue())
    handleWatchEvent(state, 'pods', 'MODIFIED', makePendingPod('gated'), 1)
    expect(state.queue.active.map(({ key }) => key)).toEqual(['default/gated'])
  })

  it('retries a pod after a spec change but not a status change', () => {
    const state = createScheduler()
    handleWatchEvent(state, 'nodes', 'ADDED', makeNode('a', { taints: [{ key: 'x', effect: 'NoSchedule' }] }), 0)
    handleWatchEvent(state, 'pods', 'ADDED', makePendingPod('p'), 0)
    expect(scheduleOne(state, 0)).toMatchObject({ kind: 'unschedulable' })
    handleWatchEvent(state, 'pods', 'MODIFIED', { ...makePendingPod('p'), status: { phase: 'Pending' } } as never, 1)
    expect(scheduleOne(state, 1)).toBeUndefined()
    handleWatchEvent(state, 'pods', 'MODIFIED', makePendingPod('p', { tolerations: [{ operator: 'Exists' }] }), 2)
    expect(scheduleOne(state, 2)).toMatchObject({ kind: 'assumed', node: 'a' })
  })

  it('resumes the search where the last one stopped', () => {
    const state = createScheduler({ percentageOfNodesToScore: 10 })
    for (let index = 0; index < 250; index++) handleWatchEvent(state, 'nodes', 'ADDED', makeNode(`n${index}`), 0)
    const placed = ['p', 'q', 'r'].map(name => {
      handleWatchEvent(state, 'pods', 'ADDED', makePendingPod(name), 0)
      const outcome = scheduleOne(state, 0)
      return outcome?.kind === 'assumed' && outcome.node
    })
    expect(placed).toEqual(['n0', 'n100', 'n200'])
    expect(state.start).toBe(50)
  })

  it('frees resources when pods finish or are deleted', () => {
    const state = createScheduler()
    const full = { containers: [makeContainer({ cpu: '4' })] }
    handleWatchEvent(state, 'nodes', 'ADDED', makeNode('a'), 0)
    handleWatchEvent(state, 'pods', 'ADDED', makePendingPod('r', { ...full, nodeName: 'a' }), 0)
    handleWatchEvent(state, 'pods', 'ADDED', makePendingPod('p', full), 0)
    expect(scheduleOne(state, 0)).toMatchObject({ kind: 'unschedulable' })
    handleWatchEvent(
      state,
      'pods',
      'MODIFIED',
      { ...makePendingPod('r', { ...full, nodeName: 'a' }), status: { phase: 'Succeeded' } } as never,
      1,
    )
    expect(scheduleOne(state, 1)).toMatchObject({ kind: 'assumed', node: 'a' })
    handleWatchEvent(state, 'nodes', 'DELETED', makeNode('a'), 2)
    handleWatchEvent(state, 'pods', 'ADDED', makePendingPod('q'), 2)
    expect(scheduleOne(state, 2)).toMatchObject({
      kind: 'unschedulable',
      decision: { message: 'no nodes available to schedule pods' },
    })
  })
})
