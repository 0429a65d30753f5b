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

it('several captions mention a backend count', () => {
  expect(cases.map(([step]) => step)).toEqual(['first-visit 2', 'without-kube-proxy 3'])
})

it.each(cases)('%s: the rules match the caption', (_, frame, count) => {
  const rules = getActiveRules(frame)
  expect(rules.length).toBeGreaterThan(0)
  expect(new Set(rules)).toEqual(new Set([translate({ key: 'scene.board.rule', params: { count } })]))
})
