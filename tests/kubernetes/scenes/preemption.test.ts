import { expect, it } from 'vitest'
import { playScene } from '../../../packages/scenes/src/frames/play.ts'
import scene from '../../../talk/scenes/preemption.ts'

const frames = playScene(scene)
const findFrame = (caption: string) => frames.find(({ caption: { key } }) => key.endsWith(`.${caption}`))!
const getPodNames = (caption: string) =>
  findFrame(caption)
    .nodes!.find(({ id }) => id === 'node-5')!
    .pods!.map(({ name }) => name)

it('preempts exactly one pod, on the newest node', () => {
  const { params } = findFrame('leaves').caption
  expect(getPodNames('urgent')).toContain(params!.pod)
  expect(getPodNames('takes').toSorted()).toEqual(
    [...getPodNames('urgent').filter(name => name !== params!.pod), 'urgent'].toSorted(),
  )
})
