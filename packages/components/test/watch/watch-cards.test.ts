import { expect, it } from 'vitest'
import { playEtcdWatch } from './etcd/play-etcd-watch.ts'
import { getWatchCaptions, playCards } from './play-watch-steps.ts'

it('names the revision of an old value', async () => {
  const { cards } = await playEtcdWatch({ writes: ['etcdctl put a 1', 'etcdctl del a', 'etcdctl get a --rev=2'] })

  expect(cards.at(-1)).toBe('command: get a --rev=2 = 1')
})

it('lists the fields that fit on a card, and counts a batch of conditions', async () => {
  const cards = await playCards({
    watchers: [{ name: 'audit', resource: 'namespaces' }],
    setup: ['kubectl create ns mon'],
    writes: [
      'kubectl label ns mon part-of=monitoring team=sre',
      `kubectl label ns mon a=${'x'.repeat(30)} b=${'y'.repeat(30)}`,
      'kubectl delete ns mon',
    ],
  })

  expect(cards[0]).toContain('label part-of=monitoring, label team=sre |')
  expect(cards[1]).toContain('x, … |')
  expect(cards.at(-2)).toContain('5 conditions')
})

it.each(['kill 1', 'sh -c "kill -TERM 1"'])('says that %s is not modelled', async command => {
  const input = {
    watchers: [{ name: 'audit' }],
    setup: ['kubectl run a --image=nginx'],
    writes: [`kubectl exec a -- ${command}`],
  }

  await expect(playCards(input)).rejects.toThrow('writes[0]: not modelled: kill')
})

it('says on the last step that a readiness probe fails', async () => {
  const readinessProbe = { httpGet: { path: '/index.html', port: 80 }, periodSeconds: 2, failureThreshold: 1 }
  const spec = { containers: [{ name: 'app', image: 'nginx', readinessProbe }] }
  const input = {
    watchers: [{ name: 'audit' }],
    files: { 'web.json': JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web' }, spec }) },
    setup: ['kubectl apply -f web.json'],
    writes: ['kubectl exec web -- mv /usr/share/nginx/html/index.html /tmp/'],
  }
  const captions = await getWatchCaptions(input, 'en')

  expect(captions.at(-1)).toBe('The readiness probe fails, so audit gets MODIFIED.')
})

it('says why a node is tainted', async () => {
  const input = {
    watchers: [{ name: 'audit', resource: 'nodes' }],
    writes: ['stop node-2', 'start node-2', 'kubectl cordon node-1'],
  }
  const captions = await getWatchCaptions(input, 'en')

  expect(captions.filter(caption => caption.includes('taint'))).toEqual([
    'Pods must avoid a node that isn’t Ready, so the node controller taints node-2.',
    'The node’s state has changed, so the node controller removes a taint from node-2.',
    'The node’s state has changed, so the node controller taints node-1.',
  ])
})

it('gives the card of an empty key a title', async () => {
  const { cards } = await playEtcdWatch({ writes: ['etcdctl get "" --prefix', 'etcdctl del "" --prefix'] })

  expect(cards).toEqual(['command: "" not found', 'command: "" nothing to delete'])
})
