// @module-tag slow
import { describe, expect, it } from 'vitest'
import { playScene } from '../../../packages/scenes/src/frames/play.ts'
import { allScenes, sceneVariants } from './all-scenes.ts'

const scenes = [...allScenes.map(scene => [scene.name, scene] as const), ...sceneVariants]

describe.each(scenes)('causality in %s', (_, scene) => {
  const frames = playScene(scene)
  const toIds = (ends: string | readonly string[]) => (typeof ends === 'string' ? [ends] : ends)

  it("shows a component's notification before its write", () => {
    const early = frames.flatMap(({ index, messages = [] }) => {
      const sent = messages.map((message, at) => ({ ...message, turn: message.turn ?? at + 1 }))
      return sent
        .filter(
          ({ kind, from, turn }) =>
            kind === 'writes' &&
            sent.some(
              wake => wake.kind === 'wakes' && toIds(wake.to).some(id => toIds(from).includes(id)) && wake.turn >= turn,
            ),
        )
        .map(({ from, to }) => `${index + 1}: ${from} writes ${to}`)
    })
    expect(early).toEqual([])
  })

  it('draws an edge to every object that changed', () => {
    const silent = frames.flatMap(({ index, cards = [], messages = [] }) =>
      cards
        .filter(({ id, by }) => by && !messages.some(({ to }) => toIds(to).includes(id)))
        .map(({ id }) => `${index + 1}: ${id}`),
    )
    expect(silent).toEqual([])
  })
})
