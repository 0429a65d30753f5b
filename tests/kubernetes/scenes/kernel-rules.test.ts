// @module-tag slow
import type { ServiceRulesChart } from '../../../packages/scenes/src/frames/chart-types.ts'
import type { SceneFrame } from '../../../packages/scenes/src/frames/frame.ts'
import { expect, it } from 'vitest'
import { readMessages } from '../../../packages/client/src/locales/read.ts'
import { createTranslator } from '../../../packages/client/src/locales/translate.ts'
import { toIdList } from '../../../packages/scenes/src/draw/message-order.ts'
import { playScene } from '../../../packages/scenes/src/frames/play.ts'
import { allScenes } from './all-scenes.ts'

const translate = createTranslator('en', readMessages('en'))
const counts = { two: 2, three: 3 } as const

/** Returns the labels of the kernel rules that a step's messages point at. */
function getActiveRules({ nodes = [], messages = [] }: SceneFrame): string[] {
  const met = messages.flatMap(({ to }) => toIdList(to))
  return nodes
    .filter(({ id }) => met.includes(`${id}/kernel`))
    .flatMap(({ kernel }) => (kernel ? translate(kernel.rule as never) : []))
}

const cases = allScenes.flatMap(scene =>
  playScene(scene)
    .filter(({ nodes = [] }) => nodes.some(({ kernel }) => kernel))
    .flatMap(frame => {
      const number = /one of (?:the )?(two|three)\b/.exec(translate(frame.caption))?.[1] as
        | keyof typeof counts
        | undefined
      return number ? [[`${scene.name} ${frame.index + 1}`, frame, counts[number]] as const] : []
    }),
)

it('a caption mentions a backend count', () => {
  expect(cases.map(([step]) => step)).toEqual(['without-kube-proxy 3'])
})

it('first-visit draws a slice for each backend of the rules that kube-proxy writes', () => {
  const frame = playScene(allScenes.find(({ name }) => name === 'first-visit')!)[1]!
  const count = (frame.chart as ServiceRulesChart).endpoints.length

  expect(new Set(getActiveRules(frame))).toEqual(new Set([translate({ key: 'scene.board.rule', params: { count } })]))
})

it.each(cases)('%s: the rules match the caption', (_, frame, count) => {
  const rules = getActiveRules(frame)
  expect(rules.length).toBeGreaterThan(0)
  expect(new Set(rules)).toEqual(new Set([translate({ key: 'scene.board.rule', params: { count } })]))
})
