import fc from 'fast-check'
import { expect, it } from 'vitest'
import { splitOutput } from '../../../src/kubernetes/live/ui/page/split-output.ts'

const split = (...chunks: string[]) => splitOutput(chunks.map(text => ({ text, isError: false }))).map(row => row.cells)

it('splits rows at the header’s columns, also around an empty cell and across chunks', () => {
  expect(split('NAME   REQUEST     LIMIT   LAST SEEN', 'team   pods: 5/5           6s  (x4)\n\nNot a  table')).toEqual([
    ['NAME   ', 'REQUEST     ', 'LIMIT   ', 'LAST SEEN'],
    ['team   ', 'pods: 5/5   ', '        ', '6s  (x4)'],
    [''],
    ['Not a  table'],
  ])
})

it('finds the tables of kubectl describe', () => {
  expect(split('Name:  web\n  Type    Message\n  ----    -------\n  Normal  Pulled it')).toEqual([
    ['Name:  web'],
    ['  Type    ', 'Message'],
    ['  ----    ', '-------'],
    ['  Normal  ', 'Pulled it'],
  ])
})

it('doesn’t cut a word when a watch widens a column', () => {
  expect(split('NAME   READY', 'a-longer-name   1/1')[1]).toEqual(['a-longer-name   ', '1/1'])
})

it('keeps every character', () => {
  const text = fc.string({ unit: fc.constantFrom('A', 'b', '-', ' ', '  ', '\n'), size: 'medium' })
  fc.assert(
    fc.property(text, output => {
      expect(split(output).map(cells => cells.join(''))).toEqual(output.split('\n'))
    }),
    { seed: 66 },
  )
})
