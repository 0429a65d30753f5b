// @module-tag slow
import type { StepDrawing } from '#scenes/shapes'
import { describe, expect, it } from 'vitest'
import { readMessages } from '#client/catalogs'
import { fitsCaption } from '#client/translate'
import { VIEW_SIZE } from '#scenes/size'
import { getMaxSteps } from '#scenes/slide'
import { isFullRun } from '../../../../compiler/test/sweep.ts'
import { listTextBounds } from '../../../../scenes/test/measure-marks.ts'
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
      'node-1/verdict': 'taint removed',
      'node-2/verdict': 'moth doesn’t tolerate it',
      'node-2/lid': 'spray:NoSchedule',
    },
  ],
  noExecute: [
    'cache and web-2 are evicted because of a NoExecute taint. agent tolerates the taint and stays. web-3 goes to node-2.',
    { 'pod/': 'cache' },
  ],
  drain: ['logs-1 stays, because it belongs to a DaemonSet.', { 'node-1/lid': 'cordoned', 'pod/': 'web-1' }],
  retry: [
    'batch has left node-1, so the scheduler retries api and binds it there.',
    { 'node-1/verdict': 'batch has left', 'node-2/verdict': '1 CPU free' },
  ],
  newNode: [
    'node-3 has joined, so the scheduler retries web-6 and binds it there.',
    { 'node-3/verdict': 'has joined', 'node-1/verdict': 'full' },
  ],
  label: [
    'node-2 now has disk=ssd, so the scheduler retries db and binds it there.',
    { 'node-2/labels': 'disk=ssd', 'node-1/verdict': 'disk=hdd' },
  ],
  antiAffinity: [
    'web-1 has left node-1, so the scheduler retries web-3 and binds it there. web-4 still waits.',
    { 'node-2/verdict': 'web-2 is here', 'tray/note': 'anti-affinity: never beside another web pod' },
  ],
  spread: [
    'web-6 stays Pending: 3 nodes would exceed maxSkew 1 per zone; node-4 is cordoned.',
    { 'node-3/labels': 'zone=b', 'node-3/verdict': '2 > 1' },
  ],
  preemption: ['api (priority 1,000) preempted batch-1, so it now fits on node-1', { 'tray/note': '2 CPUs' }],
  imperative: ['shop-2 goes to node-4: gpu-1 is tainted', { 'gpu-1/lid': 'gpu' }],
  statefulSet: [
    'The new db-0 goes to node-2: node-3 is cordoned',
    { 'node-3/verdict': 'no new pods', 'node-3/lid': 'cordoned' },
  ],
  budget: [
    'web-5 stays Pending. A disruption budget blocks the eviction of web-1: it needs 3 healthy pods and has 3.',
    { 'node-1/verdict': '3 of 4 up' },
  ],
  rollout: [
    'web-4 goes to node-2. The rollout is complete: 2 pods run v2.',
    { 'remark': '2 more nodes', 'node-2/verdict': 'disk=ssd' },
  ],
  removedLabel: [
    'db2 stays Pending: no node has disk=ssd. db keeps running.',
    { 'node-2/labels': 'disk=ssd', 'tray/note': 'needs disk=ssd' },
  ],
  blockedRollout: [
    'web-3 stays Pending: every node already has a pod with app=web. The rollout is unfinished: 2 old pods are still Ready.',
    { 'pod/': 'web-3 v2', 'tray/note': 'anti-affinity' },
  ],
  badImage: ['The rollout is unfinished: 3 old pods are still Ready.', { 'node-2/verdict': 'ImagePull' }],
  crowded: ['node-1 is cordoned', { 'pod/': 'web ×', 'tray/note': 'more' }],
  longNames: ['elasticsearch-master-0 stays Pending', { 'tray/note': '20 CPUs' }],
}

/** Lists the texts that cover another, or are smaller than 18 px. */
function listUnreadableTexts({ parts }: StepDrawing): string[] {
  const texts = parts.flatMap(({ marks }) => listTextBounds(marks))
  const covering = texts.filter((a, index) =>
    texts.slice(0, index).some(b => a.left < b.right - 1 && b.left < a.right - 1 && Math.abs(a.base - b.base) < 17),
  )
  const small = parts.filter(({ marks }) => /font-size="(?:\d|1[0-7])(?:\.\d+)?"/.test(marks))
  return [...covering.map(({ text }) => text), ...small.map(({ id }) => id)]
}

