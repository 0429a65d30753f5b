import { Buffer } from 'node:buffer'
import { expect, it } from 'vitest'
import { decodeText } from '../../src/parse/decode-text.ts'

const text = '# L’été\n\nLes élèves ont payé 5 € : «\u00A0un cœur créé\u00A0».'

it.each([
  ['utf-8', Buffer.from(text)],
  ['utf-8', Buffer.from(`\uFEFF${text}`)],
  ['utf-16le', Buffer.from(`\uFEFF${text}`, 'utf16le')],
  ['utf-16be', Buffer.from(`\uFEFF${text}`, 'utf16le').swap16()],
])('decodes %s', (_, bytes) => {
  expect(decodeText(bytes, 'a.md')).toBe(text)
})

it.each([
  ['damaged UTF-8', Buffer.concat([Buffer.from('été\n'), Buffer.from([0xe9])])],
  ['Windows-1252', Buffer.from('#\nL\x92\xE9t\xE9', 'latin1')],
  ['half a UTF-16 character', Buffer.from('\uFEFF#\n\uD83D', 'utf16le')],
  ['Windows-1251', Buffer.from('#\n\xCF\xF0\xE8\xE2\xE5\xF2', 'latin1')],
  ['Shift JIS', Buffer.from('#\n\x82\xB1\x82\xF1\x82\xC9\x82\xBF\x82\xCD', 'latin1')],
  ['binary data', Buffer.from('#\n\xE9\0', 'latin1')],
])('refuses %s and names the line', (_, bytes) => {
  expect(() => decodeText(bytes, 'a.md')).toThrow(expect.objectContaining({ file: 'a.md', line: 2 }))
})
