import type { CodeSyntax } from '../../src/parse/scanner/find-code.ts'
import { describe, expect, it } from 'vitest'
import { parseHtmlComment, removeHtmlComments } from '../../src/model/html-comments.ts'
import { findCode } from '../../src/parse/scanner/find-code.ts'
import { scanSource } from '../../src/parse/scanner/scan-source.ts'
import { readSpan } from '../../src/parse/scanner/spans.ts'

const SYNTAXES: CodeSyntax[] = ['parsed', 'markdown', 'any']

function isCode(text: string, syntax: CodeSyntax): boolean {
  const { blocks, inline } = findCode(text, syntax)
  return [...blocks, ...inline].some(span => readSpan(text, span).includes('WORD'))
}

describe('the scanner', () => {
  it.each([
    ['a fence', '```\nWORD\n```', ['parsed', 'markdown', 'any']],
    ['the content of an admonition', '!!! tip\n\n    WORD', ['parsed']],
    ['backticks in HTML', '<div>\n`WORD`\n</div>', ['markdown', 'any']],
    ['a fence in an admonition', '!!! tip\n\n    ~~~\n    WORD\n    ~~~', ['parsed', 'any']],
    ['a code element', 'A <code>WORD</code>.', ['any']],
  ])('knows in which syntaxes %s is code', (_, text, expected) => {
    expect(SYNTAXES.filter(syntax => isCode(text, syntax))).toEqual(expected)
  })

  it('finds comments outside code and other comments', () => {
    const text = '`<!-- code -->` <!-- %% a %% --> %% <!-- b --> %%'
    const { html, hidden } = scanSource(text).comments

    expect(html.map(span => readSpan(text, span))).toEqual(['<!-- %% a %% -->'])
    expect(hidden.map(span => readSpan(text, span))).toEqual(['%% <!-- b --> %%'])
  })
})

describe('comments in HTML', () => {
  it('end at the first arrow, and are text without one', () => {
    expect(removeHtmlComments('a<!-- b <!-- c -->d--><!-- e')).toBe('ad--><!-- e')
  })

  it('are parsed only if there is exactly one', () => {
    expect(parseHtmlComment('<!-- note: Pause -->')).toMatchObject({ kind: 'note', content: ' Pause ' })
    expect(parseHtmlComment('<!-- a --><!-- b -->')).toBeUndefined()
  })
})