/** The crowded lab takes longer than all others together. */
const LAB_NAMES = (Object.keys(LABS) as (keyof typeof LABS)[]).filter(name => isFullRun || name !== 'crowded')

describe.each(LAB_NAMES)('the lab "%s"', name => {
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

      expect(steps.flatMap(listUnreadableTexts)).toEqual([])

      // A jar keeps its size and place, even if it is added later.
      const jars = parts.filter(({ id }) => charts.at(-1)!.nodes.some(node => node.name === id))
      expect(new Set(jars.map(({ id, x, y, w, h }) => [id, x, y, w, h].join())).size).toBe(charts.at(-1)!.nodes.length)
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

  expect(
    changes.map(({ after }) => Object.fromEntries(after.pods.map(pod => [pod.name, pod.nodeName ?? null]))),
  ).toEqual([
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
    pods: createWorkload('StatefulSet', 'filler', 2, 2),
    files: { 'api.yaml': `${PRIORITY_CLASS}---\n${createPod('api', '1500m', { priorityClassName: 'high' })}` },
    commands: ['kubectl apply -f api.yaml'],
  })

  expect(captions.at(-1)).toMatch(/^api \(priority 1,000\) preempted (filler-\d)\. \1 stays Pending: .* lacks CPU\.$/)
})

it('names the controller that deletes a pod, unless the command does', async () => {
  const { captions } = await playLab({
    nodes: createNodes({ labels: { disk: 'ssd' } }, {}),
    pods: [
      createWorkload('DaemonSet', 'logs', undefined, 0, { nodeSelector: { disk: 'ssd' } }),
      createWorkload('StatefulSet', 'db', 2, 0),
    ],
    commands: ['kubectl label node node-1 disk-', 'kubectl scale sts db --replicas=1', 'kubectl delete sts db'],
  })

  expect(captions.slice(-3)).toEqual([
    expect.stringContaining('removes disk=ssd from the labels of node-1. The DaemonSet controller deletes logs-1.'),
    expect.stringContaining('The StatefulSet controller deletes db-1'),
    'kubectl deletes StatefulSet db. The garbage collector deletes db-0.',
  ])
})

it('says that evicted pods don’t return when the taint is removed', async () => {
  const commands = [...LABS.noExecute.commands, 'kubectl taint nodes node-1 outage-']
  const { captions, drawings } = await playLab({ ...LABS.noExecute, commands })

  expect(captions.at(-1)).toContain('Running pods stay where they are.')
  expect(readParts(drawings.at(-1)!, 'pod/')).toContain('evicted')
})

it('says that a Pending pod may not preempt', async () => {
  const manifest = `${PRIORITY_CLASS}preemptionPolicy: Never\n---\n${createPod('api', 1, { priorityClassName: 'high' })}`
  const { captions } = await playLab({ ...LABS.preemption, files: { 'api.yaml': manifest } })

  expect(captions.at(-2)).toContain('api has priority 1,000.')
  expect(captions.at(-1)).toContain('preemptionPolicy: Never rules out preemption')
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
  [{ commands: ['kubectl delete pod web-1'] }, /^commands\[0\]: .*not found.*start the \w+ with "! "$/],
  [{ commands: ['kubectl cordon node-1', '! kubectl get pods'] }, /^commands\[1\]: .*succeeds/],
  [{ pods: [createPod('Bee', 1)], commands: [] }, /^pods\[0\]: (?!.*To show).*invalid/],
  [{ commands: ['sleep soon'] }, /^commands\[0\]: .*sleep/],
  [{ commands: Array.from({ length: 7 }).fill('kubectl cordon node-1') }, /^commands: expected 0 to 6 items/],
  [{ commands: ['kubectl apply -f bee.yaml'] }, /Add it to files$/],
  [{ files: { 'bee.yaml': createPod('bee', 1) } }, /^files: only commands read these files/],
  [{ pod: [createPod('a', 1), createPod('b', 1)] }, /only one workload.*:commands="\['kubectl apply -f next.yaml'\]"/],
])('refuses %j', async (input, message) => {
  await expect(playLab(input)).rejects.toThrow(message)
})
