import type { Deployment, Node as KubeNode, Pod } from '#cluster/objects'
import type { SchedulingDecision } from '#cluster/scheduler'
import type { Simulation } from '#cluster/simulation'
import type { CandidateNode, LabelComparison, SchedulingChart } from '../../src/kubernetes/scenes/chart-types.ts'
import type { Snapshot } from '../../src/kubernetes/scenes/story.ts'
import type { Phrase } from '../../src/kubernetes/scenes/text-types.ts'
import type { ClusterInput } from './cluster-input.ts'
import { readManifests } from '#cluster/objects'
import { getKubeScheduler } from '#cluster/scheduler'
import { clusterHandlers, kubectl, list, pass, RefusedError, runUntil } from '#cluster/simulation'
import { readDefaultNodes, readDefaultPod } from '#snippets'
import { defineScene } from '../../src/kubernetes/scenes/define-scene.ts'
import { createExampleCluster, DEPLOYMENT_MANIFEST } from '../../src/kubernetes/scenes/example-cluster.ts'
import { readBoolean, readFields } from '../../src/kubernetes/scenes/input.ts'
import { createFieldText, getShortName } from '../../src/kubernetes/scenes/object-cards.ts'
import { getPodLetter, WEB_POD_SUFFIXES } from '../../src/kubernetes/scenes/pod-letters.ts'
import { SceneInputError } from '../../src/kubernetes/scenes/scene.ts'
import { tell } from '../../src/kubernetes/scenes/story.ts'
import { readNodes, readPod } from './cluster-input.ts'
import { comparePreferredLabels, compareRequiredLabels } from './compare-labels.ts'

export type { NodeInput, PodInput } from './cluster-input.ts'

const deployments = '/apis/apps/v1/namespaces/default/deployments'

/** What the replicas are called unless the input names the pod. */
const [FIRST_POD, SECOND_POD] = WEB_POD_SUFFIXES.map(getPodLetter) as [string, string]
const RE_ORDINAL = /-(\d{1,4})$/

/** If `points` is false and free resources alone explain the choice, the other scores are left out. */
interface Input extends ClusterInput {
  points: boolean
}

/** Reads the input. The defaults are in snippets/. */
function readInput(input: unknown): Input {
  const { pod, nodes, points } = readFields({ value: input, path: '' }, ['pod', 'nodes', 'points'])
  return {
    points: readBoolean(points, true),
    pod: readPod({ ...pod, value: pod.value ?? readDefaultPod() }, FIRST_POD),
    ...readNodes({ ...nodes, value: nodes.value ?? readDefaultNodes() }, 5),
  }
}

/** @throws SceneInputError if the API server refuses the object that the input's `field` describes */
function createObject(cluster: Simulation, path: string, body: Pod | Deployment, field: string): void {
  try {
    kubectl(cluster, { method: 'POST', path, body })
  } catch (error) {
    throw error instanceof RefusedError ? new SceneInputError(`${field}: ${error.message}`) : error
  }
}

/** Starts the nodes with their existing pods, and creates the Deployment with zero replicas. */
function startInputCluster({ nodes, pods, pod }: ClusterInput) {
  const cluster = createExampleCluster({
    scheduler: { explain: 'all' },
    drawn: { names: { 'web-': ['rwwm2'], 'web-5cc9cc9585-': WEB_POD_SUFFIXES } },
    nodes: nodes.map(({ metadata, spec, status }) => ({
      node: metadata.name!,
      capacity: status!.allocatable!,
      labels: metadata.labels!,
      taints: spec!.taints!,
    })),
  })
  pods.forEach(body => createObject(cluster, '/api/v1/namespaces/default/pods', body, 'nodes'))

  const [manifest] = readManifests(DEPLOYMENT_MANIFEST) as any[]
  manifest.spec.replicas = 0
  const { tolerations, nodeSelector, affinity } = pod.spec
  Object.assign(manifest.spec.template.spec, { tolerations, nodeSelector, affinity })
  manifest.spec.template.spec.containers[0].resources = pod.spec.containers[0]!.resources
  createObject(cluster, deployments, manifest, 'pod')
  pass(cluster, 60_000)

  const registered = list(cluster, 'nodes').map(({ metadata }) => metadata.name)
  const refused = nodes.findIndex(({ metadata }) => !registered.includes(metadata.name))
  if (refused >= 0)
    throw new SceneInputError(
      `nodes[${refused}]: the API server refuses this node. Use a lowercase name such as node-1, and valid labels and taints`,
    )
  return cluster
}

const toGiB = (bytes = 0) => bytes / 2 ** 30
const toAmounts = ({ cpu = 0, memory }: Record<string, number>) => ({ cpu: cpu / 1000, memory: toGiB(memory) })

const [TAINTS, FIT, SPREAD] = ['TaintToleration', 'NodeResourcesFit', 'PodTopologySpread']
/** From the left of a bar to its right. Any other plugin comes after these. */
const PLUGIN_ORDER = [FIT, 'NodeResourcesBalancedAllocation', TAINTS, SPREAD]

