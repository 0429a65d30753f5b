/** Parses shell words: quotes, variables, arithmetic expansion and command substitution. */
import type { ShellNode, ShellWord, WordPart } from './ast.ts'
import { ShellSyntaxError } from './ast.ts'

export abstract class WordParser {
  protected at = 0
  /** Here-documents (`<<END`) whose bodies begin on the next line. */
  protected pending: { end: string; raw: boolean; strip: boolean; to: WordPart[] }[] = []

  protected readonly source: string

  constructor(source: string) {
    this.source = source
  }

  protected get rest(): string {
    return this.source.slice(this.at)
  }

  protected consume(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.at
    const [found] = pattern.exec(this.source) ?? []
    this.at += found?.length ?? 0
    return found
  }

  protected skipBlanks(): void {
    this.consume(/(?:[ \t]|\\\n)*(?:#[^\n]*)?/y)
  }

  protected consumeNewline(): boolean {
    this.skipBlanks()
    if (this.source[this.at] !== '\n') return false
    this.at++
    for (const { end, raw, strip, to } of this.pending.splice(0)) {
      const lines: string[] = []
      while (this.at < this.source.length) {
        const line = this.consume(/[^\n]*\n?/y)!.replace(/\n$/, '')
        const text = strip ? line.replace(/^\t+/, '') : line
        if (text === end) break
        lines.push(`${text}\n`)
      }
      to.push(
        ...(raw
          ? [{ text: lines.join(''), quoted: true }]
          : this.createSubParser(lines.join('')).parseQuotedParts(undefined)),
      )
    }
    return true
  }

  protected skipWhitespace(): void {
    while (this.consumeNewline());
  }

  protected fail(): never {
    const [found = 'end of file'] = /^\S+/.exec(this.rest) ?? []
    throw new ShellSyntaxError(`syntax error: unexpected "${found}"`)
  }

  protected expect(word: string): void {
    this.skipWhitespace()
    if (!this.consumeKeyword(word)) this.fail()
  }

  protected isAt(word: string): boolean {
    return (
      this.source.startsWith(word, this.at) &&
      (/^\W/.test(word) || !/[^\s;&|()<>]/.test(this.source[this.at + word.length] ?? ' '))
    )
  }

  protected consumeKeyword(word: string): boolean {
    const found = this.isAt(word)
    if (found) this.at += word.length
    return found
  }

  protected parseWord(): ShellWord | undefined {
    this.skipBlanks()
    return this.parseAdjacentWord()
  }

  /** Parses a word at the current position, without skipping blanks. */
  protected parseAdjacentWord(): ShellWord | undefined {
    const parts: WordPart[] = this.consume(/~(?![^\s/;&|)])/y) ? [{ name: 'HOME', quoted: true }] : []
    for (;;) {
      this.consume(/(?:\\\n)+/y)
      const text = this.consume(/[^\s'"\\$`;&|()<>]+/y)
      if (text !== undefined) {
        parts.push({ text })
        continue
      }
      const next = this.source[this.at]
      if (next === "'") {
        parts.push({ text: (this.consume(/'[^']*'/y) ?? this.fail()).slice(1, -1), quoted: true })
      } else if (next === '"') {
        this.at++
        parts.push({ text: '', quoted: true }, ...this.parseQuotedParts('"'))
      } else if (next === '\\') {
        parts.push({ text: this.source.slice(this.at + 1, this.at + 2), quoted: true })
        this.at += 2
      } else if (next === '$' || next === '`') {
        parts.push(this.parseExpansion(false))
      } else {
        return parts.length ? parts : undefined
      }
    }
  }

  /** Parses up to the closing quote, or to the end of the source. */
  parseQuotedParts(end: string | undefined): WordPart[] {
    const parts: WordPart[] = []
    while (this.at < this.source.length) {
      const text = this.consume(end ? /[^"\\$`]+/y : /[^\\$`]+/y)
      const next = this.source[this.at]
      if (text !== undefined) {
        parts.push({ text, quoted: true })
      } else if (next === end) {
        this.at++
        return parts
      } else if (next === '\\') {
        const [, escaped = ''] = this.consume(/\\[\s\S]?/y)!
        // A here-document keeps the backslash before a quote.
        const literal = escaped === end || '$`\\'.includes(escaped) ? escaped : `\\${escaped}`
        parts.push({ text: escaped === '\n' ? '' : literal, quoted: true })
      } else {
        parts.push(this.parseExpansion(true))
      }
    }
    return end ? this.fail() : parts
  }

  protected parseExpansion(quoted: boolean): WordPart {
    const quoting = quoted && { quoted }
    if (this.source[this.at] === '`') {
      const body = (this.consume(/`(?:[^`\\]|\\[\s\S])*`/y) ?? this.fail()).slice(1, -1).replaceAll(/\\([`\\$])/g, '$1')
      return { command: this.createSubParser(body).parseScript(), ...quoting }
    }
    if (this.consume(/\$\(\(/y)) {
      const from = this.at
      for (let depth = 0; depth >= 0 && this.at < this.source.length; this.at++)
        depth += Number(this.source[this.at] === '(') - Number(this.source[this.at] === ')')
      const sum = this.createSubParser(this.source.slice(from, this.at - 1)).parseQuotedParts(undefined)
      this.expect(')')
      return { sum, ...quoting }
    }
    if (this.consume(/\$\(/y)) {
      const command = this.parseList()
      this.expect(')')
      return { command, ...quoting }
    }
    if (this.consume(/\$\{/y)) {
      const length = this.consume(/#\b/y)
      const name = this.consume(/\w+|[@*#?$!-]/y) ?? this.fail()
      const operator = length ? 'length' : this.consume(/:?[-=+?]|%%?|##?|\/\/?(?![#%])|:|[^}]/y)
      const from = this.at
      for (let depth = 0; this.at < this.source.length && (depth || this.source[this.at] !== '}'); this.at++)
        depth += Number(this.source[this.at] === '{') - Number(this.source[this.at] === '}')
      const word = this.createSubParser(
        this.source.slice(from, this.at).replaceAll(/^(['"])(.*)\1$/gs, '$2'),
      ).parseQuotedParts(undefined)
      this.at++
      return { name, ...(operator && { operator, word }), ...quoting }
    }
    const name = this.consume(/\$(?:[a-z_]\w*|[\d@*#?$!])/iy)
    if (name) return { name: name.slice(1), ...quoting }
    this.at++
    return { text: '$', ...quoting }
  }

  /** Creates a parser for nested source text. */
  protected abstract createSubParser(source: string): WordParser
  abstract parseScript(): ShellNode
  protected abstract parseList(): ShellNode
}
