/**
 * Whoever starts a server ends it too, in whatever way:
 * by a signal, by closing the terminal, or by ending npm, which may not be able to say so.
 */
import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import process from 'node:process'
import { isAlive } from './temporary-folder.ts'

/** The name of a process and the one that started it; undefined where the system doesn't tell. */
function lookUp(pid: number): { name: string, parent: number } | undefined {
  try {
    const [, name = '', parent] = process.platform === 'linux'
      ? /\((.*)\) \S (\d+)/s.exec(readFileSync(`/proc/${pid}/stat`, 'utf8'))!
      : /(\S+) +(\d+)/.exec(execFileSync('ps', ['-o', 'comm=,ppid=', '-p', String(pid)], { encoding: 'utf8' }))!
    return { name, parent: Number(parent) }
  }
  catch {
    return undefined
  }
}

/** npm puts a shell between itself and a command, which stays when npm is killed. */
function npmAbove(): number | undefined {
  const { name = '', parent = 0 } = process.env.npm_execpath === undefined ? {} : lookUp(process.ppid) ?? {}
  return name.endsWith('sh') && parent > 1 ? parent : undefined
}

// Looked up at the start: the server may take a while to be there, and whoever wanted it may be gone by then.
const starter = process.ppid
const npm = npmAbove()

const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const

/**
 * Calls `stop` when whoever started this process wants it to end, or is gone; maybe several times.
 * @returns ends that
 */
export function whenEnded(stop: () => void): () => void {
  // Windows tells of the same parent for ever.
  const isAbandoned = () => process.ppid !== starter || !isAlive(starter) || (npm !== undefined && !isAlive(npm))
  const timer = setInterval(() => isAbandoned() && stop(), 1_000)
  signals.forEach(signal => process.on(signal, stop))
  return () => {
    clearInterval(timer)
    signals.forEach(signal => process.off(signal, stop))
  }
}
