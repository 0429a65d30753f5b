// @module-tag full
import type { Pod } from '#cluster/objects'
import type { GateCase } from '../../../packages/cluster/test/apiserver/scheduling-gate-cases.ts'
import type { RealControlPlane } from './real-control-plane.ts'
import { text } from 'node:stream/consumers'
import { describe, expect, it, onTestFinished } from 'vitest'
import { stringify } from 'yaml'
import { startCluster as startSimulator } from '#cluster/index'
import {
  createGatedPod,
  GATE_CASES,
  runSimulatedGateCase,
} from '../../../packages/cluster/test/apiserver/scheduling-gate-cases.ts'
import { readLabInput } from '../../../packages/components/src/scheduler/lab/input/lab-input.ts'
import { recordLab } from '../../../packages/components/src/scheduler/lab/script/record-lab.ts'
import { listCharts } from '../../../packages/components/test/watch/play-watch-steps.ts'
import { hasControlPlane, startControlPlane } from './real-control-plane.ts'
import { startKubelets } from './stand-in-kubelets.ts'

const POLL = { timeout: 120_000, interval: 250 }
const PODS = '/api/v1/namespaces/default/pods'
const EVENTS = '/api/v1/namespaces/default/events'
const CONFIG_MAPS = '/api/v1/namespaces/default/configmaps'

const toYaml = (...objects: object[]) => objects.map(object => stringify(object)).join('---\n')

function createNode(name: string, cpu: number, taint?: string) {
  const allocatable = { cpu: String(cpu), memory: '8Gi', pods: '110' }
  return {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name, labels: { 'kubernetes.io/hostname': name } },
    spec: { taints: taint ? [{ key: taint, effect: 'NoSchedule' }] : [] },
    status: { capacity: allocatable, allocatable },
  }
}

function createTemplate(app: string, cpu: number, spec = {}) {
  const resources = { requests: { cpu: String(cpu), memory: '1Gi' } }
  return { metadata: { labels: { app } }, spec: { containers: [{ name: app, image: 'nginx', resources }], ...spec } }
}

function createPod(name: string, cpu: number, spec = {}) {
  const template = createTemplate(name, cpu, spec)
  return { apiVersion: 'v1', kind: 'Pod', ...template, metadata: { name, ...template.metadata } }
}

function createWorkload(kind: string, name: string, cpu: number, replicas?: number) {
  const spec = { replicas, selector: { matchLabels: { app: name } }, template: createTemplate(name, cpu) }
  return { apiVersion: 'apps/v1', kind, metadata: { name }, spec }
}

/** No two nodes tie in any of them, because a real scheduler then picks one at random. */
const LABS = {
  'a taint lab': {
    nodes: toYaml(createNode('node-1', 2, 'maintenance'), createNode('node-2', 2, 'spray')),
    pod: toYaml(createPod('moth', 1)),
    files: { 'bee.yaml': toYaml(createPod('bee', 1, { tolerations: [{ key: 'spray', operator: 'Exists' }] })) },
    commands: [
      'kubectl apply -f bee.yaml',
      'kubectl taint node node-1 maintenance-',
      'kubectl taint node node-2 outage:NoExecute',
    ],
  },
  'a drain': {
    nodes: toYaml(createNode('large', 8), createNode('small', 3)),
    pod: toYaml(createWorkload('DaemonSet', 'logs', 1)),
    files: { 'web.yaml': toYaml(createWorkload('Deployment', 'web', 2, 3)) },
    commands: ['kubectl apply -f web.yaml', 'kubectl drain large --ignore-daemonsets', 'kubectl uncordon large'],
  },
  'a retry after a deletion': {
    nodes: toYaml(createNode('node-1', 4), createNode('node-2', 2)),
    pod: toYaml(createPod('batch', 3)),
    files: {
      'api.yaml': toYaml(createPod('api', 3)),
      'db.yaml': toYaml(createPod('db', 3)),
      'node-3.yaml': toYaml(createNode('node-3', 4)),
    },
    commands: [
      'kubectl apply -f api.yaml',
      'kubectl delete pod batch',
      'kubectl apply -f db.yaml',
      'kubectl apply -f node-3.yaml',
    ],
  },
}

/** A pod that the scheduler hasn't tried yet has neither a node nor a reason, so it matches no simulated pod. */
function describePlacement({ metadata, spec, status }: Pod): string {
  const reason = status?.conditions?.find(({ type }) => type === 'PodScheduled')?.reason
  return `${metadata.labels!.app}: ${spec.nodeName ?? reason}, ${status?.phase}`
}

/** Returns kubectl's errors. */
async function runRealGateCase({ name, spec, patch }: GateCase, { runKubectl }: RealControlPlane): Promise<string> {
  try {
    await runKubectl('kubectl create -f pod.yaml', { 'pod.yaml': toYaml(createGatedPod(name, spec)) })
    if (patch) await runKubectl(`kubectl patch pod ${name} --type=merge -p ${JSON.stringify({ spec: patch })}`)
    return ''
  } catch (error) {
    return (error as { stderr: string }).stderr
  }
}

/** A pod's spec has other fields in each version of Kubernetes. */
const removeSpecDiff = (errors: string) => errors.split('\n@@')[0]

