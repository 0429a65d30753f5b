/**
 * JSON as Go reads it: the same errors in the same words, and the fields that stand twice.
 *
 * Models encoding/json/scanner.go and sigs.k8s.io/json
 */

/** The text is no JSON; `message` is Go's. */
export class JsonError extends Error {}

export interface JsonText {
  value: unknown
  /** Paths of fields that stand more than once, as `data.a`; the last one counts. */
  duplicates: string[]
}

const literals = { t: ['true', true], f: ['false', false], n: ['null', null] } as const
const escapes: Record<string, string> = {
  'b': '\b',
  'f': '\f',
  'n': '\n',
  'r': '\r',
  't': '\t',
  '"': '"',
  '\\': '\\',
  '/': '/',
}

/** Reads a whole text. @throws {JsonError} */
export function parseJson(text: string): JsonText {
  const duplicates: string[] = []
  let at = 0

  function fail(where: string): never {
    const char = text[at]
    if (char === undefined)
      throw new JsonError('unexpected end of JSON input')
    const shown = char === '\'' ? `'\\''` : char === '"' ? `'"'` : `'${JSON.stringify(char).slice(1, -1)}'`
    throw new JsonError(`invalid character ${shown} ${where}`)
  }

  function space(): void {
    while (text[at] === ' ' || text[at] === '\t' || text[at] === '\n' || text[at] === '\r')
      at++
  }

  function string(): string {
    let read = ''
    for (at++; text[at] !== '"'; at++) {
      if (text[at] === undefined || text[at]! < ' ')
        fail('in string literal')
      if (text[at] !== '\\') {
        read += text[at]
        continue
      }
      at++
      if (text[at] === 'u') {
        for (let digit = 0; digit < 4; digit++) {
          at++
          if (!/^[0-9a-f]$/i.test(text[at] ?? ''))
            fail('in \\u hexadecimal character escape')
        }
        read += String.fromCharCode(Number.parseInt(text.slice(at - 3, at + 1), 16))
      }
      else {
        read += escapes[text[at] ?? ''] ?? fail('in string escape code')
      }
    }
    at++
    return read
  }

  function digits(where: string): void {
    if (!/\d/.test(text[at] ?? ''))
      fail(where)
    while (/\d/.test(text[at] ?? ''))
      at++
  }

  function number(): number {
    const start = at
    if (text[at] === '-')
      at++
    if (text[at] === '0')
      at++
    else
      digits('in numeric literal')
    if (text[at] === '.') {
      at++
      digits('after decimal point in numeric literal')
    }
    if (text[at] === 'e' || text[at] === 'E') {
      at++
      if (text[at] === '+' || text[at] === '-')
        at++
      digits('in exponent of numeric literal')
    }
    return Number(text.slice(start, at))
  }

  function literal([word, value]: readonly [string, unknown]): unknown {
    for (let index = 1; index < word.length; index++) {
      at++
      if (text[at] !== word[index])
        fail(`in literal ${word} (expecting '${word[index]}')`)
    }
    at++
    return value
  }

  function object(path: string): Record<string, unknown> {
    const read: Record<string, unknown> = {}
    at++
    space()
    while (text[at] !== '}') {
      if (text[at] !== '"')
        fail('looking for beginning of object key string')
      const key = string()
      const here = path ? `${path}.${key}` : key
      if (Object.hasOwn(read, key))
        duplicates.push(here)
      space()
      if (text[at] !== ':')
        fail('after object key')
      at++
      Object.defineProperty(read, key, { value: value(here), enumerable: true, configurable: true, writable: true })
      space()
      if (text[at] === '}')
        break
      if (text[at] !== ',')
        fail('after object key:value pair')
      at++
      space()
      if (text[at] === '}')
        fail('looking for beginning of object key string')
    }
    at++
    return read
  }

  function array(path: string): unknown[] {
    const read: unknown[] = []
    at++
    space()
    while (text[at] !== ']') {
      read.push(value(`${path}[${read.length}]`))
      space()
      if (text[at] === ']')
        break
      if (text[at] !== ',')
        fail('after array element')
      at++
      space()
      if (text[at] === ']')
        fail('looking for beginning of value')
    }
    at++
    return read
  }

  function value(path: string): unknown {
    space()
    const char = text[at] ?? ''
    if (char === '{')
      return object(path)
    if (char === '[')
      return array(path)
    if (char === '"')
      return string()
    if (char in literals)
      return literal(literals[char as keyof typeof literals])
    return /[-\d]/.test(char) ? number() : fail('looking for beginning of value')
  }

  const read = value('')
  space()
  if (at < text.length)
    fail('after top-level value')
  return { value: read, duplicates }
}
