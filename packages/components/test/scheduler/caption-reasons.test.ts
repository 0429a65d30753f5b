// @module-tag slow
/** Reads each claim out of a caption's words, and checks it against the cells on the same page, as the audience would. */
import type { SchedulingChart } from '#scenes/frames'
import type { StepDrawing } from '#scenes/shapes'
import fc from 'fast-check'
import { expect, it } from 'vitest'
import { playScene } from '#scenes/play'
import { scaleRuns } from '../../../compiler/test/sweep.ts'
import scene from '../../src/scheduler/scheduler-decision.ts'
import { drawInEnglish } from '../chart-timing.ts'
import { listCells, listDrawnNodes, readPart } from './check-scheduling-chart.ts'
import { AVOIDING_REPLICAS, courseInputs, PREFERRING_REPLICAS } from './course-inputs.ts'

interface Page {
  drawing: StepDrawing
  winner: string
  /** The nodes that aren't ruled out. */
  candidates: string[]
}

type Claim = [pattern: RegExp, check: (page: Page, ...words: string[]) => void]

/** The rows that may hold the numbers behind a comparison. */
const ROWS_BY_COMPARISON: Record<string, string[]> = {
  'would stay emptier': ['NodeResourcesFit', 'mean'],
  'has more free memory': ['NodeResourcesFit', 'free-memory'],
  'suits the pod’s mix of CPU and memory better': ['NodeResourcesBalancedAllocation'],
  'has fewer replicas': ['PodTopologySpread'],
  'spreads the pods better': ['PodTopologySpread'],
  'has fewer taints to avoid': ['TaintToleration'],
  'matches the preferred labels better': ['NodeAffinity'],
  'is near more of the preferred pods': ['InterPodAffinity'],
  'suits the pod affinity rules better': ['InterPodAffinity'],
}

/** The last of these on a page decides. */
const RESULT_ROWS = [...Object.values(ROWS_BY_COMPARISON).flat(), 'sum']

const VERDICT_BY_REJECTION: Record<string, RegExp> = {
  'CPU': /^needs [\d.]+(?:m| CPUs?)?, has|CPU|^[\d.]+m? free|no room/,
  'memory': /[GM]iB|memory|no room/,
  'the labels': /disk=hdd|label/,
  'tainted': /taint/,
  'maxSkew': /^skew/,
}

function readCell({ drawing }: Page, node: string, rows: readonly string[]): string | undefined {
  return listCells(drawing, node).findLast(({ row }) => rows.includes(row))?.text
}

function expectAhead(page: Page, node: string, rivals: readonly string[], rows: readonly string[]): void {
  const readNumber = (name: string) => Number.parseInt(readCell(page, name, rows) ?? '')

  expect(rivals).not.toEqual([])
  for (const rival of rivals) expect(readNumber(node)).toBeGreaterThan(readNumber(rival))
}

function listRivals({ candidates, winner }: Page): string[] {
  return candidates.filter(name => name !== winner)
}

function listTied(page: Page): string[] {
  return page.candidates.filter(name => readCell(page, name, ['tie']) === 'equal')
}

/** Without the pod that the page is about. */
function countReplicas({ drawing, winner }: Page, node: string): number {
  const names = drawing.parts.flatMap(({ id }) => (id.startsWith(`${node}/pod/`) ? (id.match(/shop-\d/g) ?? []) : []))
  return new Set(names).size - Number(node === winner)
}

