// @module-tag slow
import type { Pod } from '#cluster/objects'
import type { StepDrawing } from '../../../packages/scenes/src/draw/drawing-pieces.ts'
import { describe, expect, it } from 'vitest'
import { readMessages } from '#client/catalogs'
import { createTranslator } from '#client/translate'
import { createFromManifest, kubectl, list, pass } from '#cluster/simulation'
import { drawPortraitScene, drawScene } from '../../../packages/components/src/draw-scene.ts'
import { stripSchedulerProp } from '../../../packages/components/src/scheduler/input/strip-scheduler-prop.ts'
import scene from '../../../packages/components/src/scheduler/scheduler-decision.ts'
import { buildVolumes } from '../../../packages/components/src/scheduler/script/bound-volumes.ts'
import { stripSceneInput } from '../../../packages/components/src/strip-scene-input.ts'
import { readPart } from '../../../packages/components/test/scheduler/check-scheduling-chart.ts'
import {
  createContainer,
  createDeployment,
  createPod,
  createStatefulSet,
  record,
} from '../../../packages/components/test/scheduler/scheduler-manifests.ts'
import { listSceneWarnings } from '../../../packages/kubernetes/src/deck/list-scene-warnings.ts'
import { stripSceneProps } from '../../../packages/kubernetes/src/vite/strip-scene-props.ts'
import { createExampleCluster } from '../../../packages/scenes/src/frames/example-cluster.ts'
import { playScene } from '../../../packages/scenes/src/frames/play.ts'

const A = { name: 'a', cpu: 2, memory: '4Gi' }
const B = { ...A, name: 'b' }
const FULL = { ...A, requested: { cpu: 2 } }
const ONE_CPU = { containers: [createContainer({ cpu: 1 })] }
const HOSTNAME = 'kubernetes.io/hostname'
const WEB = { app: 'web' }

const translate = createTranslator('en', readMessages('en'))

/** Draws what a site publishes of the props. */
function draw(props: object): StepDrawing[] {
  const published = stripSceneInput(scene.name, { nodes: [A, B], ...props })
  return drawScene(playScene(scene, JSON.parse(JSON.stringify(published))), translate)
}

function readCaptions(props: object): string {
  return draw(props)
    .map(({ caption }) => caption.replaceAll('\u2060', '').replaceAll(/\s/g, ' '))
    .join('\n')
}

function listPlacements(props: object): (string | undefined)[] {
  return record({ nodes: [A, B], ...props }).pods.map(({ nodeName }) => nodeName)
}

function createWorkload(kind: string, replicas: number, spec: object = {}): object {
  return { ...createDeployment(replicas, spec), kind }
}

describe('nodeName', () => {
  it.each([
    // A hashed image can't be pulled.
    [{ containers: [{}] }, 'Running', undefined],
    [{ containers: [createContainer({ cpu: 3 })] }, 'Failed', 'OutOfcpu'],
    [{ nodeSelector: { disk: 'ssd' } }, 'Failed', 'NodeAffinity'],
    [{ os: { name: 'windows' } }, 'Failed', 'PodOSNotSupported'],
  ])('shows what the running kubelet does with %j, in spite of NoSchedule', (spec, phase, reason) => {
    const props = { nodes: [{ ...A, taints: ['x:NoSchedule'] }, B], pod: createPod('db', { nodeName: 'a', ...spec }) }
    const { written, failureReason, decision } = record(props).pods[0]!
    pass(written.cluster, 30_000)
    const status = list<Pod>(written.cluster, 'pods')[0]!.status!

    expect([status.phase, status.reason, status.message]).toEqual([phase, reason, decision.message])
    expect(failureReason).toBe(reason)
    expect(readPart(draw(props).at(-1)!, reason ? 'pod/node' : 'a/verdict')).toBe(
      reason ? `${phase}: ${reason}` : 'admitted',
    )
  })

  it('doesn’t reject a critical pod for which the kubelet would evict', () => {
    const pod = createPod('dns', { ...ONE_CPU, nodeName: 'a', priorityClassName: 'system-node-critical' })
    const last = draw({ nodes: [FULL], pod }).at(-1)!

    expect(last.caption).toContain('That isn’t modelled')
    expect(readPart(last, 'pod/node')).toBe('nodeName: a')
  })

  it('fails at a NoExecute taint, and never runs on an unknown node', () => {
    const pod = createPod('db', { nodeName: 'a' })
    expect(readCaptions({ nodes: [{ ...A, taints: ['x:NoExecute'] }], pod })).toContain('rejects db (TaintToleration)')
    expect(readCaptions({ nodes: [B], pod })).toContain('there is no node a')
  })

  it.each(['Deployment', 'StatefulSet'])('fills the node with the replicas of a %s', kind => {
    expect(listPlacements({ pod: createWorkload(kind, 5, { nodeName: 'b', ...ONE_CPU }) })).toEqual([
      'b',
      'b',
      undefined,
    ])
  })
})

