/** Compares what a step of `scheduler-decision` draws with the simulated scheduler's decision. */
import type { NodeVerdict } from '#cluster/scheduler'
import type { SceneFrame, SchedulingChart } from '#scenes/frames'
import type { StepDrawing } from '#scenes/shapes'
import type { RecordedPod } from '../../src/scheduler/script/record-scheduling.ts'
import { expect } from 'vitest'
import { listTextBounds } from '../../../scenes/test/measure-marks.ts'

export interface DrawnStep {
  frame: SceneFrame
  chart: SchedulingChart
  drawing: StepDrawing
  record: RecordedPod
}

interface DrawnCell {
  row: string
  text: string
  verdict?: 'passed' | 'failed'
}

const REASON_BY_RULE = {
  hostPort: 'free ports',
  spread: 'topology spread',
  podAffinity: 'pod affinity rules',
  podAntiAffinity: 'match pod anti-affinity',
  refusal: 'existing pods anti-affinity',
}

export function readPart({ parts }: StepDrawing, id: string): string | undefined {
  const part = parts.find(candidate => candidate.id === id)
  return (
    part &&
    listTextBounds(part.marks)
      .map(({ text }) => text)
      .join(' ')
  )
}

export function listDrawnNodes({ parts }: StepDrawing): string[] {
  return parts.filter(({ id }) => id.endsWith('/name')).map(({ id }) => id.slice(0, -'/name'.length))
}

export function listCells(drawing: StepDrawing, node: string): DrawnCell[] {
  return drawing.parts
    .filter(({ id }) => id.startsWith(`${node}/row/`))
    .map(({ id, marks }) => {
      const passed = marks.includes('<path') ? 'passed' : undefined
      const verdict = marks.includes('var(--failure)') ? 'failed' : passed
      return { row: id.slice(`${node}/row/`.length), text: readPart(drawing, id)!, verdict }
    })
}

/** The words with which the scheduler rejects a node for a row's filter. */
function getReason({ podRules }: SchedulingChart, row: string): string {
  if (row.startsWith('rule-')) return REASON_BY_RULE[podRules![Number.parseInt(row.slice('rule-'.length))]!.kind]
  const reasons = {
    taints: 'taint',
    labels: 'node affinity',
    NodeUnschedulable: 'unschedulable',
    pods: 'Too many pods',
  }
  return reasons[row as keyof typeof reasons] ?? `Insufficient ${row}`
}

function checkFilterCell({ chart, record }: DrawnStep, node: NodeVerdict, { row, text, verdict }: DrawnCell): void {
  const failures = (node.allFailures ?? []).flatMap(({ reasons }) => reasons).join()
  const message = `${chart.stage}: ${node.name}/${row}`
  if (text === 'skipped') return expect(node.feasible, message).toBe(false)
  if (row === 'filters') return expect(verdict === 'failed' && node.feasible, message).toBe(false)

  // InterPodAffinity reports only the first of its rules that fails.
  const isHidden = verdict === 'failed' && /affinity/.test(getReason(chart, row)) && /affinity rules/.test(failures)
  if (verdict && !isHidden) expect(verdict === 'failed', message).toBe(failures.includes(getReason(chart, row)))

  const { allocatable, requested } = record.decision.amounts[node.name]!
  const size = { 'cpu': 1000, 'pods': 1, 'nvidia.com/gpu': 1 }[row]
  const free = size && Math.max(0, (allocatable[row] ?? 0) - (requested[row] ?? 0)) / size
  if (size) expect(Number.parseFloat(text), message).toBeCloseTo(free!)

  const skew = /^(\d+) − (\d+) = (-?\d+)$/.exec(text)?.slice(1).map(Number)
  if (skew) expect([skew[0]! - skew[1]!, skew[2]! > 1], message).toEqual([skew[2], verdict === 'failed'])
}

function checkScoreCells(
  { record }: DrawnStep,
  { weighted = {}, raw = {}, total }: NodeVerdict,
  cells: DrawnCell[],
): void {
  const values = Object.fromEntries(cells.map(({ row, text }) => [row, Number.parseInt(text)]))

  if ('mean' in values) {
    expect(values.mean).toBe(weighted.NodeResourcesFit)
    expect(Math.floor((values['free-cpu']! + values['free-memory']!) / 2)).toBe(values.mean)
  } else if ('affinity' in values) {
    expect([values.weights, values.affinity]).toEqual([raw.NodeAffinity, weighted.NodeAffinity])
    expect(cells[0]!.verdict === 'passed').toBe(raw.NodeAffinity! > 0)
  } else {
    const { total: drawnTotal, scores: merged = 0, ...plugins } = values
    expect(weighted).toMatchObject(plugins)
    expect([drawnTotal, Object.values(plugins).reduce((sum, points) => sum + points, merged)]).toEqual([total, total])
    expect(total).toBeLessThanOrEqual(record.decision.bestScore!)
  }
}

