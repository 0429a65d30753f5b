import type { RequestStagesView } from '../../../packages/scenes/src/frames/detail-views.ts'
import { describe, expect, it } from 'vitest'
import { playScene } from '../../../packages/scenes/src/frames/play.ts'
import scene from '../../../talk/scenes/api-request.ts'

const frames = playScene(scene)
const findFrame = (caption: string) => frames.find(({ caption: { key } }) => key.endsWith(`.${caption}`))!
const getStagesView = (caption: string) => findFrame(caption).inside as RequestStagesView

describe('the scene api-request', () => {
  it('does not decode the object before authorization', () => {
    for (const { inside } of frames) {
      const { gates, paper } = inside as RequestStagesView
      const isAdmitted = ['now', 'passed'].includes(gates[1]!.state)
      if (!isAdmitted) expect(paper.lines.some(({ text }) => text)).toBe(false)
    }
  })

  it('shows defaulted fields before admission', () => {
    expect(
      getStagesView('defaults')
        .paper.lines.filter(({ by }) => by === 'kube-apiserver')
        .map(({ text }) => text),
    ).toEqual(['RollingUpdate', 'restart: Always'])
    expect(getStagesView('defaults').gates.map(({ state }) => state)).toEqual([
      'passed',
      'passed',
      'ahead',
      'ahead',
      'ahead',
    ])
  })

  it('writes to etcd only after all stages pass', () => {
    const written = frames.filter(({ messages = [] }) => messages.some(({ to }) => to === 'etcd'))
    expect(written).toEqual([findFrame('stored')])
    expect(getStagesView('stored').gates.every(({ state }) => state === 'passed')).toBe(true)
  })

  it.each([
    ['forbidden', 'gate/authorization', '403 Forbidden'],
    ['invalid', 'gate/validation', '422 Invalid'],
  ])('%s: %s rejects the request with %s', (caption, gate, code) => {
    expect(getStagesView(caption).gates.filter(({ state }) => state === 'refuses')).toMatchObject([{ id: gate }])
    expect(findFrame(caption).refusal?.code).toBe(code)
  })
})
