/**
 * Reads a shell script: the POSIX grammar, but for functions with their own redirections and jobs.
 *
 * Models https://pubs.opengroup.org/onlinepubs/9799919799/utilities/V3_chap02.html
 */
import type { Node, Part, Redirection, Word } from './syntax.ts'
import { WordReader } from './words.ts'

const ends = new Set(['then', 'else', 'elif', 'fi', 'do', 'done', 'esac', '}'])

class ScriptReader extends WordReader {
  protected anew(source: string): ScriptReader {
    return new ScriptReader(source)
  }

  script(): Node {
    const body = this.list()
    if (this.at < this.source.length)
      this.fail()
    return body
  }

  protected list(): Node {
    const items: Node[] = []
    for (;;) {
      this.space()
      if (
        this.at >= this.source.length
        || this.source[this.at] === ')'
        || this.source.startsWith(';;', this.at)
        || [...ends].some(end => this.sees(end))
      ) {
        return { do: 'list', items }
      }
      const item = this.andOr()
      this.blank()
      const separator = this.source.startsWith(';;', this.at) ? undefined : this.take(/[;&]/y)
      items.push(separator === '&' ? { do: 'aside', body: item } : item)
      if (
        !separator
        && !this.newline()
        && this.at < this.source.length
        && !/^(?:\)|;;)/.test(this.rest)
        && ![...ends].some(end => this.sees(end))
      ) {
        this.fail()
      }
    }
  }

  private andOr(): Node {
    let left = this.pipeline()
    for (;;) {
      this.blank()
      const operator = this.take(/&&|\|\|/y)
      if (!operator)
        return left
      this.space()
      left = { do: operator === '&&' ? 'and' : 'or', left, right: this.pipeline() }
    }
  }

  private pipeline(): Node {
    this.blank()
    if (this.sees('!') && /\s/.test(this.source[this.at + 1] ?? '')) {
      this.at++
      return { do: 'not', body: this.pipeline() }
    }
    const parts = [this.command()]
    for (;;) {
      this.blank()
      if (!this.take(/\|(?!\|)/y))
        return parts.length > 1 ? { do: 'pipe', parts } : parts[0]!
      this.space()
      parts.push(this.command())
    }
  }

  private command(): Node {
    this.blank()
    const compound = this.compound()
    if (!compound)
      return this.simple()
    const redirections = this.redirections()
    return redirections.length ? { do: 'redirected', body: compound, redirections } : compound
  }

  private compound(): Node | undefined {
    if (this.source[this.at] === '(') {
      this.at++
      const body = this.list()
      this.expect(')')
      return { do: 'subshell', body }
    }
    if (this.keyword('{')) {
      const body = this.list()
      this.expect('}')
      return body
    }
    if (this.keyword('if'))
      return this.conditions()
    const loop = ['while', 'until'].find(word => this.keyword(word))
    if (loop)
      return { do: 'loop', until: loop === 'until', condition: this.list(), body: this.body() }
    if (this.keyword('for'))
      return this.forLoop()
    if (this.keyword('case'))
      return this.cases()
    const name = this.take(/[a-z_]\w*(?=[ \t]*\(\))/iy)
    if (name === undefined)
      return undefined
    this.take(/[ \t]*\(\)/y)
    this.space()
    return { do: 'function', name, body: this.command() }
  }

  private body(): Node {
    this.expect('do')
    const body = this.list()
    this.expect('done')
    return body
  }

  private conditions(): Node {
    const branches: [Node, Node][] = []
    let otherwise: Node | undefined
    for (;;) {
      const condition = this.list()
      this.expect('then')
      branches.push([condition, this.list()])
      this.space()
      if (this.keyword('elif'))
        continue
      if (this.keyword('else'))
        otherwise = this.list()
      this.expect('fi')
      return { do: 'if', branches, ...(otherwise && { otherwise }) }
    }
  }

  private forLoop(): Node {
    this.blank()
    const name = this.take(/[a-z_]\w*/iy) ?? this.fail()
    this.space()
    const words: Word[] = []
    if (this.keyword('in')) {
      for (let word = this.word(); word; word = this.word())
        words.push(word)
    }
    else {
      words.push([{ name: '@', quoted: true }])
    }
    this.blank()
    this.take(/;/y)
    return { do: 'for', name, words, body: this.body() }
  }

  private cases(): Node {
    const word = this.word() ?? this.fail()
    this.expect('in')
    const branches: [Word[], Node][] = []
    for (;;) {
      this.space()
      if (this.keyword('esac'))
        return { do: 'case', word, branches }
      this.take(/\(/y)
      const patterns: Word[] = []
      do
        patterns.push(this.word() ?? this.fail())
      while ((this.blank(), this.take(/\|/y)))
      this.expect(')')
      branches.push([patterns, this.list()])
      this.space()
      this.take(/;;/y)
    }
  }

  private redirections(): Redirection[] {
    const found: Redirection[] = []
    for (;;) {
      this.blank()
      const operator = this.take(/\d?(?:>>|>&|<<-?|&>|>\||>|<)/y)
      if (!operator)
        return found
      const [, number, how = ''] = /^(\d?)(.*)$/.exec(operator)!
      const from = number ? Number(number) : how.startsWith('<') ? 0 : 1
      const to = this.word() ?? this.fail()
      if (how.startsWith('<<')) {
        const body: Part[] = []
        this.pending.push({
          end: to.map(part => ('text' in part ? part.text : '')).join(''),
          raw: to.some(({ quoted }) => quoted),
          strip: how.endsWith('-'),
          to: body,
        })
        found.push({ from, how: '<<', to: body })
      }
      else if (how === '&>') {
        found.push({ from: 1, how: '>', to }, { from: 2, how: '>&', to: [{ text: '1' }] })
      }
      else {
        found.push({ from, how: how === '>|' ? '>' : how as '>', to })
      }
    }
  }

  private simple(): Node {
    const variables: [string, Word][] = []
    const words: Word[] = []
    const redirections: Redirection[] = []
    for (;;) {
      redirections.push(...this.redirections())
      const name = words.length ? undefined : this.take(/[a-z_]\w*(?==)/iy)
      if (name !== undefined) {
        this.at++
        variables.push([name, this.adjacent() ?? []])
        continue
      }
      const word = this.word()
      if (!word)
        break
      words.push(word)
    }
    if (!words.length && !variables.length && !redirections.length)
      this.fail()
    return { do: 'run', variables, words, redirections }
  }
}

/** @throws ShellSyntaxError */
export const parseScript = (source: string): Node => new ScriptReader(source).script()
