import { Buffer } from 'node:buffer'
import { expect, it, vi } from 'vitest'
import { decodeArticle } from '../src/parse/decode-article.ts'
import { decodeText } from '../src/parse/decode-text.ts'

const text = '# L’été\n\nLes élèves ont payé 5 € : «\u00A0un cœur créé\u00A0».'
const windows1252 = Buffer.from(text.replace('’', '\x92').replace('€', '\x80').replace('œ', '\x9C'), 'latin1')

it.each([
  ['utf-8', Buffer.from(text)],
  ['utf-8', Buffer.from(`\uFEFF${text}`)],
  ['utf-16le', Buffer.from(`\uFEFF${text}`, 'utf16le')],
  ['utf-16be', Buffer.from(`\uFEFF${text}`, 'utf16le').swap16()],
  ['windows-1252', windows1252],
])('decodes %s', (encoding, bytes) => {
  expect(decodeText(bytes, 'a.md')).toEqual({ text, encoding })
})

it.each([
  ['damaged UTF-8', Buffer.concat([Buffer.from('été\n'), Buffer.from([0xe9])])],
  ['Windows-1251', Buffer.from('#\n\xCF\xF0\xE8\xE2\xE5\xF2', 'latin1')],
  ['Windows-1250', Buffer.from('#\nszko\xB3a', 'latin1')],
  ['Shift JIS', Buffer.from('#\n\x82\xB1\x82\xF1\x82\xC9\x82\xBF\x82\xCD', 'latin1')],
  ['binary data', Buffer.from('#\n\xE9\0', 'latin1')],
])('refuses %s and names the line', (_, bytes) => {
  expect(() => decodeText(bytes, 'a.md')).toThrow(expect.objectContaining({ file: 'a.md', line: 2 }))
})

it('warns when it reads an article as Windows-1252', () => {
  const warn = vi.fn()
  expect(decodeArticle(windows1252, 'a.md', warn)).toBe(text)
  expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringMatching(/^a\.md:1: .*Windows-1252/))
})
