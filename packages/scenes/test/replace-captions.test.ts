import { expect, it } from 'vitest'
import { checkCaptions, replaceCaptions } from '../src/frames/replace-captions.ts'

it('replaces captions by step, and keeps those that the list leaves out', () => {
  const steps = ['a', 'b', 'c', 'd'].map(caption => ({ caption }))
  const captions = replaceCaptions(steps, [null, "{it's} <b>", '']).map(({ caption }) => caption)
  expect(captions).toEqual(['a', "{it's} <b>", 'c', 'd'])
})

it.each([
  [['a', null, '', null], []],
  [['a', 'b', null, 'd', 'e'], ['captions[3]']],
  [[1], ['captions[0]']],
  ['a', ['captions']],
])('warns about the captions of %j that two steps don’t show', (captions, paths) => {
  expect(checkCaptions(captions, 2).map(warning => warning.split(':')[0])).toEqual(paths)
})
