import { expect, it } from 'vitest'
import { parseXml, XmlError } from '../xml.ts'

it.each([
  ['a BOM', '\uFEFF<?xml version="1.0"?>\n\n<a>text</a>'],
  ['a blank line before the declaration', '\n<?xml version="1.0"\r\n?><a>text</a>'],
  ['hyphens in a comment', '<!-- ---- kubectl\n--force --->\n<a>text</a>'],
  ['text around the root', 'before\n\n<a>text</a>after<!-- -->\0'],
  ['undeclared prefixes', '\n\n<a inkscape:label="1" xml:lang="en"><sodipodi:namedview/>text</a>'],
  ['an internal subset', '<!DOCTYPE a [\n<!ENTITY unused "1">]>\n<a>text</a>'],
])('accepts %s, and keeps the line numbers', (_, source) => {
  const root = parseXml(source)
  expect([root.textContent, root.lineNumber]).toEqual(['text', 3])
})

it.each(['R&D & more', 'caf\uFFFD', 'one\u2029two'])('keeps the text %j', text => {
  const root = parseXml(`<a title="${text}">${text}</a>`)
  expect([root.getAttribute('title'), root.textContent]).toEqual([text, text])
})

it('reads CDATA as it is written', () => {
  const text = '<!-- -- --> <?xml a?> &amp; "$&"'
  expect(parseXml(`<a><![CDATA[${text}]]></a>`).textContent).toBe(text)
})

it('reads 16 MB of CDATA', () => {
  const text = '€'.padEnd(16_000_000, 'A')
  expect(parseXml(`<a><![CDATA[${text}]]></a>`).textContent?.length).toBe(text.length)
})

it('keeps apart the attributes of two undeclared prefixes', () => {
  expect(parseXml('<a b:href="1" xlink:href="2" c:href="3"/>').attributes).toHaveLength(3)
})

it.each([
  ['<!DOCTYPE a [<!ENTITY b "c">]><a>&b;</a>', 'entity not found:&b;'],
  ['<a><!-- b</a>', 'comment is not well-formed'],
  ['<a><![CDATA[b</a>', 'Invalid CDATA'],
  ['<a><b>', 'unclosed xml tag(s): a, b'],
  ['<a b=1/>', 'attribute "1" missed quot(")!'],
  ['', 'missing root element'],
])('rejects %j in one line', (source, reason) => {
  expect(() => parseXml(source)).toThrow(XmlError)
  expect(() => parseXml(source)).toThrow(expect.objectContaining({ message: `invalid XML: ${reason}` }))
})