describe('os', () => {
  it('gives only a notice with own captions', () => {
    const pod = createPod('db', { os: { name: 'windows' } })
    const { warnings } = record({ nodes: [A], pod, hasCaptions: true })
    expect(listSceneWarnings({ warnings, stepCount: 3, captions: [] })).toMatchObject([{ severity: 'notice' }])
  })

  it.each([
    ['linux', ['os']],
    ['windows', undefined],
  ])('of a Windows pod on a %s node is reported as %j', (os, ignored) => {
    const nodes = [{ ...A, labels: { 'kubernetes.io/os': os } }]
    const pod = createPod('db', { os: { name: 'windows' } })
    expect(record({ nodes, pod }).pods[0]!.ignored).toEqual(ignored)
  })
})

describe('a bound volume', () => {
  const required = { nodeSelectorTerms: [{ matchExpressions: [{ key: HOSTNAME, operator: 'In', values: ['a'] }] }] }
  const volume = {
    kind: 'PersistentVolume',
    metadata: { name: 'private-disk', labels: { owner: 'private' } },
    spec: {
      csi: { volumeHandle: 'private' },
      claimRef: { name: 'private-data', uid: 'private' },
      nodeAffinity: { required },
    },
  }
  const claim = {
    kind: 'PersistentVolumeClaim',
    metadata: { name: 'private-data' },
    spec: { volumeName: 'private-disk', storageClassName: 'private' },
  }
  const spec = { ...ONE_CPU, volumes: [{ name: 'private', persistentVolumeClaim: { claimName: 'private-data' } }] }
  const pod = [volume, claim, createPod('db', spec)]

  it('keeps the pod Pending if its node is full', () => {
    const last = draw({ nodes: [FULL, B], pod }).at(-1)!
    expect(readPart(last, 'pod')).toContain('its volume needs hostname=a')
    expect(last.altText).toMatch(/1 Insufficient cpu, 1 node\(s\) didn.+t match PersistentVolume.+s node affinity/)
    expect(readPart(last, 'ignored')).toBeUndefined()
  })

  it('keeps the pod Pending if its node is not in `nodes`', () => {
    expect(listPlacements({ nodes: [B], pod })).toEqual([undefined])
  })

  it.each([
    [JSON.stringify(createPod('db')), false],
    [JSON.stringify(createPod('db', spec, { namespace: 'other' })), false],
    [JSON.stringify(createPod('db', spec)), true],
    [JSON.stringify(createDeployment(1, spec)), true],
    ['variable', true],
  ])('is published only if a pod may use it (%#)', (expression, isPublished) => {
    const tag = `<SchedulerDecision :pod='${expression}' :pods='${JSON.stringify({ items: [volume, claim] })}' />`
    expect(stripSceneProps(tag).includes(HOSTNAME)).toBe(isPublished)
  })

  it.each([
    ['minikube', undefined, undefined],
    ['node-3', 'node-3', undefined],
  ])('on %s in other scenes, before and after node-3 is deleted', (node, before, after) => {
    const cluster = createExampleCluster()
    const { volumes, claims, sources } = buildVolumes({
      pod: { metadata: { namespace: 'default' } } as Pod,
      volumes: [{ nodeSelectorTerms: [{ matchExpressions: [{ key: HOSTNAME, operator: 'In', values: [node] }] }] }],
    })
    for (const object of [...volumes, ...claims])
      createFromManifest(cluster, JSON.stringify({ ...object, status: undefined }))

    function placePod(name: string): string | undefined {
      const podSpec = { containers: [{ name, image: 'nginx' }], volumes: sources }
      createFromManifest(cluster, JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec: podSpec }))
      pass(cluster, 5000)
      return list<Pod>(cluster, 'pods').find(({ metadata }) => metadata.name === name)!.spec.nodeName
    }

    expect(placePod('first')).toEqual(before)
    kubectl(cluster, { method: 'DELETE', path: '/api/v1/nodes/node-3' })
    expect(placePod('second')).toEqual(after)
  })

  it('also holds during preemption, and for a workload in `pods`', () => {
    const storage = [volume, { ...claim, spec: {} }]
    const [first] = record({ nodes: [B, A], pods: [...storage, createDeployment(2, spec)] }).pods

    expect(first!.runningPods.map(({ nodeName }) => nodeName)).toEqual(['a', 'a'])
    expect(
      listPlacements({
        nodes: [{ ...FULL, name: 'b' }, FULL],
        pods: storage,
        pod: createPod('db', { ...spec, priority: 9 }),
      }),
    ).toEqual(['a'])
  })

  it.each(['pod', 'pods'])('publishes neither names nor unread fields in `%s`', prop => {
    const workload = createWorkload('DaemonSet', 1, { ...spec, containers: [{ image: 'private', env: ['private'] }] })
    const stripped = stripSchedulerProp(prop, [volume, claim, workload])

    expect(JSON.stringify([stripped, playScene(scene, { nodes: [A, B], [prop]: stripped })])).not.toContain('private')
    expect(stripSchedulerProp(prop, stripped)).toEqual(stripped)
  })
})

