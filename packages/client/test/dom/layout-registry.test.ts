import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { LAYOUT_NAMES } from '#compiler'
import { layouts } from '../../src/renderer/layouts.ts'

it.each(LAYOUT_NAMES)('the %s layout has a Slidev component', name => {
  expect(existsSync(join(import.meta.dirname, '../../src/slidev/layouts', `${name}.vue`))).toBe(true)
})

it('the web editor has a component for exactly the layouts that the compiler defines', () => {
  expect(Object.keys(layouts).sort()).toEqual([...LAYOUT_NAMES, 'default', 'error'].sort())
})
