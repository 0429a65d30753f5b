/** The result of running a program: its timed output and its exit. */
import type { NetworkRequest } from '../../http.ts'
import type { FileEdit, LoopCheckpoint, RepeatingOutput } from './machine-state.ts'

/** If `code` is absent, the program runs until it is terminated. */
export interface ShellResult {
  output: { at: number; text: string; isError?: boolean }[]
  time: number
  code?: number
  reason?: 'OOMKilled'
  repeats?: RepeatingOutput
  /** The command line of the image's main program, if the script ends by starting it. */
  becomes?: readonly string[]
  /** The host that it waits for, and its polling interval. */
  awaits?: { question: NetworkRequest; every: number }
  /** The network query that it is blocked on, its time since the container started and its timeout, both in ms. */
  asks?: { question: NetworkRequest; at: number; patience: number }
  /** Checkpoint of the loop iteration that makes the query. */
  round?: LoopCheckpoint
  wrote: readonly FileEdit[]
  /** Shell state for the next command. */
  state?: { cwd: string; variables: Readonly<Record<string, string>> }
}

/** Joins output chunks into log lines, separately for stdout and stderr. */
export function joinOutputLines(output: ShellResult['output']): ShellResult['output'] {
  const lines: ShellResult['output'] = []
  const partialLines: Record<string, ShellResult['output'][number] | undefined> = {}
  for (const { at, text, isError } of output) {
    const key = isError ? 'err' : 'out'
    text.split('\n').forEach((part, index, parts) => {
      if (index > 0) partialLines[key] = undefined
      if (!part && index === parts.length - 1) return
      const line = partialLines[key]
      if (line) line.text += part
      else lines.push((partialLines[key] = { at, text: part, ...(isError && { isError }) }))
    })
  }
  return lines
}