function checkPreemptionCells({ record }: DrawnStep, { name }: NodeVerdict, cells: DrawnCell[]): void {
  const keys = record.decision.preemption!.candidates.find(({ node }) => node === name)?.victims ?? []
  const victims = record.runningPods.filter(({ pod }) => keys.includes(`default/${pod.metadata.name}`))
  const read = (row: string) => cells.find(cell => cell.row === row)?.text

  expect(read('victims')).toMatch(victims.length > 0 ? victims[0]!.name.slice(0, 3) : /^no/)
  expect(Number.parseInt(read('priority') ?? '-1')).toBe(
    Math.max(-1, ...victims.map(({ pod }) => pod.spec.priority ?? 0)),
  )
}

/** Every row and cell. A brief chart has none. */
export function checkTable(step: DrawnStep): void {
  if (step.chart.decidingPlugins)
    return expect(step.drawing.parts.filter(({ id }) => /(?:^|\/)row\//.test(id))).toEqual([])

  checkFullTable(step)
  checkFailure(step)
}

function checkFullTable(step: DrawnStep): void {
  const { chart, drawing, record } = step
  const rows = drawing.parts.filter(({ id }) => id.startsWith('row/')).map(({ id }) => id.slice('row/'.length))
  const isScored = ['mean', 'affinity', 'total'].includes(rows.at(-1)!)
  const hasVerdicts = chart.stage !== 'pending' && chart.stage !== 'required'
  expect(rows.length).toBeLessThanOrEqual(4)

  for (const node of record.decision.nodes.filter(({ name }) => listDrawnNodes(drawing).includes(name))) {
    const cells = listCells(drawing, node.name)
    if (isScored) {
      expect(cells.map(({ row }) => row)).toEqual(node.feasible ? rows : [])
      expect(Boolean(readPart(drawing, `${node.name}/rejection`))).toBe(!node.feasible)
      if (node.feasible) checkScoreCells(step, node, cells)
      continue
    }

    const filterCells = cells.filter(({ row }) => row !== 'victims' && row !== 'priority')
    const isRetried =
      chart.stage !== 'filter' &&
      hasVerdicts &&
      chart.stage !== 'preempt' &&
      node.name === record.preemption?.nominatedNode
    if (isRetried) {
      expect(record.preemption!.retry.decision.chosen).toBe(node.name)
      expect(filterCells.filter(({ verdict, text }) => verdict !== 'passed' || text !== '')).toEqual([])
      checkPreemptionCells(step, node, cells)
      continue
    }

    for (const cell of filterCells) checkFilterCell(step, node, cell)
    if (hasVerdicts)
      expect(
        cells.some(({ verdict }) => verdict === 'failed'),
        node.name,
      ).toBe(!node.feasible)
    if (rows.includes('victims')) checkPreemptionCells(step, node, cells)
  }
}

function checkFailure({ chart, drawing, record }: DrawnStep): void {
  // Lines break anywhere, and only the end of a long message is cut.
  const failure = readPart(drawing, 'failure')?.replaceAll(/\s|…$/g, '') ?? ''
  const isPending = !record.nodeName && (chart.stage === 'unschedulable' || chart.stage === 'next')
  expect(failure !== '').toBe(isPending)
  expect(`FailedScheduling${record.decision.message?.replaceAll(' ', '')}`).toContain(failure)
}

/** The pod is in the node that it was bound to, and its victims have left. */
export function checkJars({ chart, drawing, record }: DrawnStep): void {
  const isBound = record.nodeName !== undefined && (chart.stage === 'bind' || chart.stage === 'next')
  const listNodesWith = (isMatch: (part: StepDrawing['parts'][number]) => boolean) => [
    ...new Set(drawing.parts.filter(isMatch).map(({ id }) => id.split('/')[0])),
  ]
  // Its outline is the part's first element. In a crowded jar, it shares a block with the replica below it.
  const isSolid = (marks: string) => !/^<[^>]*stroke-dasharray/.test(marks)
  const holders = listNodesWith(({ id, marks }) => id.endsWith(`/pod/${chart.pod.name}`) && isSolid(marks))
  const listsPod = (marks: string) => /\+\d/.test(marks) || marks.includes(`, ${chart.pod.name}`)
  const isShared =
    isBound && listNodesWith(({ id, marks }) => id.includes('/pod/') && listsPod(marks)).includes(record.nodeName)
  const hasLeft = ({ id, marks }: StepDrawing['parts'][number]) =>
    id.includes('/pod/') && marks.includes('stroke-dasharray="3 5"')

  if (holders.length > 0 || !isShared) expect(holders).toEqual(isBound ? [record.nodeName] : [])
  expect(listNodesWith(hasLeft)).toEqual(isBound && record.preemption ? [record.nodeName] : [])
}

/** Also on the nodes that aren't drawn, a rule about other pods fails if and only if its plugin rejects the node. */
export function checkPodRules({ chart, record }: DrawnStep): void {
  for (const [index, { allFailures = [] }] of record.decision.nodes.entries()) {
    const reasons = allFailures.flatMap(failure => failure.reasons).join()
    const unmet = chart
      .podRules!.filter((_, at) => !chart.nodes[index]!.ruleResults![at]!.isMet)
      .map(({ kind }) => kind)

    expect(unmet.includes('hostPort')).toBe(reasons.includes('free ports'))
    expect(unmet.includes('spread')).toBe(reasons.includes('topology spread'))
    expect(unmet.some(kind => kind !== 'hostPort' && kind !== 'spread')).toBe(reasons.includes('affinity rules'))
  }
}
