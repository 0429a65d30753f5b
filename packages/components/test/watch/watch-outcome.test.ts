// @module-tag slow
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
  crashLoop: 'Pod crash is still the same pod: the kubelet has restarted its container 4 times.',
  badImage:
    'The ReplicaSet controller created pod C, which is now in ImagePullBackOff on node-2. Pods A and B stayed Running.',
  rollback: 'ReplicaSet web v2 is back to 0 pods. ReplicaSet web v1 kept its 2 pods throughout.',
  rollout: 'The rollout replaced A, B and C with D, E and F.',
  newImage: 'In Deployment web, the image went from nginx:1.27 to nginx:1.28.',
  blueGreen: 'EndpointSlice shop now lists B (green) instead of A (blue). No pod changed.',
  twoWorkloads:
    'The ReplicaSet controller deleted pod A. The ReplicaSet controller created pod B, which is now Running on node-1.',
  patch: 'In ConfigMap settings, data.fruit went from apple to mango. No pod changed.',
  patchAndRestart:
    'In ConfigMap settings, data.fruit went from apple to mango. The patch changed no pod. The restart replaced A with B.',
  label: 'ConfigMap settings now has the label env=dev.',
  finalizer: 'ConfigMap settings is marked for deletion, but a finalizer still keeps it in etcd.',
  namespace: 'Namespace staging is now gone from etcd. The namespace controller deleted pod web (staging).',
  job: 'Job backup is now Complete, with 2/2 completions. The Job controller created pods A and B, which have completed.',
  run: 'kubectl created pod web, which is now Running on node-2.',
  heal: 'The controller counted 2 of 3 pods, so it created D to replace A. Pods B and C stayed Running.',
  healUncounted: 'The ReplicaSet controller created D to replace A. Pods B and C stayed Running.',
  healSome: 'kubectl deleted pods A and solo. The ReplicaSet controller created pod B, which is now Running on node-2.',
  scaleUp: 'The controller counted 3 of 5 pods, so it created pods D and E.',
  cascade: 'kubectl deleted Deployment web. The garbage collector deleted pods A, B and C.',
  sameName:
    'kubectl deleted pod web (dev), which stayed Terminating until the kubelet had stopped it. Pod web stayed Running.',
  readiness: 'Pod web is still Running, but no longer Ready. EndpointSlice web now marks web as not ready.',
  tooLarge: 'No node fits pod web: “4 Insufficient cpu, 1 node(s) had untolerated taint(s)”.',
  drain: 'node-2 is now Ready, SchedulingDisabled. The ReplicaSet controller created B to replace A.',
  uncordon: 'node-2 is Ready again. 4 nodes stayed Ready.',
  drainAndUncordon:
    'The ReplicaSet controller created B to replace A. node-2 is Ready again. The last command changed no pod.',
  twoPatches: 'In ConfigMap settings, data.fruit went from apple to kiwi.',
  restored: 'In ConfigMap settings, data.fruit is back to apple.',
  threeRuns: 'kubectl created pods a, b and c, which are now Running.',
  createAndHeal: 'The controller counted 2 of 3 pods, so it created D to replace A. Pods B and C stayed Running.',
  downAndUp:
    'The ReplicaSet controller deleted pod A. The ReplicaSet controller created pod C, which is now Running on node-2.',
  unnamedNeighbour: 'Deployment blue now has 2 of 2 pods ready.',
  caughtUp: 'Pod web now has the label tier=front. dashboard got the missed events on resuming.',
  noControllers: 'Deployment web now has 1 of 3 pods ready. No pod changed.',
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
  expect(captions.join()).not.toMatch(/Ready|, so |v3/)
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

it('gives objects their article in French', async () => {
  const captions = await getWatchCaptions(WATCH_EXAMPLES.heal, 'fr')

  expect(captions.join()).toContain('crée le pod D.')
  expect(captions.join()).not.toMatch(/\bde les? /)
})

it('keeps the last step’s own caption for an author who has written the others', async () => {
  const captions = await getWatchCaptions({ ...WATCH_EXAMPLES.run, hasCaptions: true }, 'en')

  expect(captions.at(-1)).toBe('The kubelet reports that pod web is Running. pods gets MODIFIED.')
})
