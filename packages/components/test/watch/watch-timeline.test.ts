import type { TimelineColumn } from '#scenes/frames'
import type { Box, RenderedPart, StepDrawing } from '#scenes/shapes'
import type { TimelineStory } from './timeline-frames.ts'
import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { readMessages } from '#client/catalogs'
import { createTranslator } from '#client/translate'
import { VIEW_SIZE } from '#scenes/size'
import { drawPortraitScene, drawScene } from '../../src/draw-scene.ts'
import { drawInEnglish, getStartTime } from '../chart-timing.ts'
import { COMPACTED, createTimelineFrames, generateStory } from './timeline-frames.ts'
import { findTextProblems, listTexts } from './watch-texts.ts'

const RUNS = { numRuns: 20, endOnFailure: true }
const french = createTranslator('fr', readMessages('fr'))

function drawBothWays(story: TimelineStory): { drawings: StepDrawing[]; size: [number, number] }[] {
  const frames = createTimelineFrames(story)
  return [
    { drawings: drawScene(frames, french), size: [VIEW_SIZE.width, VIEW_SIZE.height] },
    drawPortraitScene(frames, french),
  ]
}

function findPart({ parts }: StepDrawing, id: string): RenderedPart | undefined {
  return parts.find(part => part.id === id)
}

function readPart(drawing: StepDrawing, id: string): string {
  return listTexts(findPart(drawing, id) ?? { marks: '' })
    .map(({ text }) => text)
    .join(' ')
}

function listColumns({ parts }: StepDrawing): number[] {
  return [...new Set(parts.flatMap(({ id }) => (id.startsWith('column/') ? [Number(id.split('/')[1])] : [])))]
}

function isOverlapping(a: Box, b: Box): boolean {
  return a.x < b.x + b.w && b.x < a.x + a.w && a.y < b.y + b.h && b.y < a.y + a.h
}

function findBoxProblems({ parts }: StepDrawing, [width, height]: [number, number]): string[] {
  const outside = parts.filter(({ x, y, w, h }) => !(x >= 0 && y >= 0 && x + w <= width && y + h <= height))
  const labelled = parts.filter(part => listTexts(part).length > 0)
  const overflowing = labelled.filter(({ x, y, w, h, marks }) =>
    listTexts({ marks }).some(({ left, right, top, bottom }) => left < x || right > x + w || top < y || bottom > y + h),
  )
  const overlaps = labelled.flatMap((part, index) =>
    labelled.slice(index + 1).flatMap(other => (isOverlapping(part, other) ? [`${part.id} overlaps ${other.id}`] : [])),
  )

  return [
    ...outside.map(({ id }) => `${id} is outside`),
    ...overflowing.map(({ id }) => `${id} overflows`),
    ...overlaps,
  ]
}

describe('any timeline', { tags: 'slow' }, () => {
  it('has nothing that is small, overlaps or leaves the canvas', () => {
    const property = fc.property(generateStory(3), story => {
      for (const { drawings, size } of drawBothWays(story)) {
        expect(drawings.flatMap(step => [...findTextProblems(step, size), ...findBoxProblems(step, size)])).toEqual([])
      }
    })

    fc.assert(property, RUNS)
  })

  it('draws every cell on a printed page and on a phone, and needs every page', () => {
    const property = fc.property(generateStory(1), story => {
      const [slide, phone] = drawBothWays(story)
      const printed = slide!.drawings.filter(({ isPrinted }) => isPrinted)
      const cells = story.steps.flatMap(({ columns }, index) =>
        columns[0]!.cells.map((cell, lane) => ({ ...cell, id: `column/${index}/cell/${lane}` })),
      )

      for (const drawings of [printed, phone!.drawings]) {
        for (const { id, events, error, missReason } of cells) {
          const drawn = drawings.map(step => readPart(step, id)).find(Boolean) ?? ''
          const note = missReason && french({ key: `scene.chart.${missReason}` })
          const words = (error ? french(error) : note)?.split(' ') ?? events.map(({ type }) => type)

          expect(drawn === '', id).toBe(words.length === 0)
          for (const word of words) expect(drawn.replaceAll(' ', ''), id).toContain(word)
        }
      }

      const pages = printed.map(listColumns)
      expect(new Set(pages.flat()).size).toBe(story.steps.length)
      for (const index of pages.keys())
        expect(new Set(pages.toSpliced(index, 1).flat()).size).toBeLessThan(story.steps.length)
    })

    fc.assert(property, RUNS)
  })
})

