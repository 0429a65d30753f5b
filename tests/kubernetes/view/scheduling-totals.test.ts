import type { SchedulingChart } from '../../../src/kubernetes/scenes/chart-types.ts'
import fc from 'fast-check'
import { expect, it } from 'vitest'
import { playScene } from '../../../src/kubernetes/scenes/play.ts'
import { drawPortraitScene } from '../../../src/kubernetes/view/draw/portrait/scene.ts'
import { drawScene } from '../../../src/kubernetes/view/draw/scene.ts'
import { readMessages } from '../../../src/locales/read.ts'
import { createTranslator } from '../../../src/locales/translate.ts'
import scene from '../../../talk/scenes/scheduler-decision.ts'
import { listTextBounds } from './measure-marks.ts'

const translate = createTranslator('en', readMessages('en'))
const frame = playScene(scene).at(-1)!
const example = frame.chart as SchedulingChart
const scoredNode = example.nodes.find(({ score }) => score)!

const nodeScores = fc.array(fc.nat(100), { minLength: 5, maxLength: 5 })
const charts = fc
  .record({
    stage: fc.constantFrom<SchedulingChart['stage']>('total', 'bind', 'next'),
    podName: fc.constantFrom('B', 'checkout-api'),
    hasAffinity: fc.boolean(),
    scores: fc.array(nodeScores, { minLength: 2, maxLength: 5 }),
  })
  .map(({ stage, podName, hasAffinity, scores }): SchedulingChart => {
    const plugins = hasAffinity ? [...example.plugins, { name: 'NodeAffinity', weight: 2 }] : example.plugins
    const nodes = scores.map((values, row) => {
      const points = Object.fromEntries(plugins.map(({ name, weight }, index) => [name, values[index]! * weight]))
      const total = Object.values(points).reduce((sum, value) => sum + value, 0)
      return { ...scoredNode, name: `node-${row}`, score: { ...scoredNode.score!, plugins: points, total } }
    })
    return { ...example, stage, plugins, nodes, chosen: 'node-0', pod: { ...example.pod, name: podName } }
  })

it.each(['wide', 'portrait'])('shows every number that a node’s total needs (%s)', shape => {
  fc.assert(
    fc.property(charts, chart => {
      const frames = [{ ...frame, index: 0, chart }]
      const [drawing] = shape === 'wide' ? drawScene(frames, translate) : drawPortraitScene(frames, translate).drawings
      const addUp = (node: string, suffix: string) =>
        drawing!.parts
          .filter(({ id }) => id.startsWith(`${node}/`) && id.endsWith(suffix))
          .flatMap(({ marks }) => listTextBounds(marks))
          .reduce((sum, { text }) => sum + Number(text), 0)

      for (const { name, score } of chart.nodes) {
        expect(addUp(name, '/total')).toBe(score!.total)
        expect(addUp(name, '/points')).toBe(score!.total)
      }
    }),
  )
})