/** `web-1` is followed by `web-2`, and `api` by `api-2`. */
function nameNextReplica(name: string): string {
  if (name === FIRST_POD) return SECOND_POD
  if (!RE_ORDINAL.test(name)) return `${name}-2`
  return name.replace(RE_ORDINAL, (_, ordinal) => `-${String(Number(ordinal) + 1).padStart(ordinal.length, '0')}`)
}

/** Keeps a caption within its two lines. */
function shortenName(name: string): string {
  return name.length > 32 ? `${name.slice(0, 20)}…${name.slice(-10)}` : name
}

/** Adds a replica, and returns the pod as soon as it exists. */
function addReplica(cluster: Simulation, replicas: number): Pod {
  const before = new Set(list(cluster, 'pods').map(({ metadata }) => metadata.name))
  kubectl(cluster, {
    method: 'PATCH',
    path: `${deployments}/web`,
    headers: { 'content-type': 'application/merge-patch+json' },
    body: { spec: { replicas } },
  })
  const findNewPod = () => list<Pod>(cluster, 'pods').find(({ metadata }) => !before.has(metadata.name))
  runUntil(cluster, clusterHandlers, () => findNewPod() !== undefined)
  return findNewPod()!
}

function describeNode(decision: SchedulingDecision, { metadata, spec }: KubeNode): CandidateNode {
  const name = metadata.name!
  const { feasible, firstFailure, weighted = {}, total = 0 } = decision.nodes.find(node => node.name === name)!
  const { allocatable, requested } = decision.amounts[name]!
  // NodeResourcesFit's LeastAllocated formula, for one resource.
  const getFreePercentage = (resource: string) => {
    const capacity = allocatable[resource] ?? 0
    const free = capacity - (requested[resource] ?? 0) - (decision.request[resource] ?? 0)
    return capacity ? Math.max(0, Math.floor((free * 100) / capacity)) : 0
  }
  const [taint] = spec?.taints ?? []
  return {
    name,
    cpu: toAmounts(allocatable).cpu,
    requested: toAmounts(requested).cpu,
    ...(taint && { taint: taint.key }),
    // A node that `matchFields` excludes in PreFilter is rejected without a plugin's name.
    ...(firstFailure && {
      rejection: { plugin: firstFailure.plugin || 'NodeAffinity', reasons: firstFailure.reasons },
    }),
    ...(feasible && {
      score: { plugins: weighted, total, freeCpu: getFreePercentage('cpu'), freeMemory: getFreePercentage('memory') },
    }),
  }
}

/** Runs the cluster until the scheduler has decided on a pod. */
function waitForDecision(cluster: Simulation, pod: Pod, podName: string, inputNodes: readonly KubeNode[]) {
  const key = `default/${pod.metadata.name}`
  const getScheduler = () => getKubeScheduler(cluster).scheduler
  runUntil(cluster, clusterHandlers, () => getScheduler().decisions[key] !== undefined)
  const decision = getScheduler().decisions[key]!
  const chosen = getScheduler().cluster.assumed[key] ?? decision.chosen
  const nodes = inputNodes.map(node => describeNode(decision, node))
  const getRank = (name: string) => (PLUGIN_ORDER.includes(name) ? PLUGIN_ORDER.indexOf(name) : PLUGIN_ORDER.length)
  const { cpu, memory } = pod.spec.containers[0]!.resources!.requests!
  const chart: Omit<SchedulingChart, 'stage'> = {
    type: 'scheduling',
    pod: {
      name: podName,
      phase: pod.status!.phase!,
      cpu: toAmounts(decision.request).cpu,
      requests: `cpu ${cpu}, memory ${memory}`,
    },
    nodes,
    plugins: decision.weights
      .map(({ plugin: name, weight }) => ({ name, weight }))
      .filter(({ name }) => name === FIT || nodes.some(({ score }) => score?.plugins[name]))
      .sort((a, b) => getRank(a.name) - getRank(b.name)),
    ...(chosen && { chosen }),
  }
  return { decision, chart, feasible: nodes.filter(({ score }) => score) }
}

/** The Node objects, which also have the labels that a kubelet adds. */
function getNodeObjects(cluster: Simulation, nodes: readonly CandidateNode[]): KubeNode[] {
  const objects = list<KubeNode>(cluster, 'nodes')
  return nodes.map(({ name }) => objects.find(({ metadata }) => metadata.name === name)!)
}

type Placement = ReturnType<typeof waitForDecision>

const getWinner = ({ chart, feasible }: Placement) => feasible.find(({ name }) => name === chart.chosen)!

/** Whether the first replica's node would have won again, but for its lower spreading score. */
function isDecidedBySpreading(next: Placement, firstNode: string): boolean {
  const [winner, loser] = [getWinner(next).score!, next.feasible.find(({ name }) => name === firstNode)?.score]
  const withoutSpreading = ({ total, plugins }: typeof winner) => total - (plugins[SPREAD] ?? 0)
  return loser !== undefined && withoutSpreading(loser) > withoutSpreading(winner)
}