describe('a timeline', () => {
  const column: TimelineColumn = {
    kind: 'revision',
    revisions: [95],
    changes: [{ subject: 'pod a', change: 'label app removed' }],
    requests: [{ from: { name: 'kubectl' }, verb: 'patch' }],
    cells: [{ events: [{ type: 'DELETED', revision: 95, watch: 0, isConverted: true }] }],
  }

  function createStory(steps: Partial<TimelineColumn>[][], server: TimelineStory['server'] = 'api'): TimelineStory {
    return {
      server,
      lanes: [{ name: 'frontend', watches: [{ subject: 'pods', selector: 'app=web' }] }],
      steps: steps.map(columns => ({
        command: 'kubectl label pod a app-',
        columns: columns.map(fields => ({ ...column, ...fields })),
      })),
    }
  }

  function drawLastStep(...story: Parameters<typeof createStory>): StepDrawing {
    return drawInEnglish(createTimelineFrames(createStory(...story))).at(-1)!
  }

  it('plays the write, the revision and the event in order, column by column', () => {
    const step = drawLastStep([[{}, {}]])
    const ids = ['0/verb', '0/write', '0/card', '0/report', '0/send/0', '0/cell/0', '1/verb']
    const times = ids.map(id => getStartTime(step, `column/${id}`))

    expect(times).toEqual([...new Set(times)].sort((a, b) => a - b))
  })

  it('describes a step for screen readers', () => {
    expect(drawLastStep([[{}]]).altText).toBe(
      'kubectl label pod a app-\nkubectl patch → kube-apiserver. rev 95, pod a label app removed. DELETED → frontend.',
    )
  })

  it('wraps a long change', () => {
    const change = 'labels app.kubernetes.io/part-of=monitoring and environment=production added, label tier removed'
    expect(readPart(drawLastStep([[{ changes: [{ subject: 'pod a', change }] }]]), 'column/0/card')).toContain(change)
  })

  it('marks skipped revisions', () => {
    const step = drawLastStep([[{}], [{ followsGap: true }], [{}]])
    expect([0, 1, 2].map(index => readPart(step, `column/${index}/gap`))).toEqual(['', '…', ''])
  })

  it('loses no event of a step with more columns than fit', () => {
    const step = drawLastStep([Array.from({ length: 9 }, () => ({}))])
    const counts = listColumns(step).map(index => Number(readPart(step, `column/${index}/cell/0`).split('×')[1] ?? 1))

    expect(counts.reduce((total, count) => total + count)).toBe(9)
  })

  it('stops a failed request at the API server', () => {
    const step = drawLastStep([[{ kind: 'failure', revisions: [], cells: [{ events: [] }] }]])

    expect(readPart(step, 'column/0/card')).toMatch(/no\srevision/)
    expect(findPart(step, 'column/0/write')).toBeUndefined()
  })

  it('shows etcd without the API server, and its whole error', () => {
    const step = drawLastStep([[{ kind: 'resume', changes: [], cells: [{ events: [], error: COMPACTED }] }]], 'etcd')

    expect(findPart(step, 'api')).toBeUndefined()
    expect(readPart(step, 'column/0/cell/0')).toBe(COMPACTED)
  })

  it('runs to the right on a slide, and downward on a phone', () => {
    const [slide, phone] = drawBothWays(createStory([[{}], [{}]])).map(({ drawings }) => {
      const [first, second] = [0, 1].map(index => findPart(drawings[1]!, `column/${index}/card`)!)
      return { x: Math.sign(second!.x - first!.x), y: Math.sign(second!.y - first!.y) }
    })

    expect({ slide, phone }).toEqual({ slide: { x: 1, y: 0 }, phone: { x: 0, y: 1 } })
  })
})
