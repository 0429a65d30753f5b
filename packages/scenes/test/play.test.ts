import type { Scene } from '../src/frames/scene.ts'
import { describe, expect, it } from 'vitest'
import { playScene } from '../src/frames/play.ts'
import { SceneInputError } from '../src/frames/scene.ts'

/** A minimal stateful scene that counts up to `to`. */
function createCounterScene(performed: () => void = () => {}): Scene<{ to: number }> {
  return {
    name: 'counting',
    example: { to: 2 },
    read: input => {
      const { to } = (input ?? { to: 2 }) as { to: unknown }
      if (typeof to !== 'number') throw new SceneInputError('to: expected a number')
      return { to }
    },
    script({ to }, show) {
      performed()
      const state = { id: 'Pod/x', kind: 'Pod', name: 'x', field: '' }
      for (let at = 0; at <= to; at++) {
        state.field = String(at)
        show('now', { key: '/registry/x', at, word: { key: 'word' } }, { cards: [state] })
      }
    },
  }
}

describe('playScene', () => {
  it('returns a copy of the state for each step', () => {
    const frames = playScene(createCounterScene())
    expect(frames.map(({ cards }) => cards![0]!.field)).toEqual(['0', '1', '2'])
  })

  it('runs the script once per input', () => {
    let performed = 0
    const scene = createCounterScene(() => performed++)
    expect(playScene(scene, { to: 3 })).toBe(playScene(scene, { to: 3 }))
    expect(playScene(scene, { to: 1 })).toHaveLength(2)
    expect(performed).toBe(2)
  })

  it('prefixes message keys with the scene name but leaves plain parameters unchanged', () => {
    expect(playScene(createCounterScene())[0]?.caption).toEqual({
      key: 'scenes.counting.captions.now',
      params: { key: '/registry/x', at: 0, word: { key: 'scenes.counting.word' } },
    })
  })

  it('adds the note on simplifications to the last frame only', () => {
    expect(playScene(createCounterScene()).map(frame => frame.simplified?.key)).toEqual([
      undefined,
      undefined,
      'scenes.counting.simplified',
    ])
  })

  it('lists each warning once, after its path', () => {
    const counter = createCounterScene()
    const script: typeof counter.script = (input, show, warn) => {
      counter.script(input, show, warn)
      warn('to', 'is ignored')
      warn('to', 'is ignored')
    }

    expect(playScene({ ...counter, script })[0]?.warnings).toEqual(['to: is ignored'])
  })

  it('freezes the frames', () => {
    const [frame] = playScene(createCounterScene())
    expect(() => Object.assign(frame!.cards![0]!, { id: 'other' })).toThrow(TypeError)
  })

  it('throws on invalid input', () => {
    expect(() => playScene(createCounterScene(), { to: 'three' })).toThrow(new SceneInputError('to: expected a number'))
  })

  it('rejects a script without steps', () => {
    expect(() => playScene({ ...createCounterScene(), script: () => {} })).toThrow('never called show()')
  })
})
