// @module-tag slow
import { describe, expect, it } from 'vitest'
import { readMessages } from '#client/catalogs'
import { fitsCaption } from '#live/load-block'
import { VIEW_SIZE } from '#scenes/size'
import { getMaxSteps } from '#scenes/slide'
import { resolveControlsOptions } from '../../../src/controls/resolve-controls-options.ts'
import { drawPortraitScene } from '../../../src/draw-scene.ts'
import { isSchedulerNotice } from '../../../src/scheduler/input/scheduler-notices.ts'
import { readLabInput } from '../../../src/scheduler/lab/input/lab-input.ts'
import { recordLab } from '../../../src/scheduler/lab/script/record-lab.ts'
import { simulateInBrowser } from '../../../src/simulate-in-browser.ts'
import { createNodes, createPod, createWorkload, LABS, NEW_NODE, PRIORITY_CLASS } from './example-labs.ts'
import { playLab, readParts } from './play-lab.ts'

/** The caption of a lab's last decision, and what that page must show in the part with each ID. */
const OUTCOMES: Record<keyof typeof LABS, [caption: string, shown: Record<string, string>]> = {
  taints: [
    'node-1 lost its taint, so the scheduler retries moth and binds it there.',
    {
      'node-1/lid': 'maintenance removed',
      'node-2/row': 'moth kept out by the taint',
      'pods/default/bee': 'tolerates spray',
    },
  ],
  noExecute: [
    'web-3, which replaces web-2, goes to node-2: node-1 is tainted.',
    { 'pods/default/cache': 'evicted after 60 s', 'pods/default/agent': 'tolerates the taint' },
  ],
  drain: [
    'web-4, which replaces web-1, goes to node-2: node-1 is cordoned',
    { 'node-1/lid': 'cordoned', 'pods/default/web-1': 'Terminating', 'pods/default/logs-1': 'DaemonSet' },
  ],
  retry: [
    'batch has left node-1, so the scheduler retries api and binds it there.',
    { 'node-2/row': 'needs 2 CPUs, has 1', 'node-2/amount': '3 of 4 CPUs' },
  ],
  newNode: [
    'node-3 has joined, so the scheduler retries web-6 and binds it there.',
    { 'node-3/amount': '2 of 4 CPUs' },
  ],
  label: [
    'node-2 now has disk=ssd, so the scheduler retries db and binds it there.',
    { 'node-2/label': 'disk=ssd', 'node-1/label': 'disk=hdd' },
  ],
  antiAffinity: [
    'web-1 has left node-1, so the scheduler retries web-3 and binds it there. web-4 still waits.',
    { 'node-2/row': 'web-2 is here' },
  ],
  spread: [
    'web-6 stays Pending: 3 nodes would exceed maxSkew 1 per zone; node-4 is cordoned.',
    { 'node-3/label': 'zone=b', 'node-3/row': '2 > 1' },
  ],
  preemption: [
    'api (priority 1000) preempted batch-1, so it now fits on node-1',
    { 'pods/default/batch-1': 'preempted by api' },
  ],
  imperative: ['shop-2 goes to node-4: gpu-1 is tainted', { 'gpu-1/lid': 'gpu' }],
  statefulSet: ['The new db-0 goes to node-2: node-3 is cordoned', { 'pods/default/db-0': 'created again' }],
  budget: ['web-5, which replaces web-1, stays Pending', { 'pods/default/web-3': 'kept by its budget' }],
  rollout: ['web-4, which replaces web-2, goes to node-2, the only node with disk=ssd.', { remark: '2 more nodes' }],
}

describe.each(Object.keys(LABS) as (keyof typeof LABS)[])('the lab "%s"', name => {
  it('explains its last decision on one page, which fits a slide and a phone', async () => {
    const { frames, charts, captions, drawings, translate, renderers } = await playLab(LABS[name])
    const [caption, shown] = OUTCOMES[name]
    const last = charts.findLastIndex(({ decision }) => decision)

    expect(frames[0]!.warnings).toBeUndefined()
    expect(captions[last]).toContain(caption)
    expect(drawings[last]!.isPrinted).toBe(true)
    expect(drawings[last]!.altText).toContain(charts[last]!.command)
    for (const [id, text] of Object.entries(shown)) expect(readParts(drawings[last]!, id), id).toContain(text)

    const portrait = drawPortraitScene(frames, translate, renderers)
    for (const [steps, width, height] of [
      [drawings, VIEW_SIZE.width, VIEW_SIZE.height],
      [portrait.drawings, ...portrait.size],
    ] as const) {
      const parts = steps.flatMap(step => step.parts)
      const outside = parts.filter(({ x, y, w, h }) => x < 0 || y < 0 || x + w > width + 1 || y + h > height)
      expect(outside.map(({ id }) => id)).toEqual([])

      // A node keeps its place, even if it is added later.
      const names = parts.filter(({ id }) => id.endsWith('/name'))
      expect(new Set(names.map(({ id, x, y }) => [id, x, y].join())).size).toBe(charts.at(-1)!.nodes.length)
    }
    expect(captions.filter(text => !fitsCaption(text))).toEqual([])
  })

  it('has French captions that fit, also in a browser', async () => {
    const { scene, scenes } = readMessages('fr')
    const { 'scheduler-lab': _lab, ...others } = scenes as Record<string, string>
    const request = { name: 'scheduler-decision', input: LABS[name], language: 'fr' }
    const data = await simulateInBrowser(request, { scene: scene!, scenes: others })

    const captions = 'steps' in data ? data.steps.map(({ caption }) => caption) : []
    expect(captions.length).toBeGreaterThan(LABS[name].commands.length)
    expect(captions.filter(text => !fitsCaption(text) || /\b(?:the|is|goes)\b/.test(text))).toEqual([])
  })
})

