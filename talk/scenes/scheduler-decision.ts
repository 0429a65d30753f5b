import type { Node as KubeNode, Pod } from '#cluster/objects'
import type { SchedulingDecision } from '#cluster/scheduler'
import type { Simulation } from '#cluster/simulation'
import type { CandidateNode, LabelComparison, SchedulingChart } from '../../src/kubernetes/scenes/chart-types.ts'
import type { Show } from '../../src/kubernetes/scenes/scene.ts'
import type { Snapshot, StoryView } from '../../src/kubernetes/scenes/story.ts'
import type { Phrase } from '../../src/kubernetes/scenes/text-types.ts'
import type { ClusterInput } from './cluster-input.ts'
import type { DecisionChart } from './describe-decision.ts'
import { defineScene, getShortName, observeCluster } from '#scene'
import { readDefaultNodes, readDefaultPod } from '#snippets'
import { readBoolean, readFields } from '../../src/kubernetes/scenes/input.ts'
import { createFieldText } from '../../src/kubernetes/scenes/object-cards.ts'
import {
  getMaxPoints,
  getPoints,
  listFeasibleNodes,
  NODE_AFFINITY,
  RESOURCES_FIT,
  TOPOLOGY_SPREAD,
} from '../../src/kubernetes/scenes/scheduler-plugins.ts'
import { readNodes, readPod } from './cluster-input.ts'
import { comparePreferredLabels, compareRequiredLabels } from './compare-labels.ts'
import { describeDecision } from './describe-decision.ts'
import { DEFAULT_POD_NAME, getNextReplicaName, truncateName } from './replica-names.ts'
import { findNode, scaleUpTo, startCluster, waitForDecision } from './scheduling-cluster.ts'

export type { NodeInput, PodInput } from './cluster-input.ts'

interface SchedulerInput extends ClusterInput {
  /** If false, and free resources alone explain the choice, the other scores are left out. */
  points: boolean
}

/** The scheduler's decision on one pod, with the data that explains it. */
interface Placement {
  decision: SchedulingDecision
  chart: DecisionChart
  feasibleNodes: CandidateNode[]
  requiredLabels?: LabelComparison
  preferredLabels?: LabelComparison
}

/** What one click shows. */
interface Step {
  /** A key below `scenes.scheduler-decision.captions` in the talk's locale files. */
  caption: string
  params?: Phrase['params']
  chart: SchedulingChart
}

const MAX_NODES = 5
const NO_NODE = createFieldText('no-node')

const VIEW: StoryView = {
  actors: ['kube-scheduler'],
  cards: ['Pod/*'],
  nodes: [],
  field: pod => (pod as Pod).spec.nodeName ?? NO_NODE,
}

/** How the scheduler places a pod: filter, score, bind. Every number comes from the simulated scheduler. */
export default defineScene<SchedulerInput>({
  name: 'scheduler-decision',
  // A getter, so that an error in the snippets doesn't break a slide that has its own input.
  get example() {
    return readInput({})
  },
  read: readInput,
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
    const cluster = startCluster(input)
    const observer = observeCluster(cluster, VIEW)
    const pod = scaleUpTo(cluster, 1)
    const podName = input.pod.metadata.name!
    const podId = `Pod/${getShortName(pod)}`
    const showSteps = createStepWriter(show, podId)

    // The scheduler's watch delivers the pod.
    const notified = observer.step([`${podId} notifies kube-scheduler`], { [podId]: NO_NODE })
    const placement = waitForPlacement(cluster, pod, podName, input.nodes)
    showSteps(notified, explainPending(placement))

    // It filters and scores in memory, so no message is sent.
    const deciding = { ...notified, messages: [] }
    const showsTotals = isScored(placement) && (input.points || !isDecidedByFreeResources(placement))
    showSteps(deciding, explainFilters(placement))
    if (isScored(placement)) showSteps(deciding, explainFreeResources(placement))
    if (showsTotals) showSteps(deciding, explainTotals(placement))

    // It binds the pod, or reports why no node fits.
    const written = observer.step([`kube-scheduler writes ${podId}`])
    showSteps(written, placement.chart.chosen ? explainBinding(placement, showsTotals) : explainFailure(placement))
    if (!showsTotals) return

    // A second replica shows how the first one changed the scores.
    const nextPod = scaleUpTo(cluster, 2)
    const next = waitForPlacement(cluster, nextPod, getNextReplicaName(podName), input.nodes)
    if (isScored(next)) showSteps(toIdleSnapshot(written, cluster.now), explainNextReplica(placement, next))
  },
})

/** The defaults are in snippets/. */
function readInput(input: unknown): SchedulerInput {
  const { pod, nodes, points } = readFields({ value: input ?? {}, path: '' }, ['pod', 'nodes', 'points'])

  return {
    points: readBoolean(points, true),
    pod: readPod({ ...pod, value: pod.value ?? readDefaultPod() }, DEFAULT_POD_NAME),
    ...readNodes({ ...nodes, value: nodes.value ?? readDefaultNodes() }, MAX_NODES),
  }
}

function waitForPlacement(cluster: Simulation, pod: Pod, displayName: string, nodes: readonly KubeNode[]): Placement {
  const decision = waitForDecision(cluster, pod)
  const chart = describeDecision(decision, pod, displayName, nodes)
  const feasibleNodes = listFeasibleNodes(chart.nodes)
  const getNodeObject = ({ name }: CandidateNode) => findNode(cluster, name)!

  return {
    decision,
    chart,
    feasibleNodes,
    requiredLabels: compareRequiredLabels(pod, chart.nodes.map(getNodeObject)),
    preferredLabels: comparePreferredLabels(pod, feasibleNodes.map(getNodeObject)),
  }
}

