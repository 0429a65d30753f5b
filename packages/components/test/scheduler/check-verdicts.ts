/** Reads each claim out of the words above a jar, and checks it against the simulated scheduler's decision. */
import type { NodeVerdict } from '#cluster/scheduler'
import type { StepDrawing } from '#scenes/shapes'
import type { DrawnStep } from './check-scheduling-chart.ts'
import { expect } from 'vitest'
import { listDrawnNodes, readPart } from './check-scheduling-chart.ts'

type Check = (step: DrawnStep, node: NodeVerdict, ...words: string[]) => void

const WORDS_BY_FILTER: Record<string, RegExp> = {
  NodeUnschedulable: /cordoned/,
  TaintToleration: /taint/,
  NodeAffinity: /label|=|no match/,
  NodePorts: /port|used by/,
  NodeResourcesFit: /free|full|room|no GPU/,
  PodTopologySpread: /skew|label/,
  // A line can break at the hyphen.
  InterPodAffinity: /pod|anti- ?affinity|refused|label| (?:is|are) /,
}

/** The words with which a node lost, by the plugin that must have given it fewer points than the winner. */
const LOSSES: Record<string, RegExp> = {
  NodeResourcesFit: /fuller|less (?:CPU|memory) free/,
  NodeResourcesBalancedAllocation: /less balanced/,
  PodTopologySpread: /spreads worse/,
  TaintToleration: /has a taint to avoid/,
  NodeAffinity: /less preferred/,
  InterPodAffinity: /worse neighbours/,
}

export function readVerdict(drawing: StepDrawing, node: string): string {
  return readPart(drawing, `${node}/verdict`)?.replaceAll(/\s/g, ' ') ?? ''
}

function getPoints({ weighted = {} }: NodeVerdict, plugin: string): number {
  return weighted[plugin] ?? 0
}

function getWinner({ record }: DrawnStep): NodeVerdict {
  return record.decision.nodes.find(({ name }) => name === record.nodeName)!
}

function getFree({ record }: DrawnStep, { name }: NodeVerdict, resource: string): number {
  const { allocatable, requested } = record.decision.amounts[name]!
  return (allocatable[resource] ?? 0) - (requested[resource] ?? 0)
}

function listPods({ record }: DrawnStep, { name }: NodeVerdict): DrawnStep['record']['runningPods'] {
  return record.runningPods.filter(({ nodeName }) => nodeName === name)
}

const CLAIMS: [RegExp, Check][] = [
  [/^fits|tolerated$(?<!not tolerated)/, (_, node) => expect(node.feasible).toBe(true)],
  [/^only (\d+) CPUs? free/, (step, node, count) => expect(getFree(step, node, 'cpu')).toBe(Number(count) * 1000)],
  [/^only (\d+)m/, (step, node, count) => expect(getFree(step, node, 'cpu')).toBe(Number(count))],
  [
    /^full\b/,
    (step, node) =>
      expect(Math.min(...['cpu', 'memory', 'pods', 'nvidia.com/gpu'].map(name => getFree(step, node, name)))).toBe(0),
  ],
  [
    /^(\d+)% (CPU|memory)?/,
    ({ chart }, { name }, share, resource) => {
      const { freeCpu, freeMemory } = chart.nodes.find(node => node.name === name)!.score!
      expect({ CPU: [freeCpu], memory: [freeMemory] }[resource] ?? [freeCpu, freeMemory]).toContain(Number(share))
    },
  ],
  [
    /^emptie(?:r|st), but/,
    (step, node) =>
      expect(getPoints(node, 'NodeResourcesFit')).toBeGreaterThan(getPoints(getWinner(step), 'NodeResourcesFit')),
  ],
  [
    /random pick|just as good/,
    ({ record }, { name }) =>
      expect([record.decision.best.includes(name), record.decision.best.length > 1]).toEqual([true, true]),
  ],
  [
    /^would preempt/,
    ({ record }, { name }) => expect(record.decision.preemption!.candidates.map(({ node }) => node)).toContain(name),
  ],
  [
    /^emptiest$|just as empty/,
    ({ record }, node) =>
      expect(getPoints(node, 'NodeResourcesFit')).toBe(
        Math.max(...record.decision.nodes.map(other => getPoints(other, 'NodeResourcesFit'))),
      ),
  ],
  [
    /^alone|no other replica/,
    (step, node) => expect(listPods(step, node).filter(({ isReplica }) => isReplica)).toEqual([]),
  ],
  [/^([\w-]+) is here/, (step, node, pod) => expect(listPods(step, node).map(({ name }) => name)).toContain(pod)],
  [
    /^has zone=(\S+)$/,
    ({ record }, { name }, zone) =>
      expect(Object.values(record.nodes.find(({ metadata }) => metadata.name === name)!.metadata.labels!)).toContain(
        zone,
      ),
  ],
  ...Object.entries(LOSSES).map(([plugin, words]): [RegExp, Check] => [
    words,
    (step, node) => expect(getPoints(node, plugin)).toBeLessThan(getPoints(getWinner(step), plugin)),
  ]),
]

/** From the filters on, every jar has a verdict, unless a table leaves no room for them. */
export function checkVerdicts(step: DrawnStep): void {
  const { chart, drawing, record } = step
  const nodes = record.decision.nodes.filter(({ name }) => listDrawnNodes(drawing).includes(name))
  const hasVerdicts = chart.decidingPlugins ?? nodes.some(({ name }) => readVerdict(drawing, name))
  if (chart.stage === 'pending' || chart.stage === 'required' || !hasVerdicts) return

  for (const node of nodes) {
    const text = readVerdict(drawing, node.name)
    const isFailed = drawing.parts.find(({ id }) => id === `${node.name}/verdict`)!.marks.includes('var(--failure)')
    const preempts = node.name === record.preemption?.nominatedNode && chart.stage !== 'filter'

    if (chart.stage === 'filter' || isFailed) expect(isFailed, text).toBe(!node.feasible)
    if (!node.feasible && !text.startsWith('would preempt'))
      expect(text).toMatch(preempts ? /^preempts/ : WORDS_BY_FILTER[node.firstFailure!.plugin]!)

    for (const [pattern, check] of CLAIMS) {
      const match = pattern.exec(text)
      if (match) check(step, node, ...match.slice(1))
    }
  }

  const isDecided = record.nodeName !== undefined && ['total', 'preempt', 'bind', 'next'].includes(chart.stage)
  const tinted = drawing.parts.map(({ id }) => id).filter(id => id.endsWith('/chosen'))
  expect(tinted).toEqual(isDecided ? [`${record.nodeName}/chosen`] : [])
}
