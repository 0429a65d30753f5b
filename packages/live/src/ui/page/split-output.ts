import type { OutputLine } from '../protocol.ts'

/** A table of `kubectl get`, or one other line of output. */
export interface OutputBlock {
  lines: string[]
  isError: boolean
  isTable: boolean
}

/** Two or more columns in upper case. */
const RE_HEADER = /^(?=.* {2})[A-Z][A-Z\d() /%_.-]*$/
/** Two padded one-word cells, as with `--no-headers`. A field of `kubectl describe` ends in a colon. */
const RE_ROW = /^\S+(?<!:) {3,}\S+(?: {3,}|$)/
/** The long messages of events read better wrapped. */
const RE_EVENT = / {2}(?:MESSAGE$|(?:Normal|Warning) {2})/

const isTableStart = (line: string) => (RE_HEADER.test(line) || RE_ROW.test(line)) && !RE_EVENT.test(line)

/** A table ends before an empty line or an error, and may span several chunks, as in a watch. */
export function splitOutput(printed: readonly OutputLine[]): OutputBlock[] {
  const blocks: OutputBlock[] = []

  for (const { text, isError } of printed) {
    for (const line of text.split('\n')) {
      const last = blocks.at(-1)
      if (last?.isTable && line && !isError) last.lines.push(line)
      else blocks.push({ lines: [line], isError, isTable: !isError && isTableStart(line) })
    }
  }

  return blocks
}
