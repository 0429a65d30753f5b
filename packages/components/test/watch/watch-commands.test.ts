// @module-tag slow
/** A watch takes the commands of a scene block. */
import { describe, expect, it } from 'vitest'
import { readMessages } from '#client/catalogs'
import { createTranslator } from '#client/translate'
import { prepareAndPlay } from '#scenes/play'
import { VIEW_SIZE } from '#scenes/size'
import { drawPortraitScene, drawScene } from '../../src/draw-scene.ts'
import scene from '../../src/watch/etcd-watch.ts'
import { formatRows, getWatchCaptions, listCharts, playRows } from './play-watch-steps.ts'
import { findTextProblems } from './watch-texts.ts'

const SETUP = ['kubectl create deployment web --image=nginx --replicas=2', 'kubectl expose deployment web --port=80']
const createWatch = (...writes: string[]) => ({ watchers: [{ name: 'audit' }], setup: SETUP, writes })

describe('a command that prints', () => {
  it.each([
    ['kubectl get pods', /^NAME +READY/],
    ['kubectl -n default get pods --no-headers | wc -l', /^2$/],
    ['kubectl exec web-1 -- hostname', /^web-/],
    ['! kubectl delete pod nobody', /"nobody" not found/],
  ])('is one step with its output: %s', async (command, line) => {
    const charts = await listCharts(createWatch(command))
    expect(charts.map(({ output }) => output!.lines[0]!.trim())).toEqual([expect.stringMatching(line)])
  })

  it.each([1, 2, 3, 4])('fits above %i panels, on a slide and on a phone', async count => {
    const watchers = Array.from({ length: count }, (_, index) => ({ name: `watcher ${index}` }))
    const writes = ['kubectl scale deployment web --replicas=5', 'kubectl get pods -o wide']
    const frames = await prepareAndPlay(scene, { ...createWatch(...writes), watchers })
    const translate = createTranslator('en', readMessages('en'))
    const wide = { drawings: drawScene(frames, translate), size: [VIEW_SIZE.width, VIEW_SIZE.height] }

    for (const { drawings, size } of [wide, drawPortraitScene(frames, translate)]) {
      expect(drawings.at(-1)!.parts.find(({ id }) => id === 'output')!.marks).toContain('Running')
      expect(drawings.flatMap(drawing => findTextProblems(drawing, size))).toEqual([])
    }
  })
})

it('gives a command that only waits no step', async () => {
  const charts = await listCharts(createWatch('kubectl rollout status deployment/web', 'kubectl label pod A a=b'))
  expect(charts.map(({ writeIndex }) => writeIndex)).toEqual([1, 1])
})

it('says that a write changes no watched resource', async () => {
  const manifest = '{ apiVersion: v1, kind: ConfigMap, metadata: { name: a } }'
  const captions = await getWatchCaptions(createWatch(`kubectl apply -f - <<EOF\n${manifest}\nEOF`), 'en')

  expect(captions.at(-1)).toBe('This slide watches only pods. No pod changed.')
})

it('takes a kubelet offline while its node is cut off', async () => {
  const watchers = [{ name: 'kubelet node-2', fieldSelector: 'spec.nodeName=node-2' }]
  const charts = await listCharts({ ...createWatch('cut node-2', 'sleep 10', 'heal node-2'), watchers })

  expect(charts.map(({ panels }) => panels[0]!.isOffline)).toEqual(charts.map(({ writeIndex }) => writeIndex! < 2))
})

it('keeps a component offline until the API server is back', async () => {
  const writes = ['stop scheduler', 'stop api-server', 'start scheduler']
  const charts = await listCharts({ watchers: [{ name: 'scheduler' }], writes })

  expect(charts.map(({ panels }) => panels[0]!.isOffline)).toEqual([true, true, true])
})

it('follows an autoscaler under load', async () => {
  const setup = [
    SETUP[0],
    'kubectl set resources deployment web --requests=cpu=500m',
    'kubectl autoscale deployment web --min=2 --max=4 --cpu=50%',
  ]
  const charts = await listCharts({
    resource: 'deployments',
    watchers: [{ name: 'audit' }],
    setup,
    writes: ['load web 1'],
  })

  expect(formatRows(charts.at(-1)!.panels[0]!).at(-1)).toContain('4/4')
  expect(charts.at(-1)!.banner).toBeUndefined()
})

it('ends each pod of a Job with its last state', async () => {
  const containers = [{ name: 'a', image: 'busybox', command: ['sleep', '2'] }]
  const spec = { completions: 3, parallelism: 2, template: { spec: { restartPolicy: 'Never', containers } } }
  const [, pods] = await playRows({
    watchers: ['jobs', 'pods'].map(resource => ({ name: resource, resource })),
    files: { 'job.json': JSON.stringify({ apiVersion: 'batch/v1', kind: 'Job', metadata: { name: 'render' }, spec }) },
    writes: ['kubectl apply -f job.json', 'sleep 30'],
  })
  const lastRows = new Map(pods!.map(row => [/ ([A-C]) /.exec(row)?.[1], row]))

  expect(lastRows.size).toBeGreaterThan(1)
  for (const row of lastRows.values()) expect(row).toContain('Completed')
})

it('expects no event of a command that has failed', async () => {
  const writes = ['kubectl delete pod nobody', 'kubectl scale deployment web --replicas=2']
  const charts = await listCharts({ continues: true, writes })

  expect(JSON.stringify(charts.map(({ panels }) => panels))).not.toContain('delete')
})
