// @module-tag full
import { expect, it } from 'vitest'
import { getArrivalTime } from '../../chart-timing.ts'
import { ANTI_AFFINITY, BUDGET, createNodes, createPod, createWorkload, LABS } from './example-labs.ts'
import { listPodParts, playLab, readParts } from './play-lab.ts'

const nodes = createNodes({}, {})

it('gives a new version another colour and number, and a restored one its own again', async () => {
  const { charts, drawings, captions } = await playLab({
    nodes,
    commands: [
      'kubectl create deployment web --image=nginx:1.27',
      'kubectl set image deployment/web nginx=nginx:1.28',
      'kubectl rollout undo deployment web',
      'kubectl rollout restart deploy web',
    ],
  })
  const outcomes = charts.flatMap((chart, index) => {
    const pod = chart.decision && listPodParts(drawings[index]!, chart, chart.decision.pod.name)[0]
    return pod ? { fill: /fill="([^"]+)"/.exec(pod.marks)![1], text: readParts(drawings[index]!, pod.id) } : []
  })
  const fills = outcomes.map(({ fill }) => fill)

  expect(outcomes.map(({ text }) => text)).toEqual(['web-1 v1', 'web-2 v2', 'web-3 v1', 'web-4 v3'])
  expect(fills.map(fill => fills.indexOf(fill))).toEqual([0, 1, 0, 3])
  expect(captions.join()).toContain('kubectl rolls Deployment web back to an earlier template, with v1.')
  expect(drawings.at(-1)!.altText).toContain('runs web-4 v3')
})

it.each([
  ['StatefulSet', 2, 'kubectl set image sts/web *=nginx:1.28'],
  ['StatefulSet', 2, 'kubectl rollout restart statefulset web'],
  ['DaemonSet', undefined, 'kubectl -n default rollout restart ds/web'],
  ['DaemonSet', undefined, 'k set image daemonset web app=nginx:1.28'],
])('rolls a %s out', async (kind, replicas, command) => {
  const { captions } = await playLab({ nodes, pods: createWorkload(kind, 'web', replicas, 0), commands: [command] })

  expect(captions.at(-1)).toContain('The rollout is complete: 2 pods run v2.')
})

it('waits for a rollout whose pods are slow to become available', async () => {
  const pods = createWorkload('Deployment', 'web', 2, 0).replace('replicas: 2', 'replicas: 2\n  minReadySeconds: 30')
  const { captions } = await playLab({ nodes, pods, commands: ['kubectl rollout restart deploy/web'] })

  expect(captions.at(-1)).toContain('The rollout is complete: 2 pods run v2.')
})

it.each([
  [2, ['web-1', 'web-2'], true],
  [1, ['web-1'], false],
])('ends a rollout of %i with outlines, unless the winner was emptier', async (replicas, names, isOutline) => {
  const pods = createWorkload('Deployment', 'web', replicas, 0)
  const { charts, drawings } = await playLab({ nodes, pods, commands: ['kubectl rollout restart deploy/web'] })
  const old = names.flatMap(name => listPodParts(drawings.at(-1)!, charts.at(-1)!, name))

  expect(old.map(({ marks }) => marks.includes('stroke-dasharray'))).toEqual(names.map(() => isOutline))
})

it('keeps the start and the number of a long name in a narrow jar', async () => {
  const pods = createWorkload('Deployment', 'productcatalogservice', 1, 0)
  const { drawings } = await playLab({ nodes: createNodes({}, {}, {}, {}, {}), pods, commands: [] })

  expect(readParts(drawings[0]!, 'pod/')).toMatch(/^produc… ?1$/)
})

it('doesn’t warn about the gates of a pod in "pod" or "pods"', async () => {
  const [pod, pods] = ['a', 'b'].map(name => createPod(name, 0, { schedulingGates: [{ name: 'example.org/quota' }] }))
  const { frames, charts } = await playLab({ nodes, pod, pods, commands: [] })

  expect(frames[0]!.warnings).toBeUndefined()
  expect(charts.at(-1)!.pods.map(({ state }) => state)).toEqual(['pending', 'pending'])
})

it('keeps its verdict for a pod that fails outside a rollout', async () => {
  const { captions } = await playLab({ nodes, commands: ['kubectl run a --image=nginx:doesnotexist'] })

  expect(captions.at(-1)).toBe('a goes to node-1: the scheduler picks at random among 2 equal nodes.')
})

it('colours pods by their owner, and numbers no version after a scale-up', async () => {
  const pods = [createWorkload('Deployment', 'web', 1, 0), createPod('db', 0)]
  const { charts } = await playLab({ nodes, pods, commands: ['kubectl scale deployment web --replicas=2'] })
  const [db, first, second] = charts.at(-1)!.pods

  expect(first!.colour).toBe(second!.colour)
  expect(first!.colour).not.toBe(db!.colour)
  expect(charts.at(-1)!.pods.filter(({ version }) => version)).toEqual([])
})

