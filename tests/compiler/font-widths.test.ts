// @module-tag slow
import { expect, it } from 'vitest'
import { builtInWidths as table } from '#compiler/measure'
import { measureFamily } from '../../scripts/measure-fonts.ts'

it('widths.json matches the installed fonts', () => {
  expect(measureFamily('mono')).toEqual(table.mono)
  expect(measureFamily('serif')).toEqual(table.serif)
  expect(measureFamily('sans')).toEqual(table.sans)
})