describe('workloads', () => {
  const listed = { name: 'web-x', node: 'a', labels: WEB }

  it('publishes nothing of an old ReplicaSet', () => {
    expect(stripSchedulerProp('pods', createWorkload('ReplicaSet', 0))).toEqual({
      kind: 'ReplicaSet',
      spec: { replicas: 0 },
    })
  })

  it('gives each eligible node a daemon pod, also after one stays Pending', () => {
    const nodes = [
      FULL,
      { ...B, taints: ['node.kubernetes.io/unschedulable:NoSchedule'] },
      { ...A, name: 'c', taints: ['x:NoSchedule'] },
    ]
    const props = { nodes, pod: createWorkload('DaemonSet', 1, ONE_CPU) }
    const last = draw(props).at(-1)!

    expect(listPlacements(props)).toEqual([undefined, 'b'])
    expect(readPart(last, 'b/verdict')).toBe('pinned here')
    expect(readPart(last, 'c/verdict')).toContain('taint')
  })

  it.each(['DaemonSet', 'ReplicaSet'])('schedules only the missing pod of a %s', kind => {
    const pod = createWorkload(kind, 2)
    expect(listPlacements({ pod, pods: [pod, listed, { name: 'cache-1', node: 'a' }] })).toEqual(['b'])
  })

  it.each([
    [[createDeployment(2)], 'a,b'],
    [[createWorkload('ReplicaSet', 2), createDeployment(2), listed], 'a,b'],
    [[createDeployment(1), listed], 'a'],
    [[createWorkload('DaemonSet', 1), listed], 'a,b'],
    [[createWorkload('ReplicaSet', 0), listed], 'a'],
    [[createStatefulSet(2)], 'a,b'],
  ])('places each replica in `pods` once (%#)', (pods, expected) => {
    const result = record({ nodes: [A, B], pods, pod: createPod('db-1') })
    expect(
      result.pods[0]!.runningPods.map(({ nodeName }) => nodeName)
        .sort()
        .join(),
    ).toBe(expected)
    expect(result.warnings).toEqual([])
  })
})

