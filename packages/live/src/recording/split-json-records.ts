/**
 * Splits streamed text into JSON records. Unlike a streaming JSON parser, it skips the prefixes that log exports put
 * before each record, and resumes after a truncated line.
 */

export interface JsonRecord {
  /** The line on which the record starts. */
  line: number
  /** A JSON object or string, not yet validated. Omitted if the record exceeds `MAX_RECORD_LENGTH`. */
  text?: string
}

/** In characters. The API server accepts request bodies up to 3 MiB. */
export const MAX_RECORD_LENGTH = 64_000_000

/** Keys under which exports list their records. The list can be any size, so its items are split too. */
const RE_LIST_KEY = /"(?:entries|events|items|logEvents|records|results)"\s*:\s*$/
const LOOKBEHIND_LENGTH = 64

/** What can start a line inside an indented record. Anything else starts a new record. */
const CONTINUATION_CHARACTERS = ' \t\r\n"}]'

/** Returns a function that takes each chunk of text and returns the records that it completes. End with no argument. */
export function createRecordSplitter(): (chunk?: string) => JsonRecord[] {
  let line = 1
  let depth = 0
  let isInString = false
  let isEscaped = false
  let isLineStart = false
  let lookbehind = ''
  /** The record in progress, with its text from earlier chunks. */
  let open: JsonRecord | undefined

  function append(record: JsonRecord, text: string): void {
    const fits = record.text !== undefined && record.text.length + text.length <= MAX_RECORD_LENGTH
    record.text = fits ? record.text + text : undefined
  }

  function close(rest: string): JsonRecord {
    const record = open!
    append(record, rest)
    open = undefined
    depth = 0
    isInString = isEscaped = false
    return record
  }

  function followsListKey(chunk: string, index: number): boolean {
    const start = index - LOOKBEHIND_LENGTH
    return RE_LIST_KEY.test(start < 0 ? lookbehind + chunk.slice(0, index) : chunk.slice(start, index))
  }

  function split(chunk: string): JsonRecord[] {
    const records: JsonRecord[] = []
    let start = 0
    for (let index = 0; index < chunk.length; index++) {
      const character = chunk[index]!
      if (open && isLineStart && (isInString || !CONTINUATION_CHARACTERS.includes(character)))
        records.push(close(chunk.slice(start, index)))
      isLineStart = character === '\n'
      if (isLineStart) {
        line++
      } else if (isInString) {
        isInString = isEscaped || character !== '"'
        isEscaped = !isEscaped && character === '\\'
        if (!isInString && depth === 0) records.push(close(chunk.slice(start, index + 1)))
      } else if (character === '"' || character === '{') {
        if (!open) [open, start] = [{ line, text: '' }, index]
        if (character === '"') isInString = true
        else depth++
      } else if (open && character === '}' && --depth === 0) {
        records.push(close(chunk.slice(start, index + 1)))
      } else if (character === '[' && depth === 1 && followsListKey(chunk, index)) {
        records.push(close(`${chunk.slice(start, index)}[]}`))
      }
    }
    if (open) append(open, chunk.slice(start))
    lookbehind = (lookbehind + chunk).slice(-LOOKBEHIND_LENGTH)
    return records
  }

  return chunk => (chunk === undefined ? (open ? [close('')] : []) : split(chunk))
}
