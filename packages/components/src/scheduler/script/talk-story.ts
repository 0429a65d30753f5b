/** The talk's own example has plainer captions, and its last step places both other replicas. */
import type { SchedulingInput } from '../input/scheduling-input.ts'
import type { Step } from './explain-decision.ts'
import type { RecordedPod } from './record-scheduling.ts'
import { DEFAULT_POD_NAME, listReplicaNames } from '../input/replica-names.ts'
import { listFeasibleNodes, listTellingResources, showsOnlyFreeShare } from './scheduler-plugins.ts'

const CAPTIONS = ['pending', 'filter', 'free', 'total', 'bound', 'spread']

export function isTalkInput({ isExample, kind, replicaNames }: SchedulingInput): boolean {
  return isExample && kind === 'short' && replicaNames[0] === DEFAULT_POD_NAME
}

export function addThirdReplica(input: SchedulingInput): SchedulingInput {
  return { ...input, replicaNames: listReplicaNames(DEFAULT_POD_NAME, 3, [], false) }
}

/** The snippets can be edited, so the simulator's result may not be the one that these captions tell. */
function fitsStory(steps: readonly Step[], third: RecordedPod): boolean {
  if (steps.map(({ caption }) => caption).join() !== CAPTIONS.join()) return false

  const first = steps[CAPTIONS.indexOf('total')]!.chart
  const nodeNames = [first.chosen, steps.at(-1)!.chart.chosen, third.nodeName]
  const drawsCpu = first.nodes.every(({ resource }) => resource.name === 'cpu')

  return (
    showsOnlyFreeShare(first) &&
    drawsCpu &&
    listTellingResources(first).includes('cpu') &&
    new Set(nodeNames.filter(Boolean)).size === nodeNames.length
  )
}

export function tellTalkStory(steps: Step[], third: RecordedPod | undefined): Step[] {
  if (!third || !fitsStory(steps, third)) return steps

  const { nodes } = steps[0]!.chart
  const story = { story: 'talk', feasible: listFeasibleNodes(nodes).length, nodes: nodes.length, third: third.name }
  const talkSteps = steps.map(step => ({ ...step, params: { ...step.params, ...story } }))

  const last = talkSteps.at(-1)!
  const chart = { ...last.chart, laterPods: [{ name: third.name, node: third.nodeName! }] }
  return [...talkSteps.slice(0, -1), { ...last, chart, snapshot: third.written }]
}
