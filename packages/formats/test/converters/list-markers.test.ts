import { expect, it } from 'vitest'
import { compileSlides } from './helpers.ts'

const compileList = (list: string) => compileSlides(`# Title\n\n## Part\n\n${list}`).join('\n')
const findMarkers = (list: string) =>
  [...compileList(list).matchAll(/list-marker">(.*?)</g)].map(([, marker]) => marker)

it.each([
  ['a. one\nb. two', ['a.', 'b.']],
  ['C) one\n\nD) two', ['C)', 'D)']],
  ['iii. one\n     goes on\niv. two', ['iii.', 'iv.']],
  ['1. Task\n   a) one\n   b) two\n2. Other', ['a)', 'b)']],
  ['<ol type="A" start="2"><li>one</li><li>two</li></ol>', ['B.', 'C.']],
  [
    `a. ${'Well then. The long sentence names the main point of the whole item, as it should. '.repeat(4)}\nb. two`,
    ['a.', 'b.'],
  ],
  ['A. Smith wrote it.\n\nText.\n\nB. Jones read it.', []],
  ['- J. Smith\n- A. Jones', []],
  ['```\na. one\nb. two\n```', []],
])('shows the markers of %j', (list, markers) => {
  expect(findMarkers(list)).toEqual(markers)
})

it('keeps the letters of a list that spans slides', () => {
  const markers = [...'abcdefghijklmnopqrstuvwxyz'].map(letter => `${letter})`)
  expect(
    findMarkers(markers.map(marker => `${marker} An item that is long enough to need most of a line`).join('\n')),
  ).toEqual(markers)
})

it('keeps start numbers, also in a nested list', () => {
  expect(compileList('4. four\n\n   7. seven\n   8. eight\n5. five')).toMatch(/4\. four\n\n {3}7\. seven/)
})

it('keeps underlines and highlights', () => {
  expect(compileList('The <u>old</u> dog <mark>barks</mark>.')).toContain('The <u>old</u> dog <mark>barks</mark>.')
})