function explainPending({ chart }: Placement): Step[] {
  return [{ caption: 'pending', params: { cpu: chart.pod.cpu }, chart: { ...chart, stage: 'pending' } }]
}

function explainFilters({ chart, feasibleNodes, requiredLabels }: Placement): Step[] {
  const rejectedCount = chart.nodes.length - feasibleNodes.length

  return [
    ...explainLabels(chart, 'required', requiredLabels),
    { caption: 'filter', params: { count: rejectedCount }, chart: { ...chart, stage: 'filter' } },
  ]
}

function explainLabels(chart: DecisionChart, stage: 'required' | 'preferred', labels?: LabelComparison): Step[] {
  if (!labels) return []

  const count = labels.nodes.filter(node => node.isMatch).length
  const best = getMaxPoints(chart.nodes, NODE_AFFINITY)
  return [{ caption: stage, params: { count, best }, chart: { ...chart, stage, labels } }]
}

function explainFreeResources(placement: Placement): Step[] {
  const leaders = listLeastAllocatedNodes(placement)

  return [
    {
      caption: leaders.length > 1 ? 'free-tied' : 'free',
      params: { node: leaders[0]!.name },
      chart: { ...placement.chart, stage: 'score', plugins: pickResourcesFit(placement) },
    },
  ]
}

function explainTotals(placement: Placement): Step[] {
  const { chart, preferredLabels } = placement
  const winner = getChosenNode(placement)

  return [
    ...explainLabels(chart, 'preferred', preferredLabels),
    {
      caption: getTotalsCaption(placement),
      params: { node: winner.name, total: winner.score!.total },
      chart: { ...chart, stage: 'total' },
    },
  ]
}

function getTotalsCaption({ decision, preferredLabels }: Placement): string {
  if (decision.best.length > 1) return 'tied'
  // `total` explains Balance, which would mislead where an affinity decides.
  return preferredLabels ? 'weighted' : 'total'
}

function explainBinding(placement: Placement, showsTotals: boolean): Step[] {
  const { chart } = placement
  const plugins = showsTotals ? chart.plugins : pickResourcesFit(placement)

  return [{ caption: 'bound', params: { node: chart.chosen! }, chart: { ...chart, stage: 'bind', plugins } }]
}

function explainFailure({ chart, decision }: Placement): Step[] {
  return [{ caption: 'nothing-fits', chart: { ...chart, stage: 'unschedulable', failure: decision.message! } }]
}

function explainNextReplica(first: Placement, next: Placement): Step[] {
  const firstNodeName = getChosenNode(first).name
  const winner = getChosenNode(next)
  const replica = first.chart.pod.name
  const nodes = next.chart.nodes.map(node => (node.name === firstNodeName ? { ...node, replica } : node))

  return [
    {
      caption: isDecidedBySpreading(next, firstNodeName) ? 'spread' : 'next',
      params: { node: winner.name, other: firstNodeName, total: winner.score!.total },
      chart: { ...next.chart, stage: 'next', nodes },
    },
  ]
}

/** The scheduler skips scoring unless it has a choice. */
function isScored({ feasibleNodes }: Placement): boolean {
  return feasibleNodes.length > 1
}

function getChosenNode({ chart }: Placement): CandidateNode {
  return chart.nodes.find(node => node.name === chart.chosen)!
}

/** The plugins of a chart that shows free resources only. */
function pickResourcesFit(placement: Placement): SchedulingChart['plugins'] {
  return isScored(placement) ? placement.chart.plugins.filter(plugin => plugin.name === RESOURCES_FIT) : []
}

function listLeastAllocatedNodes({ feasibleNodes }: Placement): CandidateNode[] {
  const maxPoints = getMaxPoints(feasibleNodes, RESOURCES_FIT)
  return feasibleNodes.filter(node => getPoints(node, RESOURCES_FIT) === maxPoints)
}

function isDecidedByFreeResources(placement: Placement): boolean {
  const leaders = listLeastAllocatedNodes(placement)
  return !placement.preferredLabels && leaders.length === 1 && leaders[0] === getChosenNode(placement)
}

/** Whether the first replica's node would have won again, but for its lower spreading score. */
function isDecidedBySpreading(next: Placement, firstNodeName: string): boolean {
  const firstNode = next.feasibleNodes.find(node => node.name === firstNodeName)
  if (!firstNode) return false

  const sumOtherPoints = (node: CandidateNode) => node.score!.total - getPoints(node, TOPOLOGY_SPREAD)
  return sumOtherPoints(firstNode) > sumOtherPoints(getChosenNode(next))
}

/** The same view at a later time, without its messages and highlighted writes. */
function toIdleSnapshot(snapshot: Snapshot, time: number): Snapshot {
  const cards = snapshot.cards.map(card => ({ ...card, by: undefined }))
  return { ...snapshot, time: Math.round(time), messages: [], cards }
}

/** Wraps `show` to add what all steps share: the active scheduler, the pod and the nodes. */
function createStepWriter(show: Show, podId: string): (snapshot: Snapshot, steps: readonly Step[]) => void {
  return (snapshot, steps) => {
    for (const { caption, params, chart } of steps) {
      const content: Snapshot = {
        ...snapshot,
        actors: [{ id: 'kube-scheduler', state: 'works' }],
        cards: snapshot.cards.filter(card => card.id === podId),
        nodes: chart.nodes.map(({ name, cpu }) => ({ id: name, capacity: { cpu } })),
        chart,
      }
      show(caption, { pod: truncateName(chart.pod.name), ...params }, content)
    }
  }
}
