import { expect, it, vi } from 'vitest'
import { compile, splitEvenly } from '../../../index.ts'
import { toPlainText } from '../../../src/model/nodes.ts'

const SENTENCE = 'Loosen the soil and water it slowly. '

function compileParts(markdown: string): string[] {
  const { slides } = compile(`# Beds\n\n## Watering\n\n${markdown}\n`, { file: 'a.md', language: 'en' })
  return slides.slice(1, -1).map(({ body }) => toPlainText(body))
}

function countBeds(markdown: string): number[] {
  return compileParts(markdown).map(text => text.match(/Bed \d/g)?.length ?? 0)
}

function createLines(tallIndex: number, format: (name: string, care: string) => string): string {
  const getCare = (index: number) => (index === tallIndex ? SENTENCE.repeat(20) : 'Water it daily')
  return Array.from({ length: 20 }, (_, index) => format(`Bed ${index + 1}`, getCare(index))).join('\n')
}

const createTable = (tallIndex: number) =>
  `| Name | Care |\n| - | - |\n${createLines(tallIndex, (name, care) => `| ${name} | ${care} |`)}`

it('balances the parts by height', () => {
  const heights = [9, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1]
  const measure = (from: number, to: number) => heights.slice(from, to).reduce((total, height) => total + height)

  expect(splitEvenly(heights.length, (from, to) => measure(from, to) <= 10, measure)).toEqual([
    [0, 1],
    [1, 7],
    [7, 13],
  ])
})

it('tries a constant number of ranges for each item', () => {
  const fits = vi.fn((from: number, to: number) => to - from <= 5)

  expect(splitEvenly(1000, fits)).toHaveLength(200)
  expect(fits.mock.calls.length).toBeLessThanOrEqual(5000)
})

it('lets a tall row shorten only its own slide', () => {
  expect(countBeds(createTable(0))).toEqual([2, 6, 6, 6])
  expect(countBeds(createTable(19))).toEqual([7, 6, 6, 1])
})

it('lets a tall item shorten only its own slide', () => {
  expect(countBeds(createLines(0, (name, care) => `- ${name}: ${care}`))).toEqual([2, 9, 9])
})

it('splits a quotation with one long sentence instead of shortening it', () => {
  const long = `${'We dug and we watered and '.repeat(18)}we rested.`
  const parts = compileParts(`> ${long} ${'It rained. '.repeat(30)}`)

  expect(parts).toHaveLength(2)
  expect(parts.join(' ').match(/It rained/g)).toHaveLength(30)
})