const CLAIMS: Claim[] = [
  [
    new RegExp(`(it|which|n\\d) (${Object.keys(ROWS_BY_COMPARISON).join('|')})(?: than (its rivals|n\\d))?`, 'g'),
    (page, subject, comparison, rival) => {
      const node = subject === 'it' || subject === 'which' ? page.winner : subject
      expectAhead(
        page,
        node,
        rival === 'its rivals' ? listRivals(page) : [rival ?? page.winner],
        ROWS_BY_COMPARISON[comparison]!,
      )
    },
  ],
  [
    /Spreading sends| avoids /g,
    page => {
      const occupied = page.candidates.filter(name => countReplicas(page, name) > 0)
      expectAhead(page, page.winner, occupied, ['PodTopologySpread'])
    },
  ],
  [/: (n\d) already has \S+ db pod/g, (page, rival) => expectAhead(page, page.winner, [rival], ['InterPodAffinity'])],
  [/the best of/g, page => expectAhead(page, page.winner, listRivals(page), RESULT_ROWS)],
  [/although (n\d) already has/g, (page, node) => expect(node).toBe(page.winner)],
  [/random|after a tie|among equal/g, page => expect(listTied(page)).toContain(page.winner)],
  [/(\d) (?:equal nodes|nodes are equal)/g, (page, count) => expect(listTied(page)).toHaveLength(Number(count))],
  [
    /fewest replicas/g,
    page => {
      const fewest = Math.min(...page.candidates.map(name => countReplicas(page, name)))
      expect(listTied(page)).toEqual(page.candidates.filter(name => countReplicas(page, name) === fewest))
    },
  ],
  [/^Only n\d can run|the only node|no other node/g, page => expect(page.candidates).toEqual([page.winner])],
  [
    /the only node with (\S+)\./g,
    (page, label) => expect(readCell(page, page.winner, ['verdict'])).toMatch(label.split('=')[1]!),
  ],
  [
    /tolerates \S+(?: node’s)? taint/g,
    ({ drawing, winner }) => expect(readPart(drawing, `${winner}/taint`)).toContain('gpu'),
  ],
  [
    /((?:n\d and )?n\d|\d nodes|\d|one node|one) (?:lacks?|is|are|would exceed) (CPU|memory|the labels|tainted|maxSkew)/g,
    (page, subject, cause) => {
      const rejected = listDrawnNodes(page.drawing).filter(name =>
        VERDICT_BY_REJECTION[cause]!.test(page.candidates.includes(name) ? '' : readCell(page, name, ['verdict'])!),
      )
      expect(rejected).toEqual(expect.arrayContaining(subject.match(/n\d/g) ?? []))
      expect(rejected.length).toBeGreaterThanOrEqual(Number.parseInt(subject) || 1)
    },
  ],
  [
    /preempt(?:s|ed) (.+?) on (n\d)/g,
    (page, victims, node) => {
      expect(node).toBe(page.winner)
      expect(readCell(page, node, ['victims'])).toContain(victims.split(',')[0])
    },
  ],
]

function checkCaption(drawing: StepDrawing, winner: string): void {
  const caption = drawing.caption.replaceAll(/\s/g, ' ')
  const isRuledOut = (name: string) => listCells(drawing, name).some(({ verdict }) => verdict === 'failed')
  const page = { drawing, winner, candidates: listDrawnNodes(drawing).filter(name => !isRuledOut(name)) }
  const claims = CLAIMS.flatMap(([pattern, check]) => [...caption.matchAll(pattern)].map(match => ({ match, check })))

  try {
    expect(caption).toContain(winner)
    expect(claims).not.toEqual([])
    for (const { match, check } of claims) check(page, ...match.slice(1))
  } catch (cause) {
    throw new Error(`The page doesn’t show: ${caption}`, { cause })
  }
}

it('gives a reason for each winner, and the page shows that it is true', () => {
  const property = fc.property(courseInputs, input => {
    const frames = playScene(scene, input)

    for (const drawing of drawInEnglish(frames)) {
      const { stage, chosen } = frames[drawing.index]!.chart as SchedulingChart
      if (chosen && ['total', 'bind', 'next'].includes(stage)) checkCaption(drawing, chosen)
    }
  })

  fc.assert(property, { examples: [[PREFERRING_REPLICAS], [AVOIDING_REPLICAS]], numRuns: scaleRuns(25, 6) })
})