it.each(['kubectl uncordon node-1', 'kubectl delete pdb web', 'kubectl uncordon node-2'])(
  'shows a budget’s numbers until "%s" releases the pod',
  async release => {
    const { drawings, captions } = await playLab({
      nodes: createNodes({}, {}, {}),
      pods: [createWorkload('StatefulSet', 'web', 3, 0, ANTI_AFFINITY), BUDGET.replace('3', '2')],
      commands: ['kubectl drain node-1', 'kubectl drain node-2', 'kubectl label node node-3 a=b', release],
    })
    const printed = drawings.filter(({ isPrinted }) => isPrinted)
    const isHeld = [false, false, true, true, false]

    expect(printed.map(drawing => readParts(drawing, 'node-2/verdict').includes('2 of 3 up'))).toEqual(isHeld)
    expect(printed.map(({ altText }) => altText!.includes('2 of 3 up'))).toEqual(isHeld)
    expect(captions.at(-1)).not.toContain('budget')
    expect(captions.at(-1)!.includes('the drain was blocked')).toBe(release.includes('uncordon'))
  },
)

it('keeps a gated pod SchedulingGated, and schedules it once its gate is removed', async () => {
  const { charts, drawings, captions } = await playLab({
    nodes,
    files: {
      'gated.yaml': createPod('report', 0, { schedulingGates: [{ name: 'example.org/quota' }] }),
      'ungated.yaml': createPod('report', 0),
    },
    commands: ['kubectl apply -f gated.yaml', 'kubectl apply -f ungated.yaml'],
  })

  expect(drawings.map(drawing => readParts(drawing, 'tray/note').includes('SchedulingGated'))).toEqual([
    false,
    true,
    false,
    false,
  ])
  expect(captions[1]).toContain('report is SchedulingGated')
  expect(captions[2]).toBe('report loses its last scheduling gate.')
  expect(captions[3]).toContain('report, no longer gated, goes to node-1')
  expect(charts[3]!.pods).toMatchObject([{ name: 'report', state: 'bound' }])
})

it.each([
  ['drain', 'web-1'],
  ['preemption', 'batch-1'],
] as const)('leaves an outline after a %s, for the rest of the lab', async (name, pod) => {
  const lab = LABS[name]
  const { charts, drawings } = await playLab({ ...lab, commands: [...lab.commands, 'kubectl label node node-2 a=b'] })
  const [outline] = listPodParts(drawings.at(-1)!, charts.at(-1)!, pod)

  expect(outline!.marks).toContain('stroke-dasharray')
  expect(drawings.at(-1)!.altText).toContain(`${pod} has left`)
})

it('draws no lid on an uncordoned node, and no tray once no pod needs it', async () => {
  const { drawings } = await playLab(LABS.drain)

  expect(drawings.map(drawing => readParts(drawing, 'node-1/lid'))).toEqual([
    '',
    'cordoned',
    'cordoned',
    'cordoned',
    '',
  ])
  expect(drawings.map(drawing => readParts(drawing, 'tray'))).toEqual(['', '', 'Pending', '', ''])
})

it('gives no verdict for a node that the scheduler didn’t check', async () => {
  const { drawings } = await playLab(LABS.preemption)

  expect(readParts(drawings.at(-1)!, 'node-2/verdict')).toBe('')
})

it('keeps the verdicts on a pod that still waits, unless a command has made them stale', async () => {
  const { drawings } = await playLab({
    nodes: createNodes({ cpu: 2 }, { cpu: 2 }),
    pod: createPod('db', 3),
    files: { 'a.yaml': createPod('a', 2, { nodeName: 'node-1' }) },
    commands: ['kubectl label node node-1 a=b', 'kubectl apply -f a.yaml'],
  })
  const verdicts = drawings.map(drawing => ['node-1', 'node-2'].map(node => readParts(drawing, `${node}/verdict`)))

  expect(verdicts[1]![0]).toContain('2 CPUs')
  expect(verdicts.slice(2)).toEqual([verdicts[1], ['', verdicts[1]![1]]])
})

it('draws the resource for which a kubelet refuses a pod', async () => {
  const { charts, drawings } = await playLab({ nodes, pod: createPod('big', 8, { nodeName: 'node-1' }), commands: [] })

  expect(charts[0]!.resource).toBe('cpu')
  expect(readParts(drawings[0]!, 'node-1/verdict')).toBe('big: OutOfcpu')
})

it('moves a pod from the tray into its jar, after the verdicts', async () => {
  const { charts, drawings } = await playLab(LABS.taints)
  const [pod] = listPodParts(drawings.at(-1)!, charts.at(-1)!, 'moth')
  const [waiting] = listPodParts(drawings.at(-2)!, charts.at(-2)!, 'moth')
  const tray = drawings.at(-2)!.parts.find(({ id }) => id === 'tray')!
  const verdicts = drawings.at(-1)!.parts.filter(({ id }) => id.endsWith('/verdict'))

  expect(waiting!.id).toBe(pod!.id)
  expect([waiting, pod].map(part => part!.x < tray.x + tray.w)).toEqual([true, false])
  expect(verdicts.map(verdict => getArrivalTime(verdict) <= pod!.motion!.morphs![0])).toEqual([true, true])
})
