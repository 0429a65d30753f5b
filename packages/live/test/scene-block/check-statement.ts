/** Checks a caption's statements against the API objects of a replayed cluster, without the code that derived them. */
import type { Simulation } from '#cluster/simulation'
import type { Statement } from '../../src/narrate/statement.ts'
import type { PlayedBlock } from '../../src/scene-block/play-scene-block.ts'
import { resourceTypes } from '#cluster/apiserver'
import { list } from '#cluster/simulation'
import { runCurl } from '../../src/curl.ts'
import { getSwitches } from '../../src/switches.ts'

/** The clusters at the previous click and at this one. */
export interface ClickClusters {
  before: Simulation
  now: Simulation
  labels: PlayedBlock['labels']
}

const listKind = (cluster: Simulation, kind: string): any[] =>
  list(cluster, resourceTypes.find(type => type.kind === kind)!.resource)
const find = (cluster: Simulation, kind: string, name: string) =>
  listKind(cluster, kind).find(({ metadata }) => metadata.name === name)
const getCondition = (object: any, type: string) => object?.status?.conditions?.find((each: any) => each.type === type)
const isReady = (object: any) => getCondition(object, 'Ready')?.status === 'True' && !object.metadata.deletionTimestamp
const getOwner = (object: any) => object?.metadata.ownerReferences?.[0]
const getImage = (object: any) => (object.spec.template ?? object).spec.containers[0].image
const getContainer = (pod: any) => pod.status.containerStatuses[0]
const getExit = (pod: any) => getContainer(pod).state.terminated ?? getContainer(pod).lastState.terminated
const listTaints = (node: any): string[] => (node.spec.taints ?? []).map((t: any) => `${t.key}=${t.value}:${t.effect}`)
const sumReplicas = (sets: any[]) => sets.reduce((sum, set) => sum + set.spec.replicas, 0)
const getOrdinal = (pod: any) => Number(pod.metadata.name.split('-').at(-1))

/** The test's workloads label their pods with their own name. */
const listPods = (cluster: Simulation, app: string) =>
  listKind(cluster, 'Pod').filter(({ metadata }) => metadata.labels?.app === app)

function listEndpoints(cluster: Simulation): any[] {
  const all = listKind(cluster, 'EndpointSlice')
    .filter(({ metadata }) => metadata.labels['kubernetes.io/service-name'] === 'web')
    .flatMap(({ endpoints }) => endpoints ?? [])
  return all.filter(({ conditions }) =>
    all.some(each => each.conditions.ready) ? conditions.ready : conditions.serving,
  )
}

