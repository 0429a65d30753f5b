/** Finds LaTeX's commands and their arguments, without expanding anything. */
import { maskInertText } from '../mask-latex.ts'

export interface Span {
  start: number
  end: number
}

/** Its span includes the delimiters. */
export interface Argument extends Span {
  delimiter: string
  value: string
}

/** Its span is `\name`, or `\begin{name}`. */
export interface Command extends Span {
  name: string
  type: 'command' | 'begin' | 'end'
  /** The `\end` of an environment. */
  closing?: Span
  isInFormula: boolean
}

export interface ScannedLatex {
  source: string
  /** The source without comments and verbatim text. */
  code: string
  commands: Command[]
  /** Reads options, overlay specifications and up to `maxGroups` groups in braces. */
  readArguments: (from: number, maxGroups: number) => Argument[]
}

const RE_TOKEN = /\\(begin|end)\s*\{([^{}]+)\}|\\([a-z]+|.)|\$\$?|[{}[\]]/gi
const RE_FORMULA_ENVIRONMENT = /^(?:equation|(?:fl)?align(?:at)?|gather|multline|eqnarray|(?:display)?math)\*?$/
/** TeX skips spaces and comments before an argument, but not a blank line. */
const RE_GAP = /[ \t\r]*(?:[\n%](?:(?<=%)[^\n]*\n)?[ \t\r]*(?:%[^\n]*\n[ \t\r]*)*)?/y
const RE_SPECIFICATION = /<[^<>$]{0,200}>/y
/** Away from its command, `<` is more likely to be text. */
const RE_PLAIN_SPECIFICATION =
  /<(?:[\d +.,|:()-]|(?:alert|only|uncover|(?:in)?visible)@|beamer|presentation|all|handout|trans|article){1,100}>/y
const MAX_ARGUMENTS = 9

/** Maps the offset of each `{` and `[` to the offset after its partner. */
function matchDelimiters(tokens: RegExpExecArray[], length: number): Map<number, number> {
  const ends = new Map<number, number>()
  const groups: { start: number; brackets: number[] }[] = [{ start: -1, brackets: [] }]

  for (const { 0: token, index } of tokens) {
    const { brackets } = groups.at(-1)!
    if (token === '{') groups.push({ start: index, brackets: [] })
    else if (token === '}' && groups.length > 1) ends.set(groups.pop()!.start, index + 1)
    else if (token === '[') brackets.push(index)
    else if (token === ']') for (const start of brackets.splice(0)) ends.set(start, index + 1)
  }

  // If an unclosed group is private, so is the rest.
  for (const { start } of groups) ends.set(start, length)
  return ends
}

function listCommands(tokens: RegExpExecArray[]): Command[] {
  const commands: Command[] = []
  const open = new Map<string, Command[]>()
  let isInFormula = false
  let isInDollars = false

  for (const { 0: token, 1: side, 2: environment, 3: word, index } of tokens) {
    if (token.startsWith('$')) isInDollars = !isInDollars
    const name = environment ?? word
    if (name === undefined) continue

    if (name === 'frame') isInDollars = false
    if (side ? RE_FORMULA_ENVIRONMENT.test(name) : '[]()'.includes(name))
      isInFormula = side === 'begin' || '[('.includes(name)

    const type = side === 'begin' || side === 'end' ? side : 'command'
    const span = { start: index, end: index + token.length }
    const command: Command = { ...span, name, type, isInFormula: isInFormula || isInDollars }
    commands.push(command)

    if (!open.has(name)) open.set(name, [])
    if (type === 'begin') open.get(name)!.push(command)
    const opening = type === 'end' && open.get(name)!.pop()
    if (opening) opening.closing = span
  }
  return commands
}

function findMatchEnd(pattern: RegExp, text: string, from: number): number | undefined {
  pattern.lastIndex = from
  return pattern.test(text) ? pattern.lastIndex : undefined
}

export function scanLatex(source: string): ScannedLatex {
  const code = maskInertText(source)
  const tokens = [...code.matchAll(RE_TOKEN)]
  const ends = matchDelimiters(tokens, code.length)

  function readArguments(from: number, maxGroups: number): Argument[] {
    const found: Argument[] = []
    let groupCount = 0

    while (found.length < MAX_ARGUMENTS) {
      const start = findMatchEnd(RE_GAP, source, found.at(-1)?.end ?? from)!
      const delimiter = code.charAt(start)
      const specification = start === from ? RE_SPECIFICATION : RE_PLAIN_SPECIFICATION
      const end = delimiter === '<' ? findMatchEnd(specification, code, start) : ends.get(start)
      if (end === undefined || (delimiter === '{' && ++groupCount > maxGroups)) break
      // After the last group, a bracket is text.
      if (delimiter === '[' && maxGroups > 0 && groupCount === maxGroups) break

      found.push({ start, end, delimiter, value: code.slice(start + 1, end - 1) })
    }
    return found
  }

  return { source, code, commands: listCommands(tokens), readArguments }
}

export function listGroups(args: Argument[]): Argument[] {
  return args.filter(({ delimiter }) => delimiter === '{')
}
