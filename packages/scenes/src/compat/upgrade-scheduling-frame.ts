/** Until 0.8.0, the scheduling chart drew only CPU, and its captions had fewer parameters. */
import type { CandidateNode, NodeTaint, SchedulingChart } from '../frames/chart-types.ts'
import type { SceneFrame } from '../frames/frame.ts'

interface ReleasedNode extends Omit<CandidateNode, 'taint'> {
  /** In cores. */
  requested: number
  replica?: string
  /** The key of its first taint. */
  taint?: string
}

export function upgradeSchedulingFrame(frame: SceneFrame, _: number, frames: readonly SceneFrame[]): SceneFrame {
  const { caption, chart } = frame
  if (!caption.key.startsWith('scenes.scheduler-decision.') && chart?.type !== 'scheduling') return frame

  const upgraded = {
    ...frame,
    caption: { ...caption, params: { resource: 'cpu', outcome: '', detail: 'points', story: '', ...caption.params } },
  }
  if (chart?.type !== 'scheduling') return upgraded

  const nodes = chart.nodes.map(node => upgradeNode(node, chart))
  return { ...upgraded, chart: addLabels({ ...chart, nodes }, frames) }
}

/** Until 0.13.0, only the steps that compare labels had them. */
function addLabels(chart: SchedulingChart, frames: readonly SceneFrame[]): SchedulingChart {
  const charts = frames.flatMap(frame => (frame.chart?.type === 'scheduling' ? [frame.chart] : []))
  const required = chart.target ? chart.labels : charts.find(({ stage }) => stage === 'required')?.labels
  const preferred = charts.find(({ stage }) => stage === 'preferred')?.labels
  if (chart.nodes.some(node => node.requiredLabels ?? node.preferredLabels) || !(required ?? preferred)) return chart

  const labelRules = chart.pod.labelRules ?? [...(required?.rules ?? []), ...(preferred?.rules ?? [])]
  const nodes = chart.nodes.map(node => ({
    ...node,
    requiredLabels: required?.nodes.find(({ name }) => name === node.name),
    preferredLabels: preferred?.nodes.find(({ name }) => name === node.name),
  }))

  return { ...chart, pod: { ...chart.pod, labelRules }, nodes }
}

function upgradeNode(node: CandidateNode, { pod }: SchedulingChart): CandidateNode {
  const { requested, replica, taint } = node as ReleasedNode
  const withReplicas = replica ? { ...node, replicas: [replica] } : node
  if (node.resource) return withReplicas

  // The frame doesn't say what else a taint does to the pod.
  const outcome: NodeTaint['outcome'] = node.rejection?.plugin === 'TaintToleration' ? 'blocks' : 'tolerated'
  return {
    ...withReplicas,
    label: node.name,
    resource: { name: 'cpu', unit: 'cpu', allocatable: node.cpu, requested, request: pod.cpu },
    taint: taint ? { name: taint, outcome } : undefined,
  }
}
