import { expect, it } from 'vitest'
import { getPageCounter } from '../../src/slide/page-counter.ts'

it('counts the talk up to its closing slide, and the appendix separately', () => {
  const layouts = ['cover', 'picture', 'end', 'section', 'table']
  expect(getPageCounter(layouts, 3)).toEqual({ number: '3', total: '3' })
  expect(getPageCounter(layouts, 4)).toEqual({ number: 'A1', total: 'A2' })
})

it('counts every slide of a deck without a closing slide', () => {
  expect(getPageCounter(['cover', undefined, 'table'], 2)).toEqual({ number: '2', total: '3' })
})
