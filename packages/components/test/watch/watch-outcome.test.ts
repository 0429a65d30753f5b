// @module-tag full
import type { WatchPanelsChart } from '#scenes/frames'
import { expect, it } from 'vitest'
import { prepareAndPlay } from '#scenes/play'
import { measureText } from '#scenes/shapes'
import { VIEW_SIZE } from '#scenes/size'
import scene from '../../src/watch/etcd-watch.ts'
import { getWatchCaptions } from './play-watch-steps.ts'
import { WATCH_EXAMPLES } from './watch-examples.ts'

type Example = keyof typeof WATCH_EXAMPLES

const LAST_CAPTIONS: Record<Example, string> = {
  crashLoop:
    'kubectl creates pod crash. The kubelet restarts the container in crash (restart 2). It exits again with code 1.',
  badImage:
    'kubectl changes the pod template of Deployment web to nginx:1.161. C can’t start: ErrImagePull. The rollout is unfinished: 2 old pods are still Ready.',
  rollback:
    'kubectl rolls Deployment web back to an earlier template, with nginx:1.27. The rollout is complete: 2 pods run nginx:1.27.',
  rollout:
    'kubectl changes the pod template of Deployment web to nginx:1.28. The rollout is complete: 3 pods run nginx:1.28.',
  newImage:
    'kubectl changes the pod template of Deployment web to nginx:1.28. The rollout is complete: 3 pods run nginx:1.28.',
  blueGreen:
    'kubectl changes the selector.version field of Service shop. EndpointSlice shop now lists B (green) instead of A (blue). No pod changed.',
  twoWorkloads: 'The ReplicaSet controller deletes A. The ReplicaSet controller creates B. B runs on node-1.',
  patch: 'In ConfigMap settings, data.fruit goes from apple to mango. configmaps gets MODIFIED. No pod changed.',
  patchAndRestart:
    'The patch changed no pod. kubectl changes the pod template of Deployment web. The rollout is complete: 1 pod runs nginx:1.27.',
  label: 'kubectl sets the label env=dev on ConfigMap settings. configmaps gets MODIFIED.',
  finalizer:
    'kubectl asks to delete ConfigMap settings, but the finalizer example.com/keep keeps it. configmaps gets MODIFIED.',
  namespace: 'kubectl deletes Namespace staging. web (staging) is deleted.',
  job: 'The Job controller creates A and B. A and B complete. Job backup is complete.',
  run: 'kubectl creates pod web. web runs on node-2.',
  heal: 'kubectl deletes A. The controller counts 2 of 3 pods, so it creates D. D runs on node-2.',
  healUncounted: 'kubectl deletes A. The ReplicaSet controller creates D as a replacement. D runs on node-2.',
  healSome: 'kubectl deletes A and solo. The ReplicaSet controller creates B as a replacement. B runs on node-2.',
  scaleUp:
    'kubectl scales Deployment web from 3 replicas to 5. The controller counts 3 of 5 pods, so it creates D and E. D runs on node-3 and E runs on node-2.',
  cascade: 'kubectl deletes Deployment web. The garbage collector deletes the ReplicaSet, then A, B and C.',
  sameName: 'The kubelet has the API server delete pod web (dev). audit gets DELETED.',
  readiness:
    'web fails its readiness probe: it is running, but not Ready. EndpointSlice web now marks web as not ready.',
  tooLarge: 'No node fits pod web: “4 Insufficient cpu, 1 node(s) had untolerated taint(s)”. pods gets MODIFIED.',
  drain: 'kubectl evicts A. The ReplicaSet controller creates B as a replacement. B runs on node-1.',
  uncordon:
    'kubectl uncordons node-2. It is schedulable again, but running pods don’t move to it. The node controller removes a taint from node-2.',
  drainAndUncordon:
    'kubectl uncordons node-2. It is schedulable again, but running pods don’t move to it. The node controller removes a taint from node-2.',
  twoPatches: 'In ConfigMap settings, data.fruit goes from mango to kiwi. configmaps gets MODIFIED.',
  restored: 'In ConfigMap settings, data.fruit goes from mango to apple. configmaps gets MODIFIED.',
  threeRuns: 'kubectl creates pod c. c runs on node-2.',
  createAndHeal: 'kubectl deletes A. The controller counts 2 of 3 pods, so it creates D. D runs on node-2.',
  downAndUp:
    'kubectl scales Deployment web from 1 replica to 2. The ReplicaSet controller creates C. C runs on node-2.',
  unnamedNeighbour: 'kubectl scales Deployment blue from 1 replica to 2. Deployment blue has 2 of 2 pods Ready.',
  caughtUp: 'kubectl sets the label tier=front on pod web. dashboard gets MODIFIED.',
  noControllers: 'In Deployment web, replicas goes from 1 to 3. deployments gets MODIFIED. No pod changed.',
}

