import type { SceneFrame, SchedulingChart } from '#scenes/frames'
import type { Scene } from '#scenes/input'
import { describe, expect, it } from 'vitest'
import { playChapter } from '#scenes/chapter'
import { playScene } from '#scenes/play'
import { getTagInput } from '../../src/scene-tags.ts'
import scene from '../../src/scheduler/scheduler-decision.ts'
import { drawInEnglish, getArrivalTime, getStartTime } from '../chart-timing.ts'

const getCaptions = (frames: readonly SceneFrame[]) => drawInEnglish(frames).map(({ caption }) => caption)
const getCharts = (frames: readonly SceneFrame[]) => frames.map(({ chart }) => chart as SchedulingChart)
const getStages = (frames: readonly SceneFrame[]) => getCharts(frames).map(({ stage }) => stage)

function getTotals(frames: readonly SceneFrame[], stage = 'total'): Record<string, number> {
  const { nodes } = getCharts(frames).find(chart => chart.stage === stage)!
  return Object.fromEntries(nodes.flatMap(({ name, score }) => (score ? [[name, score.total]] : [])))
}

/** Returns the pod's node as the API server has it, and checks that the drawing agrees. */
function getBoundNode(frames: readonly SceneFrame[]): string {
  const step = getStages(frames).indexOf('bind')
  const node = frames[step]!.cards![0]!.field as string
  const { parts } = drawInEnglish(frames)[step]!
  expect(parts.find(({ id }) => id === 'pod/node')!.marks).toContain(`nodeName: ${node}`)
  return node
}

