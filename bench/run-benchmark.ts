import type { ExceededLimit } from './report.ts'
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { projectRoot } from '#base/paths'
import { OVER_LIMIT_EXIT_CODE } from './report.ts'

const MAX_ATTEMPTS = 3

/** Returns the limits that the rows exceeded, or undefined if the benchmark crashed. */
type Attempt = (rows: string[]) => Promise<ExceededLimit[] | undefined>

/** Runs a benchmark once, in a new process. */
export async function runBenchmark(file: string, rows: string[]): ReturnType<Attempt> {
  const exceeded: ExceededLimit[] = []
  const child = fork(file, rows, { cwd: projectRoot })
  child.on('message', message => exceeded.push(message as ExceededLimit))

  const [code] = await once(child, 'close')
  return code === (exceeded.length > 0 ? OVER_LIMIT_EXIT_CODE : 0) ? exceeded : undefined
}

/** Repeats the rows that are over a limit, because times vary. Returns whether each figure met its limit once. */
export async function retryOverLimit(rows: string[], attempt: Attempt): Promise<boolean> {
  let exceeded = await attempt(rows)

  for (let count = 2; count <= MAX_ATTEMPTS && exceeded?.length; count++) {
    const names = new Set(exceeded.map(({ name }) => name))
    const failedRows = new Set(exceeded.flatMap(({ row }) => row ?? []))
    console.log(`Attempt ${count} of ${MAX_ATTEMPTS}, for: ${[...names].join('; ')}`)
    exceeded = (await attempt([...failedRows]))?.filter(({ name }) => names.has(name))
  }
  return exceeded?.length === 0
}
