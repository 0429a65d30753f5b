import type { Unstructured } from '../../src/apiserver/status-errors.ts'
import type { DirectServer } from './direct-server.ts'
import { describe, expect, it } from 'vitest'
import { formatHumanDuration } from '../../src/apiserver/tables/duration.ts'
import { printers } from '../../src/apiserver/tables/printers.ts'
import { createDirectServer, handleDirectRequest, takeEvents } from './direct-server.ts'

const accept = 'application/json;as=Table;v=v1;g=meta.k8s.io,application/json'
const now = Date.parse('2026-11-22T16:00:00Z')
const createWaitingState = (reason: string) => ({ waiting: { reason } })
const createTerminatedState = (exitCode: number, reason?: string) => ({
  terminated: { exitCode, ...(reason && { reason }) },
})
const running = { running: { startedAt: '2026-11-22T15:00:00Z' } }

/** Creates a pod whose containers are in these states. */
function createPod(
  status: Unstructured,
  states: Unstructured[] = [],
  inits: Unstructured[] = [],
  metadata: Unstructured = {},
): Unstructured {
  const toStatuses = (of: Unstructured[]) =>
    of.map((state, index) => ({ name: `c${index}`, state, ready: 'running' in state, restartCount: 0 }))
  return {
    metadata: { name: 'p', creationTimestamp: '2026-11-22T15:59:00Z', ...metadata },
    spec: {
      containers: states.map((_, index) => ({ name: `c${index}` })),
      initContainers: inits.map((_, index) => ({ name: `c${index}` })),
    },
    status: { containerStatuses: toStatuses(states), initContainerStatuses: toStatuses(inits), ...status },
  }
}

it.each<[string, string, Unstructured]>([
  ['0/1', 'ContainerCreating', createPod({ phase: 'Pending' }, [createWaitingState('ContainerCreating')])],
  ['0/1', 'ImagePullBackOff', createPod({ phase: 'Pending' }, [createWaitingState('ImagePullBackOff')])],
  ['1/2', 'CrashLoopBackOff', createPod({ phase: 'Running' }, [running, createWaitingState('CrashLoopBackOff')])],
  ['0/1', 'OOMKilled', createPod({ phase: 'Running' }, [createTerminatedState(137, 'OOMKilled')])],
  ['0/1', 'ExitCode:3', createPod({ phase: 'Failed' }, [createTerminatedState(3)])],
  ['0/1', 'Completed', createPod({ phase: 'Succeeded' }, [createTerminatedState(0, 'Completed')])],
  [
    '0/1',
    'Init:0/2',
    createPod(
      { phase: 'Pending' },
      [createWaitingState('PodInitializing')],
      [running, createWaitingState('PodInitializing')],
    ),
  ],
  [
    '0/1',
    'Init:Error',
    createPod({ phase: 'Pending' }, [createWaitingState('PodInitializing')], [createTerminatedState(1, 'Error')]),
  ],
  ['1/1', 'Running', createPod({ phase: 'Running' }, [running])],
  ['1/1', 'Terminating', createPod({ phase: 'Running' }, [running], [], { deletionTimestamp: '2026-11-22T16:00:30Z' })],
  ['0/0', 'Evicted', createPod({ phase: 'Failed', reason: 'Evicted' })],
])('a pod is shown as %s %s', (ready, statusText, pod) => {
  expect(printers.pods!.cells(pod, now).slice(1, 3)).toEqual([ready, statusText])
})

it('shows the time of the last restart', () => {
  const pod = createPod({ phase: 'Running' }, [running])
  Object.assign(pod.status.containerStatuses[0], {
    restartCount: 3,
    lastState: { terminated: { exitCode: 1, finishedAt: '2026-11-22T15:55:00Z' } },
  })
  expect(printers.pods!.cells(pod, now)[3]).toBe('3 (5m ago)')
})

it.each([
  [-5, '<invalid>'],
  [-1, '0s'],
  [119, '119s'],
  [120, '2m'],
  [599, '9m59s'],
  [3 * 3600 - 1, '179m'],
  [8 * 3600 - 60, '7h59m'],
  [47 * 3600, '47h'],
  [8 * 86_400 - 3600, '7d23h'],
  [729 * 86_400, '729d'],
  [3 * 365 * 86_400, '3y'],
])('formats %d seconds as %s', (seconds, text) => {
  expect(formatHumanDuration(seconds * 1000)).toBe(text)
})

describe('a Table', () => {
  const direct: DirectServer = createDirectServer({}, now)
  const get = (path: string, headers = { accept }) => handleDirectRequest(direct, { method: 'GET', path, headers }, now)

  it("has its kind's columns and one row per object, with metadata", () => {
    const { columnDefinitions, rows, metadata } = get('/api/v1/namespaces').body as Unstructured
    expect(columnDefinitions.map((each: Unstructured) => each.name)).toEqual(['Name', 'Status', 'Age'])
    expect(rows[0]).toMatchObject({
      cells: ['default', 'Active', '0s'],
      object: { kind: 'PartialObjectMetadata', metadata: { name: 'default' } },
    })
    expect(metadata.resourceVersion).toBeDefined()
  })

  it('includes the columns only in the first watch event', () => {
    const { watch } = get('/api/v1/namespaces?watch=true')
    const tables = takeEvents(direct, watch!).events.map(({ object }) => object)
    expect(tables.map(each => each.columnDefinitions !== null)).toEqual([true, false, false, false])
    expect(tables[0]!.rows).toHaveLength(1)
  })

  it('is not used for errors or unless requested', () => {
    expect(get('/api/v1/namespaces/none').body).toMatchObject({ kind: 'Status', code: 404 })
    expect(get('/api/v1/namespaces', { accept: 'application/json' }).body).toMatchObject({ kind: 'NamespaceList' })
    expect(get('/api/v1/namespaces', { accept: 'text/html' }).status).toBe(406)
  })
})
