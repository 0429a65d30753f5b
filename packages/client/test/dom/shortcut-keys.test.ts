import { expect, it } from 'vitest'
import { getLatinKey, getShortcutKey } from '../../src/shared/shortcut-keys.ts'

it.each([
  ['Russian', 'и', 'KeyB', 'b'],
  ['Russian', 'ю', 'Period', '.'],
  ['Russian', '.', 'Slash', '.'],
  ['Greek', 'φ', 'KeyF', 'f'],
  ['Hebrew', 'ם', 'KeyO', 'o'],
  ['Arabic', 'لا', 'KeyB', 'b'],
  ['Thai', '\u0E34', 'KeyB', 'b'],
  ['AZERTY', 'a', 'KeyQ', 'a'],
  ['AZERTY', 'w', 'KeyZ', 'w'],
  ['Dvorak', 'b', 'KeyN', 'b'],
  ['Dvorak', ';', 'KeyZ', ';'],
  ['BÉPO', 'è', 'KeyT', 'è'],
  ['any', 'PageDown', 'PageDown', 'PageDown'],
])('on the %s layout, reads %s at %s as %s', (_, key, code, expected) => {
  expect(getShortcutKey(new KeyboardEvent('keydown', { key, code }))).toBe(expected)
})

it.each(['ctrlKey', 'metaKey', 'altKey'])('has no shortcut with %s', modifier => {
  const event = new KeyboardEvent('keydown', { key: 'я', code: 'KeyZ', [modifier]: true })

  expect(getShortcutKey(event)).toBe('')
  expect(getLatinKey(event)).toBe('z')
})