/** How the scheduler places a pod: filter, score, bind. Every number comes from the simulated scheduler. */
export default defineScene<Input>({
  name: 'scheduler-decision',
  // A mistake in the snippets must not break a slide that has its own input.
  get example() {
    return readInput({})
  },
  read: input => readInput(input ?? {}),
  printedSteps: [
    'pending',
    'required',
    'filter',
    'nothing-fits',
    'free',
    'free-tied',
    'preferred',
    'total',
    'weighted',
    'tied',
    'bound',
    'spread',
    'next',
  ],

  script(input, show) {
    const cluster = startInputCluster(input)
    const { step } = tell(cluster, {
      actors: ['kube-scheduler'],
      cards: ['Pod/*'],
      nodes: [],
      field: object => (object as Pod).spec.nodeName ?? createFieldText('no-node'),
    })
    const pod = addReplica(cluster, 1)
    const card = `Pod/${getShortName(pod)}`
    const notified = step([`${card} notifies kube-scheduler`], { [card]: createFieldText('no-node') })
    const first = waitForDecision(cluster, pod, input.pod.metadata.name!, input.nodes)
    const { decision, feasible } = first
    const { chosen } = first.chart

    const showStep = (caption: string, params: Phrase['params'], snapshot: Snapshot, chart: SchedulingChart) =>
      show(
        caption,
        { pod: shortenName(chart.pod.name), ...params },
        {
          ...snapshot,
          actors: [{ id: 'kube-scheduler', state: 'works' }],
          cards: snapshot.cards.filter(({ id }) => id === card),
          nodes: chart.nodes.map(({ name, cpu }) => ({ id: name, capacity: { cpu } })),
          chart,
        },
      )
    const deciding = { ...notified, messages: [] }
    const showLabels = (stage: 'required' | 'preferred', labels: LabelComparison) => {
      const count = labels.nodes.filter(({ isMatch }) => isMatch).length
      const best = Math.max(0, ...feasible.map(({ score }) => score!.plugins.NodeAffinity ?? 0))
      showStep(stage, { count, best }, deciding, { ...first.chart, stage, labels })
    }
    const required = compareRequiredLabels(pod, getNodeObjects(cluster, first.chart.nodes))
    const preferred = comparePreferredLabels(pod, getNodeObjects(cluster, feasible))

    showStep('pending', { cpu: first.chart.pod.cpu }, notified, { ...first.chart, stage: 'pending' })
    if (required) showLabels('required', required)
    showStep('filter', { count: input.nodes.length - feasible.length }, deciding, { ...first.chart, stage: 'filter' })
    if (!chosen) {
      const chart = { ...first.chart, stage: 'unschedulable', failure: decision.message! } as const
      return showStep('nothing-fits', {}, step([`kube-scheduler writes ${card}`]), chart)
    }

    // The scheduler skips scoring when only one node is feasible.
    const isScored = feasible.length > 1
    const getFitScore = ({ score }: CandidateNode) => score!.plugins[FIT] ?? 0
    const [freest, tied] = feasible.filter(node => feasible.every(other => getFitScore(other) <= getFitScore(node)))
    const showsTotals =
      isScored && (input.points || preferred !== undefined || tied !== undefined || freest!.name !== chosen)
    const fitOnly = isScored ? first.chart.plugins.filter(({ name }) => name === FIT) : []
    if (isScored)
      showStep(tied ? 'free-tied' : 'free', { node: freest!.name }, deciding, {
        ...first.chart,
        stage: 'score',
        plugins: fitOnly,
      })
    if (showsTotals) {
      if (preferred) showLabels('preferred', preferred)
      const params = { node: chosen, total: getWinner(first).score!.total }
      // The usual caption explains Balance, which would mislead where an affinity decides.
      const winning = preferred ? 'weighted' : 'total'
      showStep(decision.best.length > 1 ? 'tied' : winning, params, deciding, { ...first.chart, stage: 'total' })
    }
    const bound = step([`kube-scheduler writes ${card}`])
    showStep('bound', { node: chosen }, bound, {
      ...first.chart,
      stage: 'bind',
      ...(!showsTotals && { plugins: fitOnly }),
    })
    if (!showsTotals) return

    const next = waitForDecision(cluster, addReplica(cluster, 2), nameNextReplica(first.chart.pod.name), input.nodes)
    if (next.feasible.length < 2) return
    showStep(
      isDecidedBySpreading(next, chosen) ? 'spread' : 'next',
      { node: next.chart.chosen!, other: chosen, total: getWinner(next).score!.total },
      { ...bound, time: Math.round(cluster.now), messages: [], cards: bound.cards.map(({ by: _, ...rest }) => rest) },
      {
        ...next.chart,
        stage: 'next',
        nodes: next.chart.nodes.map(node => (node.name === chosen ? { ...node, replica: first.chart.pod.name } : node)),
      },
    )
  },
})