it.each(Object.keys(WATCH_EXAMPLES) as Example[])('ends with what has changed, and fits two lines: %s', async name => {
  const english = await getWatchCaptions(WATCH_EXAMPLES[name], 'en')
  const french = await getWatchCaptions(WATCH_EXAMPLES[name], 'fr')

  expect(english.at(-1)).toBe(LAST_CAPTIONS[name])
  for (const caption of [...english, ...french])
    expect(measureText(caption, 24, 500), caption).toBeLessThan(1.9 * VIEW_SIZE.width)
})

it('gives no reason that the slide doesn’t show for an undo', async () => {
  const captions = await getWatchCaptions(WATCH_EXAMPLES.rollback, 'en')

  expect(captions).toContain('The Deployment controller scales ReplicaSet web v2 down to 0. replicasets gets MODIFIED.')
  expect(captions.slice(-4).join()).not.toMatch(/Ready|, so |v3/)
})

it.each([
  ['namespace', 'DELETED staging'],
  ['heal', 'MODIFIED A'],
  ['job', 'MODIFIED backup'],
  ['drainAndUncordon', 'MODIFIED node-2'],
] as const)('highlights the row that the last caption of %s is about', async (name, row) => {
  const chart = (await prepareAndPlay(scene, WATCH_EXAMPLES[name])).at(-1)!.chart as WatchPanelsChart
  const highlighted = chart.panels.flatMap(({ rows }) => rows).filter(({ isHighlighted }) => isHighlighted)

  expect(highlighted.map(({ label, text }) => `${label} ${text}`)).toEqual([row])
})

it('names an autoscaler’s target, and a load before its effect', async () => {
  const input = {
    watchers: [
      { name: 'audit', resource: 'horizontalpodautoscalers' },
      { name: 'rollouts', resource: 'deployments' },
    ],
    setup: ['kubectl create deployment api --image=nginx', 'kubectl set resources deployment api --requests=cpu=1'],
    writes: ['kubectl autoscale deployment api --max=5 --cpu=50%', 'load api 1.5', 'load api 0'],
  }
  const captions = await getWatchCaptions(input, 'en')

  expect(captions[1]).toContain('1 to 5 pods, with a CPU target of 50%')
  expect(captions[2]).toContain('get 1.5 CPUs of work')
  expect(captions.at(-1)).toMatch(/^The load on Deployment api ends\. .* from 3 to 1\.$/)
})

it('gives objects their article in French', async () => {
  const captions = await getWatchCaptions(WATCH_EXAMPLES.heal, 'fr')

  expect(captions.join()).toContain('crée le pod D.')
  expect(captions.join()).not.toMatch(/\bde les? /)
})

it('keeps the last step’s own caption for an author who has written the others', async () => {
  const captions = await getWatchCaptions({ ...WATCH_EXAMPLES.run, hasCaptions: true }, 'en')

  expect(captions.at(-1)).toBe('The kubelet reports that pod web is Running. pods gets MODIFIED.')
})