async function startCluster() {
  const controlPlane = await startControlPlane()
  onTestFinished(controlPlane.stop)

  await controlPlane.startApiServer()
  await controlPlane.startControllers()
  return controlPlane
}

describe.runIf(hasControlPlane())('a real control plane (needs kube-apiserver)', { timeout: 600_000 }, () => {
  it.each(Object.entries(LABS))('places the pods of %s as <SchedulerDecision> does', async (_, lab) => {
    const { changes } = await recordLab(readLabInput(lab))
    const controlPlane = await startCluster()
    const { send, runKubectl } = controlPlane
    onTestFinished(startKubelets(controlPlane))

    await runKubectl('kubectl apply -f nodes.yaml', { 'nodes.yaml': lab.nodes, 'pod.yaml': lab.pod, ...lab.files })
    await expect.poll(async () => JSON.stringify(await send('GET', '/api/v1/nodes')), POLL).not.toContain('not-ready')

    const listPlacements = async () => (await send('GET', PODS)).items.map(describePlacement).sort()
    for (const [index, command] of ['kubectl apply -f pod.yaml', ...lab.commands].entries()) {
      const simulated = changes[index]!.after.pods.map(({ pod }) => describePlacement(pod)).sort()
      expect(simulated).not.toEqual([])

      await runKubectl(command)
      await expect.poll(listPlacements, { ...POLL, message: command }).toEqual(simulated)
    }
  })

  it('treats scheduling gates as the simulator does', async () => {
    const simulator = startSimulator({ nodes: 1 })
    const controlPlane = await startCluster()
    const { send, runKubectl } = controlPlane
    onTestFinished(startKubelets(controlPlane))
    await runKubectl('kubectl apply -f node.yaml', { 'node.yaml': toYaml(createNode('node-1', 2)) })

    for (const gateCase of GATE_CASES) {
      const simulated = await runSimulatedGateCase(gateCase, simulator)
      const real = await runRealGateCase(gateCase, controlPlane)
      expect.soft(removeSpecDiff(simulated), gateCase.name).toBe(removeSpecDiff(real))
    }

    simulator.pass(60_000)
    const simulatedPods: Pod[] = JSON.parse((await simulator.kubectl('get pods -o json')).output).items
    const listPlacements = async () => (await send('GET', PODS)).items.map(describePlacement)
    await expect.poll(listPlacements, POLL).toEqual(simulatedPods.map(describePlacement))

    const { status } = await send('GET', `${PODS}/remove-one`)
    const { conditions } = simulatedPods.find(({ metadata }) => metadata.name === 'remove-one')!.status!
    expect(conditions).toEqual([{ ...status.conditions[0], lastTransitionTime: expect.any(String) }])
    expect(status.conditions[0].lastTransitionTime).toEqual(expect.any(String))
    expect((await send('GET', `${EVENTS}?fieldSelector=involvedObject.name=remove-one`)).items).toEqual([])

    const binding = { metadata: { name: 'remove-one' }, target: { name: 'node-1' } }
    const { message } = await send('POST', `${PODS}/remove-one/binding`, binding)
    expect(message).toContain('pod remove-one has non-empty .spec.schedulingGates')
  })

  it.each([
    { restart: ['stop api-server', 'start api-server'], answer: '410 Gone' },
    { restart: [], answer: 'DELETED' },
  ])('answers a watcher that is behind with $answer, as <EtcdWatch> does', async ({ restart, answer }) => {
    const setup = ['kubectl create configmap a', 'kubectl create configmap b']
    const writes = ['kubectl delete configmap b', ...restart]
    const watchers = [{ name: 'client', resource: 'configmaps', offline: writes.map((_, index) => index + 1) }]
    const { rows } = (await listCharts({ watchers, setup, writes })).at(-1)!.panels[0]!
    expect(rows.filter(({ kind }) => kind === 'error' || kind === 'event').map(({ label }) => label)).toEqual([answer])

    const { open, send, runKubectl, stopApiServer, startApiServer } = await startCluster()
    const listNames = async () => (await send('GET', CONFIG_MAPS)).items.map(({ metadata }: Pod) => metadata.name)
    await expect.poll(listNames, POLL).toContain('kube-root-ca.crt')

    for (const command of setup) await runKubectl(command)
    const { resourceVersion } = (await send('GET', CONFIG_MAPS)).metadata

    await runKubectl(writes[0]!)
    if (restart.length > 0) {
      await stopApiServer()
      await startApiServer()
    }

    const watch = await open('GET', `${CONFIG_MAPS}?watch=1&timeoutSeconds=10&resourceVersion=${resourceVersion}`)
    const { type, object } = JSON.parse(await text(watch))
    expect(type === 'ERROR' && object.code === 410 ? '410 Gone' : type).toBe(answer)

    const lastList = rows.filter(({ kind, isNew }) => kind === 'list' && (isNew || restart.length === 0))
    const deleted = rows.filter(({ label }) => label === 'DELETED').map(({ text }) => text)
    const listed = lastList.flatMap(({ text }) => text.split(/,? /)).filter(name => !deleted.includes(name))
    // A list counts its system objects instead of naming them.
    const realNames: string[] = await listNames()
    const ownNames = realNames.filter(name => name !== 'kube-root-ca.crt')
    expect(listed).toEqual([...ownNames, `+${realNames.length - ownNames.length}`])
  })
})
