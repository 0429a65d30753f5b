import { expect, it } from 'vitest'
import { playEtcdWatch } from './etcd/play-etcd-watch.ts'
import { getWatchCaptions, playCards } from './play-watch-steps.ts'

it('names the revision of an old value', async () => {
  const { cards } = await playEtcdWatch({ writes: ['etcdctl put a 1', 'etcdctl del a', 'etcdctl get a --rev=2'] })

  expect(cards.at(-1)).toBe('command: get a --rev=2 = 1')
})

it('has the first of several fields on a card, and counts a batch of conditions', async () => {
  const cards = await playCards({
    watchers: [{ name: 'audit', resource: 'namespaces' }],
    setup: ['kubectl create ns mon'],
    writes: [
      'kubectl label ns mon part-of=monitoring team=sre',
      `kubectl label ns mon a=${'x'.repeat(30)} b=${'y'.repeat(30)}`,
      'kubectl delete ns mon',
    ],
  })

  expect(cards[0]).toContain('label part-of=monitoring, … |')
  expect(cards[1]).toContain('x, … |')
  expect(cards.at(-2)).toContain('5 conditions')
})

it.each(['kill 1', 'sh -c "kill -TERM 1"'])('says that %s is not modelled', async command => {
  const input = {
    watchers: [{ name: 'audit' }],
    setup: ['kubectl run a --image=nginx'],
    writes: [`kubectl exec a -- ${command}`],
  }

  await expect(playCards(input)).rejects.toThrow(/^writes\[0\]: .* not modelled: kill/)
})

it('says that a node gains or loses a taint, and guesses no reason', async () => {
  const input = {
    watchers: [{ name: 'audit', resource: 'nodes' }],
    writes: ['stop node-2', 'start node-2', 'kubectl cordon node-1'],
  }
  const captions = await getWatchCaptions({ ...input, hasCaptions: true }, 'en')

  expect(captions.filter(caption => caption.includes('taint'))).toEqual([
    'The node controller taints node-2. audit gets MODIFIED.',
    'The node controller removes a taint from node-2. audit gets MODIFIED.',
    'The node controller taints node-1. audit gets MODIFIED.',
  ])
})

it('gives the card of an empty key a title', async () => {
  const { cards } = await playEtcdWatch({ writes: ['etcdctl get "" --prefix', 'etcdctl del "" --prefix'] })

  expect(cards).toEqual(['command: "" not found', 'command: "" nothing to delete'])
})
