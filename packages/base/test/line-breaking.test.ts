import { expect, it } from 'vitest'
import { fillLines, splitToFit, wrapPieces } from '../lines.ts'

const fitsSix = (line: string) => line.trimEnd().length <= 6

it.each([
  [[], []],
  [
    ['ab ', 'cde ', 'f'],
    ['ab cde ', 'f'],
  ],
  [
    ['kubernetes ', 'a ', 'b'],
    ['kubernetes ', 'a b'],
  ],
  [
    ['a ', 'kubernetes ', 'b'],
    ['a ', 'kubernetes ', 'b'],
  ],
])('wraps %j as %j', (pieces, lines) => {
  expect(wrapPieces(pieces, fitsSix)).toEqual(lines)
})

it('keeps the order of the pieces, although a later one would fit on an earlier line', () => {
  const fits = (line: readonly number[]) => line.reduce((total, width) => total + width) <= 5
  expect(fillLines([3, 4, 1, 2], fits)).toEqual([[3], [4, 1], [2]])
})

it.each([
  ['a-b c', ['a-b c']],
  ['a-b kube-proxy', ['a-b ', 'kube-', 'proxy']],
  ['kubernetes', ['kubernetes']],
])('splits %j only as far as needed', (text, pieces) => {
  expect(splitToFit(text, [/(?<= )/, /(?<=-)/], fitsSix)).toEqual(pieces)
})