/** @throws Error for a kind of statement that has no check */
export function isStatementTrue({ key, params }: Statement, clusters: ClickClusters): boolean {
  const { before, now, labels } = clusters
  const p: any = params
  const findPod = (cluster: Simulation, label: string) =>
    listKind(cluster, 'Pod').find(({ metadata }) => labels[metadata.uid]?.label === label)
  const everyPod = (test: (pod: any, old: any) => unknown) =>
    p.pods.every((label: string) => test(findPod(now, label), findPod(before, label)))
  const isSame = (pod: any, old: any) => pod?.metadata.uid === old?.metadata.uid
  const isNew = () => everyPod((pod, old) => pod && !isSame(pod, old))
  const isNewFrom = (kind: string) => isNew() && everyPod(pod => getOwner(pod).kind === kind)
  const isDeleted = () =>
    everyPod((pod, old) => (pod ?? old) && !old?.metadata.deletionTimestamp && (!pod || pod.metadata.deletionTimestamp))
  const findObject = (cluster: Simulation) =>
    (p.kind === 'Pod' && findPod(cluster, p.name)) || (p.kind && find(cluster, p.kind, p.name))
  const [object, oldObject] = [now, before].map(findObject)
  const [node, oldNode] = [now, before].map(cluster => find(cluster, 'Node', p.node))
  const getSwitch = (id: string) =>
    getSwitches(now).find(each => each.id.replace('-', '') === id.replace('-', ''))?.state
  const isEndpoint = (pod: any) => listEndpoints(now).some(({ targetRef }) => targetRef.uid === pod?.metadata.uid)

  // Only Deployment web rolls out.
  const web = find(now, 'Deployment', 'web')
  const sets = listKind(now, 'ReplicaSet').filter(set => getOwner(set)?.name === 'web')
  const current = sets.filter(set => web && getImage(set) === getImage(web))
  const isUp = () => sumReplicas(current) === p.up
  const isDown = () => sumReplicas(sets) - sumReplicas(current) === p.down
  const webPods = listPods(now, 'web')

  const checks: Record<string, () => unknown> = {
    'cluster': () => listKind(now, 'Node').length === p.nodes && listKind(now, 'Pod').length === p.total,
    'tally': () =>
      listPods(now, p.name).filter(isReady).length === p.ready &&
      (object.spec.replicas ?? object.status.desiredNumberScheduled) === p.desired,
    'stale-status': () =>
      getSwitch('controllers') === 'off' &&
      listPods(now, p.name).filter(isReady).length === p.ready &&
      (object.status?.readyReplicas ?? object.status?.numberReady ?? 0) === p.reported,
    'not-replaced': () => isDeleted() && everyPod((pod, old) => !getOwner(pod ?? old)),
    'create-object create-job': () => object && !oldObject,
    'create-workload': () => !oldObject && object.spec.replicas === p.desired,
    'update-object label-object': () => object.metadata.resourceVersion !== oldObject.metadata.resourceVersion,
    'delete-object': () => oldObject && (!object || object.metadata.deletionTimestamp),
    'object-gone': () => oldObject && !object,
    'scale': () => oldObject.spec.replicas === p.from && object.spec.replicas === p.desired,
    'image undo': () => getImage(object) === p.image && getImage(oldObject) !== p.image,
    'pause resume': () => Boolean(object.spec.paused) === (key === 'pause'),
    'create-replicaset': () => listKind(now, 'ReplicaSet').length > listKind(before, 'ReplicaSet').length,
    'delete-replicaset': () => listKind(now, 'ReplicaSet').length < listKind(before, 'ReplicaSet').length,
    'scale-replicaset': () =>
      listKind(now, 'ReplicaSet').some(
        ({ spec, metadata }) =>
          spec.replicas === p.desired && find(before, 'ReplicaSet', metadata.name).spec.replicas !== p.desired,
      ),
    'rollout-both rollout-share': () => isUp() && isDown(),
    'rollout-up': isUp,
    'rollout-down': isDown,
    'rollout-limits': () =>
      p.maxTotal === Math.ceil(web.spec.replicas * 1.25) && p.minAvailable === Math.ceil(web.spec.replicas * 0.75),
    'rollout-complete': () =>
      webPods.length === p.desired && webPods.every(pod => isReady(pod) && getImage(pod) === p.image),
    'rollout-unfinished': () =>
      webPods.filter(pod => isReady(pod) && getImage(pod) !== getImage(web)).length === p.ready,
    'rollout-paused': () => web.spec.paused,
    'rollback': () => sets.length > 1 && sumReplicas(sets) === sumReplicas(current),
    'job-complete': () => getCondition(find(now, 'Job', p.name), 'Complete'),
    'job-backoff': () => find(now, 'Job', p.name).status.failed > p.backoffLimit,
    'result': () => object.status.conditions.some(({ reason }: any) => reason === p.reason),
    'create-pod': () => isNew() && everyPod(pod => !getOwner(pod)),
    'create': () => isNew() && everyPod(pod => `${getOwner(pod).kind.toLowerCase()}-controller` === p.actor),
    'in-order': () => p.actions.every((action: Statement) => isStatementTrue(action, clusters)),
    'creates': isNew,
    'deletes': () => everyPod((pod, old) => (pod ?? old) && (!isSame(pod, old) || pod.metadata.deletionTimestamp)),
    'replace': () => isNewFrom('ReplicaSet'),
    'recreate create-next': () => isNewFrom('StatefulSet'),
    'retry': () => isNewFrom('Job'),
    'no-node': () => everyPod(pod => !pod.spec.nodeName),
    'bind': () => p.bindings.every((binding: Statement) => isStatementTrue(binding, clusters)),
    'binding': () => everyPod(pod => pod.spec.nodeName === p.node),
    'bind-many': () => everyPod((pod, old) => pod.spec.nodeName && !(isSame(pod, old) && old.spec.nodeName)),
    'unschedulable': () => everyPod(pod => getCondition(pod, 'PodScheduled').message.startsWith(p.message)),
    'ready more-ready': () => everyPod((pod, old) => isReady(pod) && !(isSame(pod, old) && isReady(old))),
    'unready probe-unready': () => everyPod(pod => !isReady(pod) && getContainer(pod).state.running),
    'cannot-start': () => everyPod(pod => getContainer(pod).state.waiting.reason === p.reason),
    'exit-code exit-again-code': () => everyPod(pod => getExit(pod).exitCode === p.code),
    'exit-reason exit-again-reason': () => everyPod(pod => getExit(pod).reason === p.reason),
    'restart': () => everyPod(pod => getContainer(pod).restartCount === p.restarts),
    'fail-code': () => everyPod(pod => pod.status.phase === 'Failed' && getExit(pod).exitCode === p.code),
    'fail-reason': () => everyPod(pod => pod.status.phase === 'Failed'),
    'complete': () => everyPod(pod => pod.status.phase === 'Succeeded'),
    'delete deleted delete-cascade evict': isDeleted,
    'delete-highest': () =>
      isDeleted() &&
      everyPod((_, old) =>
        listPods(before, 'db').every(other => other.metadata.deletionTimestamp || getOrdinal(other) <= getOrdinal(old)),
      ),
    'toleration taint-evict': () =>
      isDeleted() &&
      everyPod((pod, old) =>
        listTaints(find(now, 'Node', (pod ?? old).spec.nodeName))
          .join()
          .includes('NoExecute'),
      ),
    'stays': () => everyPod(pod => getOwner(pod).kind === 'DaemonSet' && !pod.metadata.deletionTimestamp),
    'tolerates': () =>
      everyPod(
        pod =>
          !pod.metadata.deletionTimestamp &&
          listTaints(find(now, 'Node', pod.spec.nodeName))
            .join()
            .includes('NoExecute'),
      ),
    'taint-effect': () => listKind(now, 'Node').flatMap(listTaints).join().includes(p.effect),
    'running-stay': () =>
      listKind(before, 'Pod')
        .filter(isReady)
        .every(old => find(now, 'Pod', old.metadata.name)?.spec.nodeName === old.spec.nodeName),
    'node-labelled node-unlabelled': () =>
      p.labels.every((label: string) => label.split('=')[0]! in node.metadata.labels === (key === 'node-labelled')),
    'gone': () => everyPod((pod, old) => old && !pod),
    'warning refused': () => listKind(now, 'Event').some(({ message }) => message.includes(p.message)),
    'switch-component': () => getSwitch(p.component) === p.state,
    'node-off node-on node-cut': () => `node-${getSwitch(p.node)}` === key,
    'node-healed': () => getSwitch(p.node) === 'on',
    'still-ready node-ready': () => isReady(node),
    'node-lost': () => !isReady(node) && isReady(oldNode) && p.delay <= now.now - before.now,
    'node-not-ready': () => !isReady(node),
    'node-cordoned node-uncordoned': () => Boolean(node.spec.unschedulable) === (key === 'node-cordoned'),
    'node-tainted': () => p.taints.every((taint: string) => listTaints(node).includes(taint)),
    'node-untainted': () => p.taints.every((taint: string) => !listTaints(node).includes(taint)),
    'endpoints-added': () => everyPod(isEndpoint),
    'endpoints-removed': () => everyPod(pod => !isEndpoint(pod)),
    'no-endpoints': () => listEndpoints(now).length === 0,
    'errors': () => {
      const failing = listEndpoints(now).filter(({ addresses }) => runCurl(now, ['-sf', addresses[0]], 0).isError)
      return Math.round((100 * failing.length) / listEndpoints(now).length) === p.percent
    },
    // These name no pod, node or number.
    'dots in-turns rollout-repeats fails then-fails': () => true,
  }
  const check = Object.entries(checks).find(([keys]) => keys.split(' ').includes(key))?.[1]
  if (!check) throw new Error(`no check for the statement "${key}"`)
  return Boolean(check())
}