describe("the scheduler's decision", () => {
  /**
   * With the rules of Kubernetes 1.36, after the pod (2 CPU, 1 GiB) is there:
   * node-1 (4 CPU, 8 GiB, 2 and 1 requested):
   * free 0/4 = 0 % and 6/8 = 75 %, mean 37. Fractions used 1 and 0.25: balance 62 with, 81 without (0.5 and 0.125): 50
   * + (50 + 62 − 81) / 2 = 65. No PreferNoSchedule taint: 100 × 3; each has one other pod of the Service: 100 × 2.
   * node-2 (8, 16, 2 and 1 requested):
   * free 4/8 = 50 % and 14/16 = 87 %, mean 68. Fractions 0.5 and 0.125: 81 with; 0.25 and 0.0625:
   * 90 without: 50 + (50 + 81 − 90) / 2 = 70.
   * node-4 (4, 16): free 0 % and 87 %, mean 43. Balance 56 with, 78 without: 50 + (50 + 56 − 78) / 2 = 64.
   */
  it('matches the manually computed totals and picks the best node', () => {
    expect(getTotals(playScene(scene))).toEqual({
      'node-1': 500 + 37 + 65,
      'node-2': 500 + 68 + 70,
      'node-4': 500 + 43 + 64,
    })
    expect(getBoundNode(playScene(scene))).toBe('node-2')
  })

  it('shows percentages whose mean is the NodeResourcesFit score, and points that add up to the total', () => {
    const { nodes, plugins } = getCharts(playScene(scene)).find(({ stage }) => stage === 'total')!
    const scores = nodes.flatMap(({ score }) => score ?? [])
    expect(scores.map(({ freeCpu, freeMemory }) => Math.floor((freeCpu + freeMemory) / 2))).toEqual([37, 68, 43])
    for (const score of scores)
      expect(plugins.reduce((sum, { name }) => sum + score.plugins[name]!, 0)).toBe(score.total)
  })

  it('sends the other two replicas elsewhere because of spreading', () => {
    const frames = playScene(scene)
    const { parts } = drawInEnglish(frames).at(-1)!

    expect(getTotals(frames, 'next')).toEqual({ 'node-1': 602, 'node-2': 523, 'node-4': 607 })
    expect(getCaptions(frames).at(-1)).toBe('Spreading earns points too, so A and C avoid B’s node.')
    expect(parts.map(({ id }) => id).filter(id => /\/pod\/\w/.test(id))).toEqual([
      'node-1/pod/A',
      'node-2/pod/B',
      'node-4/pod/C',
    ])
  })

  it.each([
    [undefined, undefined, false],
    [true, undefined, true],
    [undefined, ['Where?'], true],
    [false, ['Where?'], false],
  ])('with points=%j and captions=%j, has a table: %j', (points, captions, hasTable) => {
    const frames = playScene(scene, getTagInput('SchedulerDecision', { points, captions }))
    expect(drawInEnglish(frames).some(({ parts }) => parts.some(({ id }) => id.startsWith('row/')))).toBe(hasTable)
  })

  it('tells a screen reader each node’s verdict', () => {
    expect(drawInEnglish(playScene(scene))[1]!.altText).toMatch(/node-3 \(2\sCPUs\): full\. .*taint: gpu\): tainted/)
  })

  it('doesn’t credit spreading when the same node wins again', () => {
    const nodes = [
      { name: 'a', cpu: 64, memory: '128Gi' },
      { name: 'b', cpu: 4, memory: '8Gi', taints: ['old:PreferNoSchedule'] },
    ]
    expect(getCaptions(playScene(scene, { nodes, shownReplicas: 2 })).at(-1)).toMatch(
      /^Replica C goes to a: it has fewer taints to avoid than b/,
    )
  })

  it('shows the pod on its node only after the binding has arrived', () => {
    const binding = drawInEnglish(playScene(scene))[4]!
    for (const id of ['pod/node', 'node-2/pod/B'])
      expect(getStartTime(binding, id)).toBeGreaterThanOrEqual(getArrivalTime(binding.lines[0]!))
  })

  it('reports a tie regardless of input order', () => {
    const frames = playScene(scene, { nodes: ['b', 'a'].map(name => ({ name, cpu: 4, memory: '8Gi' })) })
    const { b, a } = getTotals(frames)
    expect(b).toBe(a)
    expect(getCaptions(frames)).toContain(`2 nodes are equal. The scheduler picks ${getBoundNode(frames)} at random.`)
  })

  it('finds the best node when it is listed last', () => {
    const frames = playScene(scene, {
      nodes: [4, 6, 16].map((cpu, at) => ({ name: `n${at}`, cpu, memory: `${2 * cpu}Gi` })),
    })
    expect(Object.keys(getTotals(frames))).toEqual(['n0', 'n1', 'n2'])
    expect(getBoundNode(frames)).toBe('n2')
  })

  it('skips scoring when only one node is feasible', () => {
    const frames = playScene(scene, {
      nodes: [
        { name: 'a', cpu: 1, memory: '8Gi' },
        { name: 'b', cpu: 4, memory: '8Gi' },
      ],
    })
    expect(getStages(frames)).toEqual(['pending', 'filter', 'bind'])
    expect(getBoundNode(frames)).toBe('b')
  })

  it('leaves out the totals on request, if free resources explain the choice', () => {
    expect(getStages(playScene(scene, { points: false }))).toEqual(['pending', 'filter', 'score', 'bind'])
  })

  it('ends with the message when nothing fits', () => {
    expect(getCharts(playScene(scene, { nodes: [{ name: 'a', cpu: 1, memory: '8Gi' }] })).at(-1)!.failure).toMatch(
      /^0\/1 nodes are available: 1 Insufficient cpu\./,
    )
  })

  it('respects tolerations', () => {
    const listRejections = (input?: unknown) =>
      getCharts(playScene(scene, input))[1]!.nodes.flatMap(({ rejection }) => rejection?.plugin ?? [])
    expect(listRejections()).toEqual(['NodeResourcesFit', 'TaintToleration'])
    expect(listRejections({ pod: { cpu: '2', memory: '1Gi', tolerations: [{ operator: 'Exists' }] } })).toEqual([
      'NodeResourcesFit',
    ])
  })
})

describe('with its own captions', () => {
  const captions = ['Where does it go?']

  it('keeps the totals, and the talk’s example its terminal', async () => {
    const { chapter } = await playChapter(scene as Scene, getTagInput('SchedulerDecision', { captions }))

    expect(drawInEnglish(chapter.frames)[3]!.parts.find(({ id }) => id === 'node-2/row/total')!.marks).toContain('638')
    expect(chapter.isOwn).toBe(true)
  })
})