it('records each pod’s node after each command, and takes the names that it shows', async () => {
  const { changes } = await recordLab(readLabInput(LABS.antiAffinity))

  expect(changes.map(({ placements }) => placements)).toEqual([
    { 'web-1': 'node-1', 'web-2': 'node-2', 'web-3': null },
    { 'web-2': 'node-2', 'web-3': 'node-1', 'web-4': null },
  ])
})

it('keeps every command and its outcome within the reserved steps', async () => {
  const commands = ['kubectl scale deployment web --replicas=30', 'kubectl cordon node-1']
  const input = { nodes: createNodes({}, {}), pod: createWorkload('Deployment', 'web', 2, '100m'), commands }
  const { frames, charts } = await playLab(input)

  expect(frames).toHaveLength(getMaxSteps('scheduler-decision', input))
  expect(frames[0]!.warnings!.map(isSchedulerNotice)).toEqual([true])
  expect(charts.filter(({ isOutcome }) => isOutcome).map(({ command }) => command)).toEqual([undefined, ...commands])
  expect(charts.at(-2)!.pods.filter(({ state }) => state === 'bound')).toHaveLength(30)
  expect([getMaxSteps('scheduler-decision', {}), frames.length]).toEqual([11, 24])
})

it('recalls a preemption when the last decision is about a victim’s replacement', async () => {
  const { captions } = await playLab({
    nodes: createNodes({ cpu: 2 }, { cpu: 2 }),
    pods: createWorkload('Deployment', 'filler', 4, '900m'),
    files: { 'api.yaml': `${PRIORITY_CLASS}---\n${createPod('api', '1500m', { priorityClassName: 'high' })}` },
    commands: ['kubectl apply -f api.yaml'],
  })

  expect(captions.at(-1)).toMatch(/^api \(priority 1000\) preempted filler-\d and filler-\d\. .* lacks CPU\.$/)
})

it('recalls a new node when a further replica still waits', async () => {
  const { captions } = await playLab({
    nodes: createNodes({}),
    pod: createWorkload('Deployment', 'web', 3, 3),
    files: { 'node.yaml': NEW_NODE },
    commands: ['kubectl apply -f node.yaml'],
  })

  expect(captions.at(-1)).toMatch(/^node-3 has joined, so web-2 went to node-3\. The scheduler retries web-3, but/)
})

it('says that a claim is missing, without its name', async () => {
  const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'payroll' } }]
  const { frames, captions } = await playLab({ pod: createPod('db', 1, { volumes }), commands: [] })

  expect(captions.at(-1)).toContain('the pod’s claim doesn’t exist')
  expect(JSON.stringify(frames)).not.toContain('payroll')
})

it('warns once if a workload can’t create its pods', async () => {
  const pod = createWorkload('Deployment', 'web', 2, 1, { priorityClassName: 'high' })
  const { frames } = await playLab({ pod, commands: ['kubectl cordon node-1'] })

  expect(frames[0]!.warnings).toEqual([expect.stringMatching(/^pod: a ReplicaSet can't create.*no PriorityClass/)])
})

it('lists the waiting pods before the deleted ones', async () => {
  const pod = createWorkload('Deployment', 'web', 20, 2)
  const { drawings, charts } = await playLab({
    nodes: createNodes({}),
    pod,
    commands: ['kubectl scale deployment web --replicas=3'],
  })
  const waiting = charts.at(-1)!.pods.find(({ state }) => state === 'pending')!

  expect(readParts(drawings.at(-1)!, `pods/${waiting.id}`)).toContain('Pending')
})

it('wraps a command before a long taint', async () => {
  const taint = 'node-role.kubernetes.io/control-plane:NoSchedule'
  const nodes = createNodes({ name: 'controlplane', taints: [taint] })
  const { drawings } = await playLab({ nodes, commands: [`kubectl taint nodes controlplane ${taint}-`] })

  expect(readParts(drawings.at(-1)!, 'command')).toContain(`${taint}-`)
})

it('has no controls', () => {
  expect(resolveControlsOptions('scheduler-decision', LABS.retry)).toBeUndefined()
})

it.each([
  [
    { commands: ['kubectl get pods'] },
    /^commands\[0\]: "kubectl get pods" isn't supported.*taint, cordon, uncordon, drain/,
  ],
  [{ commands: ['kubectl delete node node-1'] }, /^commands\[0\]: .* isn't supported/],
  [{ commands: ['kubectl create secret generic db --from-literal=a=hunter2'] }, /a=\*\*\*" isn't supported/],
  [{ commands: Array.from({ length: 7 }).fill('kubectl cordon node-1') }, /^commands: expected 0 to 6 items/],
  [{ commands: ['kubectl apply -f bee.yaml'] }, /Add it to files$/],
  [
    { commands: ['kubectl apply -f -\n{ apiVersion: v1, kind: Node, metadata: { name: a } }'] },
    /needs status.allocatable/,
  ],
  [{ files: { 'bee.yaml': createPod('bee', 1) } }, /^files: only commands read these files/],
  [{ pod: [createPod('a', 1), createPod('b', 1)] }, /only one workload.*:commands="\['kubectl apply -f next.yaml'\]"/],
])('refuses %j', async (input, message) => {
  await expect(playLab(input)).rejects.toThrow(message)
})
