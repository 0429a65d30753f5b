import type { Json } from '../../model/deck-config.ts'
import { parse } from 'yaml'

/** `length` is the number of characters consumed. `problem` follows the directive's name in a warning. */
export type ParsedValue<T> = { length: number } & ({ value: T } | { problem: string })

/** Parses a directive's value from the text that follows its name. */
export type ValueParser<T> = (text: string) => ParsedValue<T>

/** No value. An explicit `true` is accepted. */
export function parseFlag(text: string): ParsedValue<true> {
  return { value: true, length: /^true\b/.exec(text)?.[0].length ?? 0 }
}

/** A flag that `only` may follow, which changes nothing: the text must stay hidden either way. */
export function parseHideFlag(text: string): ParsedValue<true> {
  return /^only\b/.test(text) ? { value: true, length: 'only'.length } : parseFlag(text)
}

/** A flag that `for ID` may follow. The value is that ID. */
export function parseCaptionTarget(text: string): ParsedValue<string | undefined> {
  const [match, id] = /^for\b[ \t]*([\w./-]*)/.exec(text) ?? []
  if (!match) return { value: undefined, length: parseFlag(text).length }

  const { length } = match
  return id ? { value: id, length } : { length, problem: `needs a component's name after "for"` }
}

/** An optional positive integer, 1 by default. */
export function parseCount(text: string): ParsedValue<number> {
  const [count = ''] = /^[1-9]\d{0,3}\b/.exec(text) ?? []
  return { value: Number(count || 1), length: count.length }
}

/** Text up to the end of the comment. */
export function parseText(text: string): ParsedValue<string> {
  // Non-breaking spaces are preserved: French has one before a question mark.
  const value = unquote(text.replace(/[ \t\r\n]+/g, ' ').trim())
  const { length } = text
  return isOmitted(text) || value === '' ? { length, problem: 'needs text after it' } : { value, length }
}

export function parseOptionalText(text: string): ParsedValue<string | undefined> {
  return isOmitted(text) ? { value: undefined, length: 0 } : parseText(text)
}

export function parseName(text: string): ParsedValue<string> {
  const { value, length } = readToken(text)
  return /^[a-z][\w-]*$/i.test(value)
    ? { value, length }
    : { length, problem: 'needs a name after it, such as scheduler-decision' }
}

/** A section's ID, which may be pasted with the rest of its URL. */
export function extractId(text: string): string {
  return text.replace(/^.*[#/]|\?.*$/g, '')
}

export function parseId(text: string): ParsedValue<string> {
  const { value, length } = readToken(text)
  const id = extractId(value)
  return id ? { value: id, length } : { length, problem: "needs a section's ID after it, such as after two-layers" }
}

const MAX_MINUTES = 600

export function parseMinutes(text: string): ParsedValue<number> {
  const { value, length } = readToken(text)
  const minutes = Number(value)
  if (minutes > 0 && minutes <= MAX_MINUTES) return { value: minutes, length }

  const isOutOfRange = value !== '' && Number.isFinite(minutes)
  const wanted = isOutOfRange ? `a number above 0 and up to ${MAX_MINUTES}` : 'a number after it'
  return { length, problem: `needs ${wanted}, such as minutes 2` }
}

export function createChoiceParser<const T extends string>(choices: readonly T[]): ValueParser<T> {
  return text => {
    const { value, length } = readToken(text)
    const choice = choices.find(candidate => candidate === value)
    if (choice !== undefined) return { value: choice, length }
    return {
      length,
      problem: `${value === '' ? 'needs' : `can't be ${value}: it must be`} one of ${choices.join(', ')}`,
    }
  }
}

/**
 * A recording file, the kinds to omit, and one cue per line: a line number of the file and its caption.
 * For example `recording rollout.story without EndpointSlice`, then `32 One word changes: the image.`
 */
export function parseRecording(text: string): ParsedValue<Json> {
  const { length } = text
  const [header = '', ...lines] = text.split('\n').map(line => line.trim())
  const [file = '', without = ''] = header.split(/\s+without\s+/)
  if (file === '') return { length, problem: 'needs a file after it, such as recording rollout.story' }
  const cues: Json[] = []
  for (const line of lines.filter(Boolean)) {
    const [, lineNumber, caption = ''] = /^(\d+)(?!\d)(.*)$/.exec(line) ?? []
    if (lineNumber === undefined)
      return { length, problem: `needs a line number before "${line}": podium recording ${file} lists them` }
    cues.push([Number(lineNumber), caption.trim()])
  }
  return { value: { file, without: without.split(/[\s,]+/).filter(Boolean), cues }, length }
}

/** JSON (`{"pods": 3}`) or YAML flow syntax (`{pods: 3}`). */
export function parseData(text: string): ParsedValue<Json> {
  const length = findClosingBracket(text)
  try {
    const value = parse(text.slice(0, length), { maxAliasCount: 0, logLevel: 'silent' }) as Json
    if (typeof value === 'object' && value !== null) return { value, length }
  } catch {
    // Invalid YAML gets the same warning as a scalar.
  }
  return { length, problem: 'needs an object in braces after it, such as input {members: 5}' }
}

/** Returns the offset after the bracket that closes the first one. Brackets in quotes don't count. */
function findClosingBracket(text: string): number {
  let depth = 0
  for (const { 0: token, index } of text.matchAll(/"(?:[^"\\]|\\.)*"|'[^']*'|[{}[\]]/g)) {
    if (token === '{' || token === '[') depth++
    else if (token === '}' || token === ']') depth--
    if (depth === 0 && token.length === 1) return index + 1
  }
  return text.length
}

function isOmitted(text: string): boolean {
  return text === '' || /^[,\n]/.test(text)
}

function readToken(text: string): { value: string; length: number } {
  const [token = ''] = /^[^\s,]+/.exec(text) ?? []
  return { value: unquote(token), length: token.length }
}

function unquote(text: string): string {
  return /^(?:"[^"]*"|'[^']*')$/.test(text) ? text.slice(1, -1).trim() : text
}
