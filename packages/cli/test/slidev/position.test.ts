import { describe, expect, it } from 'vitest'
import { mapPositionAfterEdit } from '#client/slidev'

const before = ['cover', 'goal', 'etcd', 'scheduler', 'kubelet', 'end']

describe('position after an article edit', () => {
  it.each([
    [
      'stays, whatever comes before it',
      'scheduler',
      ['cover', 'new', 'goal', 'etcd', 'scheduler', 'kubelet', 'end'],
      'scheduler',
      2,
    ],
    [
      'stays under a new heading, at the same step',
      'scheduler',
      ['cover', 'goal', 'etcd', 'placing', 'kubelet', 'end'],
      'placing',
      2,
    ],
    ['stays when all headings are new', 'scheduler', ['cover', 'a', 'b', 'c', 'd', 'end'], 'c', 2],
    ['goes to the slide before a deleted one', 'scheduler', ['cover', 'goal', 'etcd', 'kubelet', 'end'], 'etcd', 0],
    [
      'never goes to the end from the last one',
      'kubelet',
      ['cover', 'goal', 'etcd', 'scheduler', 'end'],
      'scheduler',
      0,
    ],
    ['never goes to the cover from the first one', 'goal', ['cover', 'etcd', 'scheduler', 'kubelet', 'end'], 'etcd', 0],
    ['finds the nearest when several are deleted', 'scheduler', ['cover', 'goal', 'end'], 'goal', 0],
  ])('%s', (_, slide, now, expectedSlide, steps) => {
    expect(mapPositionAfterEdit({ slide, steps: 2 }, before, now)).toEqual({ slide: expectedSlide, steps })
  })
})
