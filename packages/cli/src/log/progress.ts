import process from 'node:process'
import { setTimeout } from 'node:timers/promises'
import { clearStatusLine, logProgress, showStatusLine } from './log.ts'

/** Shorter tasks finish before anyone wonders, so they print nothing. */
const SILENT_MS = 2_000
const REFRESH_MS = 1_000
/** Well under ten seconds, because synchronous work delays the timer. */
const MAX_SILENCE_MS = 5_000

/** The text of each slow task that is running. They share the terminal's one status line. */
const statusTexts = new Map<string, string>()

/** When any task last logged a line. The first silence starts with the process. */
let lastLogTime = 0

function isLogDue(): boolean {
  return performance.now() - lastLogTime >= MAX_SILENCE_MS
}

function logLine(text: string): void {
  logProgress(text)
  lastLogTime = performance.now()
}

function formatStatus(label: string, start: number, status = ''): string {
  return `${label}... ${status && `${status}, `}${Math.floor((performance.now() - start) / 1000)} s`
}

/** A terminal gets a line that updates, and a log gets a new one after each silence. */
function reportStatus(texts = [...statusTexts.values()]): void {
  if (texts.length === 0) return
  if (process.stderr.isTTY) showStatusLine(texts.join(' | '))
  else if (isLogDue()) logLine(texts.join(' | '))
}

/**
 * Runs a task. If it takes more than two seconds, reports its start, its status and its duration.
 * @param label what is happening, such as "Rendering 22 slides"
 * @param task the work. It can report how far it is, such as "3 of 22 slides"
 */
export async function withProgress<T>(
  label: string,
  task: (setStatus: (status: string) => void) => Promise<T>,
): Promise<T> {
  const start = performance.now()
  const getElapsed = () => performance.now() - start
  let status = ''

  const timer = setInterval(() => {
    if (getElapsed() < SILENT_MS) return
    if (!process.stderr.isTTY && !statusTexts.has(label)) logLine(`${label}... ${status}`.trimEnd())
    statusTexts.set(label, formatStatus(label, start, status))
    reportStatus()
  }, REFRESH_MS).unref()

  try {
    const result = await task(text => (status = text))
    if (getElapsed() >= SILENT_MS) logLine(`${label}... done in ${(getElapsed() / 1000).toFixed(1)} s`)
    return result
  } finally {
    clearInterval(timer)
    statusTexts.delete(label)
    clearStatusLine()
    reportStatus()
  }
}

/** Runs a phase of a command, and names it only if the command would otherwise be silent for too long. */
export async function withPhase<T>(label: string, work: () => Promise<T>): Promise<T> {
  const start = performance.now()
  const report = () => {
    if (statusTexts.size === 0 && isLogDue()) reportStatus([formatStatus(label, start)])
  }

  const timer = setInterval(report, REFRESH_MS).unref()
  try {
    return await work()
  } finally {
    clearInterval(timer)
    clearStatusLine()
  }
}

/** Lets a due report print. Await it before work that blocks the thread for seconds. */
export function yieldToProgress(): Promise<void> {
  return setTimeout()
}
