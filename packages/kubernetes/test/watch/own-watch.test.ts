import type { CommandWatchChart } from '../../src/watch/picture/command-watch-types.ts'
import { expect, it } from 'vitest'
import { prepareAndPlay } from '../../src/scenes/play.ts'
import { getSceneCaptions } from '../../src/scenes/presenter-cues.ts'
import { getTagInput } from '../../src/scenes/scene-tags.ts'
import scene from '../../src/watch/etcd-watch.ts'
import { OWN_WATCHES } from './own-watches.ts'
import { playSteps } from './play-watch-steps.ts'

it('stores a removed label as a PUT, and says why one watcher gets DELETED', async () => {
  expect(await playSteps(getTagInput('EtcdWatch', OWN_WATCHES.label))).toEqual([
    'kubectl | labels.app removed | - | -',
    'kubectl | labels.app removed | DELETED | MODIFIED',
  ])

  expect(await getSceneCaptions('etcd-watch', OWN_WATCHES.label, 'en')).toEqual([
    expect.stringMatching(/^kubectl changes metadata.labels.app of pod\/a. In etcd, revision \d+ is a PUT.$/),
    'frontend gets DELETED: pod/a no longer matches the selector. audit gets MODIFIED: the object has changed.',
  ])
})

it('shows who deletes a pod and who replaces it, causes first', async () => {
  const steps = await playSteps({
    watchers: [{ name: 'audit' }, { name: 'scheduler', fieldSelector: 'spec.nodeName=' }],
    setup: ['kubectl create deployment web --image=nginx'],
    writes: ['kubectl delete pod -l app=web'],
  })

  expect(steps).toEqual([
    'kubectl | delete pod | MODIFIED | no-match',
    'ReplicaSet controller | create pod | ADDED | ADDED',
    'scheduler | bind to node-1 | MODIFIED | DELETED',
    'kubelet | 2 pods · status | MODIFIED ×3 | no-match',
    'kubelet on node-2 | delete pod | MODIFIED, DELETED | no-match',
    'kubelet on node-1 | pod: Ready | MODIFIED | no-match',
  ])
})

it('replays what an offline watcher missed, from its last resourceVersion', async () => {
  const input = {
    resource: 'configmaps',
    watchers: [{ name: 'cache', offline: [2, 3] }],
    writes: ['kubectl create configmap a', 'kubectl create configmap b', 'kubectl delete cm a', 'kubectl delete cm b'],
  }
  const [first] = await prepareAndPlay(scene, input)
  const { lastRevision } = (first!.chart as CommandWatchChart).history[0]!

  const steps = await playSteps(input)
  expect(steps.slice(2, 6).filter(step => !step.endsWith('| offline'))).toEqual([])
  expect(steps[6]).toBe(`cache | watch?resourceVersion=${lastRevision} | ADDED, DELETED`)
  expect(steps[8]).toBe('kubectl | delete configmap/b | DELETED')
})