it.each([
  ['schedulingGates', { pod: createPod('db', { schedulingGates: [{ name: 'x' }] }) }],
  ['persistentVolumeClaim', { pod: createPod('db', { volumes: [{ persistentVolumeClaim: { claimName: 'x' } }] }) }],
  ['LimitRange', { pod: [createPod('db'), { kind: 'LimitRange' }] }],
  ['PodDisruptionBudget', { nodes: [FULL], pod: { priority: 9 }, pods: [{ kind: 'PodDisruptionBudget' }] }],
  ['priorityClassName', { nodes: [FULL], pod: createPod('db', { ...ONE_CPU, priorityClassName: 'high' }) }],
  ['Job', { pods: [createPod('db', { nodeName: 'a' }), { kind: 'Job', status: {} }] }],
  ['Deployment', { pods: [{ kind: 'Deployment' }] }],
  ['runtimeClassName', { pods: [createDeployment(1, { runtimeClassName: 'x' })] }],
  ['Pod web-5', { pods: [createDeployment(5, ONE_CPU)] }],
  [
    'DiskPressure=True',
    {
      nodes: [{ ...A, taints: ['node.kubernetes.io/disk-pressure:NoSchedule'] }],
      pod: createPod('db', { nodeName: 'a' }),
    },
  ],
])('says in every step that %s is ignored', (name, props) => {
  for (const drawing of draw(props)) expect(readPart(drawing, 'ignored')).toContain(`Ignored: ${name}`)
})

it.each([
  { pod: [createPod('db'), { kind: 'PodDisruptionBudget' }] },
  { pod: createPod('db', { priorityClassName: 'high' }) },
  {
    pod: createPod('db'),
    pods: [
      createPod('web', { nodeName: 'a' }, { labels: WEB }),
      { kind: 'Service' },
      { kind: 'CronJob' },
      { kind: 'Job', status: { succeeded: 1 } },
      { kind: 'HorizontalPodAutoscaler', status: { desiredReplicas: 1 } },
    ],
  },
])("has no note if the ignored input can't change the result (%#)", props => {
  expect(readPart(draw(props).at(-1)!, 'ignored')).toBeUndefined()
})

describe('wording', () => {
  const podAffinityTerm = { topologyKey: HOSTNAME, labelSelector: { matchLabels: WEB } }
  const affinity = {
    podAntiAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 1, podAffinityTerm }] },
  }

  it('explains a preferred anti-affinity', () => {
    expect(readCaptions({ pod: createDeployment(3, { affinity }) })).toMatch(
      /: [ab] already has a web pod\.\n.*the rule is only preferred/,
    )
  })

  it.each(['en', 'fr'])('cuts no label of the talk on a phone (%s)', language => {
    const { drawings } = drawPortraitScene(playScene(scene), createTranslator(language, readMessages(language)))
    const texts = drawings.flatMap(drawing => drawing.parts.map(({ id }) => readPart(drawing, id)!))

    expect(texts.filter(text => text.includes('…'))).toEqual([])
  })

  it('names a toleration', () => {
    const pod = { name: 'web', tolerations: [{ key: 'x' }] }
    expect(readCaptions({ nodes: [A, { ...B, taints: ['x:NoSchedule'] }], pod })).toContain('web tolerates b’s taint')
  })

  it("drops a pod's hash, and keeps its workload", () => {
    const pods = [{ name: 'shop-cache-7d9f8b6c54-abcde', node: 'a', labels: WEB }]
    expect(readPart(draw({ pods, pod: { affinity } })[0]!, `a/pod/${pods[0]!.name}`)).toMatch(/^shop- ?cache…abcde$/)
  })

  it('shows the capacity of a node that is too small', () => {
    expect(readPart(draw({ pod: { memory: '16Gi' } }).at(-1)!, 'a/labels')).toMatch(/4\sGiB/)
  })
})
