// @module-tag slow
import { expect, it } from 'vitest'
import { getCharWidth, getFontVariant, builtInWidths as table } from '#compiler/measure'
import { measureFamily } from '../../scripts/measure-fonts.ts'

function measureText(text: string, ...variant: Parameters<typeof getFontVariant>): number {
  return [...text].reduce((sum, char) => sum + getCharWidth(getFontVariant(...variant), char.codePointAt(0)!), 0)
}

it('widths.json matches the installed fonts', () => {
  expect(measureFamily('mono')).toEqual(table.mono)
  expect(measureFamily('serif')).toEqual(table.serif)
  expect(measureFamily('sans')).toEqual(table.sans)
})

it.each([
  ['sans', 400, 500],
  ['sans', 640, 680],
  ['serif', 400, 460],
] as const)('%s text widens from weight %i to %i', (family, lighter, heavier) => {
  expect(measureText('Hamburg', family, heavier, 32)).toBeGreaterThan(measureText('Hamburg', family, lighter, 32))
})

it('sans text widens at smaller optical sizes', () => {
  expect(measureText('Hamburg', 'sans', 400, 14)).toBeGreaterThan(measureText('Hamburg', 'sans', 400, 32))
})

it('leaves room for the emoji form of a symbol that Inter has too', () => {
  expect(measureText('❤\uFE0F', 'sans', 400, 20)).toBe(measureText('🐸', 'sans', 400, 20))
})
