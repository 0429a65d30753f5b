// @module-tag slow
import { expect, it } from 'vitest'
import { drawPortraitScene } from '../../../src/draw-scene.ts'
import { readLabInput } from '../../../src/scheduler/lab/input/lab-input.ts'
import { recordLab } from '../../../src/scheduler/lab/script/record-lab.ts'
import { createNodes, createPod, createWorkload, LABS, NEW_NODE } from './example-labs.ts'
import { playLab, readParts } from './play-lab.ts'

const nodes = createNodes({}, {})
const pods = createWorkload('Deployment', 'web', 2, 1)

it('finishes a rollout that a manifest starts, however slow its readiness probe is', async () => {
  const readinessProbe = { httpGet: { port: 80 }, initialDelaySeconds: 15 }
  const createVersion = (image: string) =>
    createWorkload('Deployment', 'web', 3, 0, { containers: [{ name: 'nginx', image, readinessProbe }] })

  const { frames, captions } = await playLab({
    nodes,
    pods: createVersion('nginx:1.27'),
    files: { 'v2.yaml': createVersion('nginx:1.28') },
    commands: ['kubectl apply -f v2.yaml'],
  })

  expect(captions.at(-1)).toContain('The rollout is complete: 3 pods run v2.')
  expect(JSON.stringify(frames)).not.toContain('nginx')
})

it('excepts a DaemonSet from a cordon, and runs it on a new node', async () => {
  const { captions } = await playLab({
    nodes,
    pods: createWorkload('DaemonSet', 'logs', undefined, 0),
    files: { 'node.yaml': NEW_NODE },
    commands: ['kubectl cordon node-2', 'kubectl apply -f node.yaml'],
  })

  expect(captions[1]).toContain('except for DaemonSet pods. Running pods stay where they are.')
  expect(captions[2]).toContain('node-3 joins the cluster.')
  expect(captions[3]).toContain('logs-3 goes to node-3')
})

it('gives a new node the labels of a kubelet, and leaves one without resources NotReady', async () => {
  const { drawings, captions } = await playLab({
    nodes,
    pod: createPod('db', 1, { nodeSelector: { 'kubernetes.io/hostname': 'node-3', 'kubernetes.io/os': 'linux' } }),
    files: { 'node.yaml': NEW_NODE },
    commands: [
      'kubectl apply -f -\n{ apiVersion: v1, kind: Node, metadata: { name: bare } }',
      'kubectl apply -f node.yaml',
    ],
  })

  expect(captions.at(-1)).toContain('node-3 has joined, so the scheduler retries db')
  expect(readParts(drawings.at(-1)!, 'bare/lid')).toContain('NotReady')
})

it('shows a node that stops, and says why its pod is replaced', async () => {
  const { drawings, captions, charts } = await playLab({ nodes, pods, commands: ['stop node-1', 'start node-1'] })
  const lids = drawings.map(drawing => readParts(drawing, 'node-1/lid/0'))

  expect(lids).toEqual(['', 'off', 'off, NotReady', ''])
  expect(charts.map(({ pods }) => pods[0]!.state)).toEqual(['bound', 'bound', 'terminating', 'gone'])
  expect(captions[2]).toContain('the toleration runs out and web-1 is evicted. web-3 goes to node-2.')
})

it('stops at a sleep, before a pod is evicted', async () => {
  const { charts, drawings } = await playLab({ nodes, pods, commands: ['cut node-1', 'sleep 60'] })

  expect(charts.map(({ command }) => command)).toEqual([undefined, 'cut node-1', 'sleep 60'])
  expect(readParts(drawings[2]!, 'node-1/lid/0')).toBe('cut off, NotReady')
  expect(charts[2]!.pods.map(({ state }) => state)).toEqual(['bound', 'bound'])
})

it('keeps the jar of a deleted node', async () => {
  const { drawings, captions } = await playLab({ nodes, pods, commands: ['kubectl delete node node-1'] })

  expect(readParts(drawings.at(-1)!, 'node-1/lid')).toBe('deleted')
  expect(captions.at(-1)).toContain('web-3, which replaces web-1, goes to node-2')
})

it('says when a toleration runs out', async () => {
  const { captions } = await playLab(LABS.noExecute)

  expect(captions[1]).toContain('60 s later, the toleration runs out and cache is evicted.')
})

it('draws outputs and errors, and gives a command that only waits no step', async () => {
  const commands = ['kubectl rollout status deploy/web', 'kubectl get pods', '! kubectl delete pod nope']
  const { frames, drawings, translate, renderers } = await playLab({ nodes, pods, commands })
  const portrait = drawPortraitScene(frames, translate, renderers)

  expect(drawings.map(({ isPrinted }) => isPrinted)).toEqual([true, true, true])
  expect(readParts(drawings[1]!, 'output')).toMatch(/web-1 web-\w+-\w+ +1\/1 +Running/)
  expect(readParts(drawings[2]!, 'output')).toContain('pods "nope" not found')
  expect(readParts(portrait.drawings[1]!, 'output')).toContain('Running')
  expect(drawings[1]!.altText).toContain('Running')
})

it('says why an autoscaler adds pods', async () => {
  const commands = ['load web 2', 'kubectl autoscale deployment web --max=4 --cpu=50%']
  const { captions, charts } = await playLab({ nodes, pods, commands })

  expect(charts.at(-1)!.pods).toHaveLength(4)
  expect(captions.at(-1)).toContain('autoscaler scales web from 2 to 4')
})

it('takes each name that a picture shows', async () => {
  const { state } = await recordLab(
    readLabInput({
      nodes: createNodes({ requested: { cpu: 1 } }),
      pods: [createPod('shop-5cc9cc9585-fvqk5', 0), createWorkload('Deployment', 'web', 1, 0)],
      commands: ['stop controllers', 'kubectl delete pod other-1 shop…fvqk5 A'],
    }),
  )

  expect(state.pods).toEqual({})
})
