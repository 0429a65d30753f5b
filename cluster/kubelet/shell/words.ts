/** Reads the words of a shell script: quotes, variables, sums, and commands whose output stands in their place. */
import type { Node, Part, Word } from './syntax.ts'
import { ShellSyntaxError } from './syntax.ts'

export abstract class WordReader {
  protected at = 0
  /** Bodies of `<<END` that begin on the next line. */
  protected pending: { end: string, raw: boolean, strip: boolean, to: Part[] }[] = []

  protected readonly source: string

  constructor(source: string) {
    this.source = source
  }

  protected get rest(): string {
    return this.source.slice(this.at)
  }

  protected take(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.at
    const [found] = pattern.exec(this.source) ?? []
    this.at += found?.length ?? 0
    return found
  }

  protected blank(): void {
    this.take(/(?:[ \t]|\\\n)*(?:#[^\n]*)?/y)
  }

  protected newline(): boolean {
    this.blank()
    if (this.source[this.at] !== '\n')
      return false
    this.at++
    for (const { end, raw, strip, to } of this.pending.splice(0)) {
      const lines: string[] = []
      while (this.at < this.source.length) {
        const line = this.take(/[^\n]*\n?/y)!.replace(/\n$/, '')
        const text = strip ? line.replace(/^\t+/, '') : line
        if (text === end)
          break
        lines.push(`${text}\n`)
      }
      to.push(...raw ? [{ text: lines.join(''), quoted: true }] : this.anew(lines.join('')).quotedParts(undefined))
    }
    return true
  }

  protected space(): void {
    while (this.newline());
  }

  protected fail(): never {
    const [found = 'end of file'] = /^\S+/.exec(this.rest) ?? []
    throw new ShellSyntaxError(`syntax error: unexpected "${found}"`)
  }

  protected expect(word: string): void {
    this.space()
    if (!this.keyword(word))
      this.fail()
  }

  protected sees(word: string): boolean {
    return this.source.startsWith(word, this.at)
      && (/^\W/.test(word) || !/[^\s;&|()<>]/.test(this.source[this.at + word.length] ?? ' '))
  }

  protected keyword(word: string): boolean {
    const found = this.sees(word)
    if (found)
      this.at += word.length
    return found
  }

  protected word(): Word | undefined {
    this.blank()
    return this.adjacent()
  }

  /** A word that begins here. */
  protected adjacent(): Word | undefined {
    const parts: Part[] = []
    for (;;) {
      const text = this.take(/[^\s'"\\$`;&|()<>]+/y)
      if (text !== undefined) {
        parts.push({ text })
        continue
      }
      const next = this.source[this.at]
      if (next === '\'') {
        parts.push({ text: (this.take(/'[^']*'/y) ?? this.fail()).slice(1, -1), quoted: true })
      }
      else if (next === '"') {
        this.at++
        parts.push({ text: '', quoted: true }, ...this.quotedParts('"'))
      }
      else if (next === '\\') {
        parts.push({ text: this.source.slice(this.at + 1, this.at + 2), quoted: true })
        this.at += 2
      }
      else if (next === '$' || next === '`') {
        parts.push(this.expansion(false))
      }
      else {
        return parts.length ? parts : undefined
      }
    }
  }

  /** What stands up to the closing quote, or to the end. */
  quotedParts(end: string | undefined): Part[] {
    const parts: Part[] = []
    while (this.at < this.source.length) {
      const text = this.take(end ? /[^"\\$`]+/y : /[^\\$`]+/y)
      const next = this.source[this.at]
      if (text !== undefined) {
        parts.push({ text, quoted: true })
      }
      else if (next === end) {
        this.at++
        return parts
      }
      else if (next === '\\') {
        const [, escaped = ''] = this.take(/\\[\s\S]?/y)!
        parts.push({ text: escaped === '\n' ? '' : '"$`\\'.includes(escaped) ? escaped : `\\${escaped}`, quoted: true })
      }
      else {
        parts.push(this.expansion(true))
      }
    }
    return end ? this.fail() : parts
  }

  protected expansion(quoted: boolean): Part {
    const mark = quoted && { quoted }
    if (this.source[this.at] === '`') {
      const body = (this.take(/`(?:[^`\\]|\\[\s\S])*`/y) ?? this.fail()).slice(1, -1).replaceAll(/\\([`\\$])/g, '$1')
      return { command: this.anew(body).script(), ...mark }
    }
    if (this.take(/\$\(\(/y)) {
      const from = this.at
      for (let depth = 0; depth >= 0 && this.at < this.source.length; this.at++)
        depth += this.source[this.at] === '(' ? 1 : this.source[this.at] === ')' ? -1 : 0
      const sum = this.anew(this.source.slice(from, this.at - 1)).quotedParts(undefined)
      this.expect(')')
      return { sum, ...mark }
    }
    if (this.take(/\$\(/y)) {
      const command = this.list()
      this.expect(')')
      return { command, ...mark }
    }
    if (this.take(/\$\{/y)) {
      const length = this.take(/#\b/y)
      const name = this.take(/\w+|[@*#?$!-]/y) ?? this.fail()
      const operator = length ? 'length' : this.take(/:?[-=+?]|%%?|##?/y)
      const from = this.at
      for (let depth = 0; this.at < this.source.length && (depth || this.source[this.at] !== '}'); this.at++)
        depth += this.source[this.at] === '{' ? 1 : this.source[this.at] === '}' ? -1 : 0
      const word = this.anew(this.source.slice(from, this.at).replaceAll(/^(['"])(.*)\1$/gs, '$2')).quotedParts(
        undefined,
      )
      this.at++
      return { name, ...(operator && { operator, word }), ...mark }
    }
    const name = this.take(/\$(?:[a-z_]\w*|[\d@*#?$!])/iy)
    if (name)
      return { name: name.slice(1), ...mark }
    this.at++
    return { text: '$', ...mark }
  }

  /** Another reader, for a text within this one. */
  protected abstract anew(source: string): WordReader
  abstract script(): Node
  protected abstract list(): Node
}
