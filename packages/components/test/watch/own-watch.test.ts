// @module-tag slow
import { describe, expect, it } from 'vitest'
import { getTagInput } from '../../src/scene-tags.ts'
import { OWN_WATCHES } from './own-watches.ts'
import { getWatchCaptions, playCards, playRows } from './play-watch-steps.ts'

const AUDIT = { name: 'audit' }
const CREATE_WEB = 'kubectl create deployment web --image=nginx'

it('stores a removed label as a PUT, and says why one watcher gets DELETED', async () => {
  expect(await playCards(getTagInput('EtcdWatch', OWN_WATCHES.label))).toEqual([
    'kubectl | pod a: label app removed | DELETED | MODIFIED',
  ])

  expect(await getWatchCaptions(OWN_WATCHES.label, 'en')).toEqual([
    expect.stringMatching(/^kubectl removes the label app from pod a. In etcd, revision \d+ is a PUT.$/),
    'frontend gets DELETED: pod a no longer matches the selector. audit gets MODIFIED: the object has changed.',
  ])
})

it.each(['ReplicaSet controller', 'replicaset-controller', 'contrôleur de ReplicaSet'])(
  'replaces pod A from the panel "%s"',
  async name => {
    const input = { watchers: [{ name }], setup: [CREATE_WEB], writes: ['kubectl delete pod A'] }

    expect(await playCards(input)).toEqual([
      'kubectl | pod A: Terminating | MODIFIED',
      `[${name}] | pod B: created | ADDED`,
      'scheduler | pod B: on node-1 | MODIFIED',
      'kubelet | pod A: Completed | MODIFIED',
      'kubelet | pod A: deleted | DELETED',
      'kubelet | pod B: Running | MODIFIED',
    ])
    expect(await getWatchCaptions(input, 'en')).toContain(
      `The ReplicaSet controller creates pod B. ${name} gets ADDED.`,
    )
  },
)

it('takes the letter of a pod that a write has created, but not inside a value', async () => {
  const writes = ['kubectl scale deployment web --replicas=2', 'kubectl annotate pod/B note="plan A now"']
  const cards = await playCards({ watchers: [AUDIT], setup: [CREATE_WEB], writes })

  expect(cards.at(-1)).toBe('kubectl | pod B: note: plan A now | MODIFIED')
})

it.each([
  ['--as=operator', '[operator]'],
  ['--as system:serviceaccount:default:operator', '[operator]'],
  ['--as=jane', 'jane'],
])('gives watchers of one name a panel, and writes %s', async (flag, writer) => {
  const cards = await playCards({
    watchers: ['configmaps', 'secrets'].map(resource => ({ name: 'operator', resource })),
    writes: ['kubectl create configmap wish', `kubectl create secret generic result ${flag} --as-group=system:masters`],
  })

  expect(cards).toEqual(['kubectl | ConfigMap wish: created | ADDED', `${writer} | Secret result: created | ADDED`])
})

it('replays what an offline watcher missed, from its last resourceVersion', async () => {
  const input = {
    resource: 'configmaps',
    watchers: [{ name: 'cache', offline: [2, 3] }],
    writes: ['kubectl create configmap a', 'kubectl create configmap b', 'kubectl delete cm a', 'kubectl delete cm b'],
  }

  expect((await playCards(input)).slice(1)).toEqual([
    'kubectl | ConfigMap b: created | offline',
    'kubectl | ConfigMap a: deleted | offline',
    'kubectl | ConfigMap b: deleted | DELETED',
  ])
  expect((await playRows(input))[0]!.join('; ')).toMatch(
    /ADDED a.*; offline misses revisions \d+, \d+; resumed after revision 70; ADDED b.*; DELETED a.*; > DELETED b/,
  )
})

describe('a command that is no write', () => {
  const play = (...writes: string[]) => playCards({ watchers: [AUDIT], setup: [CREATE_WEB], writes })

  it('waits for the eviction from a stopped node, unless a sleep follows', async () => {
    expect(await play('stop node-2')).toContain('taint-eviction controller | pod A: Terminating | MODIFIED')
    expect(await play('stop node-2', 'sleep 1m')).toEqual([
      '- | $ stop node-2 | -',
      'node controller | pod A: not Ready | MODIFIED',
    ])
  })

  it('keeps a stopped component offline until it lists again', async () => {
    const writes = ['kubectl run a --image=nginx', 'start scheduler']
    const cards = await playCards({ watchers: [{ name: 'scheduler' }], setup: ['stop scheduler'], writes })

    expect(cards.slice(0, 3)).toEqual([
      'kubectl | pod a: created | offline',
      '- | $ start scheduler | -',
      '[scheduler] | pod a: on node-2 | MODIFIED',
    ])
  })

  it('waits for the probe that exec breaks', async () => {
    const container = '{ name: a, image: nginx, readinessProbe: { httpGet: { path: /index.html, port: 80 } } }'
    const cards = await playCards({
      watchers: [AUDIT],
      setup: [
        `kubectl apply -f -\n{ apiVersion: v1, kind: Pod, metadata: { name: a }, spec: { containers: [${container}] } }`,
      ],
      writes: ['kubectl exec a -- rm /usr/share/nginx/html/index.html'],
    })

    expect(cards).toEqual(['- | $ exec rm index.html | -', 'kubelet | pod a: not Ready | MODIFIED'])
  })

  it.each([
    ['sleep', 'sleep takes a number of seconds, up to 900'],
    ['sleep 16m', 'sleep takes a number of seconds, up to 900'],
    ['stop node-9', '"stop node-9" fails: stop takes one of controllers, scheduler, api-server, node-1'],
    ['start kube-apiserver', '"start kube-apiserver" changes nothing'],
    ['start node-1', '"start node-1" changes nothing: node-1 is already on'],
    ['! stop node-1', `"stop node-1" succeeds. Remove the "! "`],
    ['kubectl exec Z -- date', '"kubectl exec Z -- date" fails'],
  ])('reports %s', async (command, message) => {
    await expect(play(command)).rejects.toThrow(`writes[0]: ${message}`)
  })
})
