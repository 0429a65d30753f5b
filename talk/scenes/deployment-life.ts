import type { Deployment, Pod, ReplicaSet, Simulation, Snapshot, WriteChainChart } from '#kubernetes/scenes'
import {
  createExampleCluster,
  createFieldText,
  defineScene,
  DEPLOYMENT_MANIFEST,
  getPodLetter,
  getShortName,
  listObjects,
  noInput,
  observeCluster,
  readManifests,
  sendRequest,
  setLatency,
} from '#kubernetes/scenes'

const DEPLOYMENT = 'Deployment/web'
const REPLICA_SET = 'ReplicaSet/5cc9cc9585'
const POD_IDS = ['Pod/bhr6v', 'Pod/fvqk5', 'Pod/8xgrh']
// node-3 is full in the story, and would look empty here.
const NODES = ['node-1', 'node-2', 'node-4']

const RE_TEMPLATE_HASH = /(?<=-)\w+$/

function listOwners(cluster: Simulation): WriteChainChart['owners'] {
  const [deployment] = listObjects<Deployment>(cluster, 'deployments')
  const replicaSets = listObjects<ReplicaSet>(cluster, 'replicasets')

  return [deployment!, ...replicaSets].map(({ kind, metadata, spec }) => ({
    kind: kind!,
    name: metadata.name!.replace(RE_TEMPLATE_HASH, '…'),
    replicas: spec!.replicas!,
  }))
}

function listPods(cluster: Simulation): WriteChainChart['pods'] {
  const pods = listObjects<Pod>(cluster, 'pods').map(pod => {
    const isReady = pod.status!.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True')
    return {
      name: getPodLetter(getShortName(pod)),
      node: pod.spec.nodeName,
      status: isReady ? 'Ready' : pod.status!.phase!,
    }
  })
  return pods.toSorted((a, b) => a.name.localeCompare(b.name))
}

/** Adds the chart of the cluster as it is now. `cause` is an earlier snapshot, whose watch event led to this one. */
function withChart(stage: WriteChainChart['stage'], snapshot: Snapshot, cause?: Snapshot): Snapshot {
  const { cluster } = snapshot

  return {
    ...snapshot,
    messages: [...(cause?.messages ?? []), ...snapshot.messages!],
    chart: { type: 'write-chain', stage, owners: listOwners(cluster), pods: listPods(cluster) },
  }
}

/** Follows a Deployment from kubectl to Ready. No writer calls another. */
export default defineScene<null>({
  name: 'deployment-life',
  example: null,
  read: noInput,
  printedSteps: ['wish', 'replicaset', 'pods', 'bound', 'ready', 'done'],

  script(_, show) {
    const cluster = createExampleCluster({ serviceType: 'none' })
    // Binding the first pod races with creating the others. A slower scheduler keeps the two steps apart.
    setLatency(cluster, ['kube-apiserver', 'kube-scheduler'], 80)
    const { step } = observeCluster(cluster, {
      actors: ['kubectl', 'deployment-controller', 'replicaset-controller', 'kube-scheduler'],
      cards: [DEPLOYMENT, 'ReplicaSet/*', ...POD_IDS],
      nodes: NODES,
    })
    const pods = POD_IDS.join(',')
    const nodes = NODES.join(',')
    const count = POD_IDS.length

    const [manifest] = readManifests(DEPLOYMENT_MANIFEST)
    sendRequest(cluster, { method: 'POST', path: '/apis/apps/v1/namespaces/default/deployments', body: manifest })
    show('wish', {}, withChart('deployment', step([`kubectl writes ${DEPLOYMENT}`])))

    const owned = step([`${DEPLOYMENT} notifies deployment-controller`, `deployment-controller writes ${REPLICA_SET}`])
    show('replicaset', {}, withChart('replicaset', owned))

    const created = step([`${REPLICA_SET} notifies replicaset-controller`, `replicaset-controller writes ${pods}`])
    show('pods', { count }, withChart('pods', created))

    // Each pod has its own watch event. One stands for all.
    const noticed = step(['Pod/8xgrh notifies kube-scheduler'])
    const bound = step([`kube-scheduler writes ${pods}`])
    // A pod appears on its node in the next step, which shows the kubelet's watch event.
    const emptyNodes = bound.nodes.map(node => ({ ...node, pods: [] }))
    show('bound', {}, withChart('bound', { ...bound, nodes: emptyNodes }, noticed))

    const notified = step([`${pods} notifies ${nodes}`])
    const ready = step([`${nodes} writes ${pods}`], Object.fromEntries(POD_IDS.map(id => [id, 'Ready'])))
    show('ready', {}, withChart('ready', ready, notified))

    // The status travels back up, so that interactive mode starts from a finished rollout.
    const finished = step([], {
      [REPLICA_SET]: createFieldText('ready', { count }),
      [DEPLOYMENT]: createFieldText('ready-of', { ready: count, wanted: count }),
    })
    show('done', {}, withChart('summary', finished))
  },
})
