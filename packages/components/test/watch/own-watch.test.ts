// @module-tag slow
import { describe, expect, it } from 'vitest'
import { getTagInput } from '../../src/scene-tags.ts'
import { OWN_WATCHES } from './own-watches.ts'
import { getWatchCaptions, listCharts, playColumns } from './play-watch-steps.ts'

const AUDIT = { name: 'audit' }
const CREATE_WEB = 'kubectl create deployment web --image=nginx'

it('stores a removed label as a PUT, and says why one watcher gets DELETED', async () => {
  expect(await playColumns(getTagInput('EtcdWatch', OWN_WATCHES.label))).toEqual([
    'kubectl patch | pod a: label app removed | DELETED | MODIFIED',
  ])

  expect(await getWatchCaptions(OWN_WATCHES.label, 'en')).toEqual([
    expect.stringMatching(/^kubectl changes metadata.labels.app of pod a. In etcd, revision \d+ is a PUT.$/),
    'frontend gets DELETED: pod a no longer matches the selector. audit gets MODIFIED: the object has changed.',
  ])
})

it.each(['ReplicaSet controller', 'replicaset-controller', 'contrôleur de ReplicaSet'])(
  'replaces pod A from the lane "%s"',
  async name => {
    const input = { watchers: [{ name }], setup: [CREATE_WEB], writes: ['kubectl delete pod A'] }

    expect(await playColumns(input)).toEqual([
      'kubectl delete | pod A: Terminating | MODIFIED',
      `[${name}] create | pod B: Pending | ADDED`,
      'scheduler bind | pod B: on node-1 | MODIFIED',
      'kubelet status | pod A: stopped | MODIFIED',
      'kubelet delete | pod A: deleted | DELETED',
      'kubelet status | pod B: Running | MODIFIED',
    ])
    expect(await getWatchCaptions(input, 'en')).toContain(
      'There are too few pods, so the ReplicaSet controller creates pod B.',
    )
  },
)

it('takes the letter of a pod that a write has created, but not inside a value', async () => {
  const writes = ['kubectl scale deployment web --replicas=2', 'kubectl annotate pod/B note="plan A now"']
  const columns = await playColumns({ watchers: [AUDIT], setup: [CREATE_WEB], writes })

  expect(columns.at(-1)).toBe('kubectl patch | pod B: note: plan A now | MODIFIED')
})

it.each([
  ['--as=operator', '[operator]'],
  ['--as system:serviceaccount:default:operator', '[operator]'],
  ['--as=jane', 'jane'],
])('gives watchers of one name a lane, and writes %s', async (flag, writer) => {
  const columns = await playColumns({
    watchers: ['configmaps', 'secrets'].map(resource => ({ name: 'operator', resource })),
    writes: ['kubectl create configmap wish', `kubectl create secret generic result ${flag} --as-group=system:masters`],
  })

  expect(columns).toEqual([
    'kubectl create | ConfigMap wish: created | ADDED',
    `${writer} create | Secret result: created | ADDED`,
  ])
})

it('replays what an offline watcher missed, from its last resourceVersion', async () => {
  const input = {
    resource: 'configmaps',
    watchers: [{ name: 'cache', offline: [2, 3] }],
    writes: ['kubectl create configmap a', 'kubectl create configmap b', 'kubectl delete cm a', 'kubectl delete cm b'],
  }
  const [chart] = await listCharts(input)

  expect((await playColumns(input)).slice(1)).toEqual([
    'kubectl create | ConfigMap b: created | offline',
    'kubectl delete | ConfigMap a: deleted | offline',
    `[cache] resume after ${chart!.columns[1]!.revisions[0]} | - | ADDED, DELETED`,
    'kubectl delete | ConfigMap b: deleted | DELETED',
  ])
})

describe('a command that is no write', () => {
  const play = (...writes: string[]) => playColumns({ watchers: [AUDIT], setup: [CREATE_WEB], writes })

  it('waits for the eviction from a stopped node, unless a sleep follows', async () => {
    expect(await play('stop node-2')).toContain('taint-eviction controller delete | pod A: Terminating | MODIFIED')
    expect(await play('stop node-2', 'sleep 1m')).toEqual([
      '- | node-2: stopped | -',
      '- | sleep: 60 s | -',
      'node controller status | pod A: not Ready | MODIFIED',
    ])
  })

  it('keeps a stopped component offline until it lists again', async () => {
    const writes = ['kubectl run a --image=nginx', 'start scheduler']
    const columns = await playColumns({ watchers: [{ name: 'scheduler' }], setup: ['stop scheduler'], writes })

    expect(columns.slice(0, 3)).toEqual([
      'kubectl create | pod a: Pending | offline',
      '[scheduler] list | scheduler: started | -',
      '[scheduler] bind | pod a: on node-2 | MODIFIED',
    ])
  })

  it('waits for the probe that exec breaks', async () => {
    const container = '{ name: a, image: nginx, readinessProbe: { httpGet: { path: /index.html, port: 80 } } }'
    const columns = await playColumns({
      watchers: [AUDIT],
      setup: [
        `kubectl apply -f -\n{ apiVersion: v1, kind: Pod, metadata: { name: a }, spec: { containers: [${container}] } }`,
      ],
      writes: ['kubectl exec a -- rm /usr/share/nginx/html/index.html'],
    })

    expect(columns).toEqual([
      'kubectl exec | in the container: rm index.html | -',
      'kubelet status | pod a: not Ready | MODIFIED',
    ])
  })

  it.each([
    ['sleep', 'sleep takes a number of seconds, up to 900'],
    ['sleep 16m', 'sleep takes a number of seconds, up to 900'],
    ['stop node-9', 'stop takes one of controllers, scheduler, api-server, node-1'],
    ['start kube-apiserver', 'api-server is already on'],
    ['start node-1', 'node-1 is already on'],
    ['! stop node-1', `"stop node-1" can't be shown as a failure`],
    ['kubectl exec Z -- date', '"kubectl exec Z -- date" failed'],
  ])('reports %s', async (command, message) => {
    await expect(play(command)).rejects.toThrow(`writes[0]: ${message}`)
  })
})
