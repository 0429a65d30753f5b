import type { ConflictView } from '../../../packages/scenes/src/frames/detail-views.ts'
import type { Phrase } from '../../../packages/scenes/src/frames/text-types.ts'
import { describe, expect, it } from 'vitest'
import { playScene } from '../../../packages/scenes/src/frames/play.ts'
import scene from '../../../talk/scenes/api-conflict.ts'

const frames = playScene(scene)
const copies = frames.map(({ inside }) => inside as ConflictView)
const getLineTexts = ({ paper }: ConflictView) => paper.lines.map(({ text }) => text)

describe('the scene api-conflict', () => {
  it('preserves both changes in every frame', () => {
    expect(copies.map(getLineTexts)).toEqual([
      ['language: en', 'log: info'],
      ['language: fr', 'log: info'],
      ['language: fr', 'log: info'],
      ['language: fr', 'log: debug'],
    ])
  })

  it('rejects only writes with a stale resourceVersion', () => {
    for (const { messages = [], refusal, index } of frames) {
      const before = copies[index - 1]?.paper.version
      for (const { word, failed = false } of messages.filter(({ kind }) => kind === 'asks'))
        expect(failed, `step ${index + 1}`).toBe((word as Phrase).params?.version !== before)
      expect(refusal?.code).toBe(messages.some(({ failed }) => failed) ? '409 Conflict' : undefined)
    }
  })
})
