import type { ChildProcess } from 'node:child_process'
import type { DeckMessage } from '#client/slidev'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { createServer } from 'node:net'
import { basename, dirname, resolve } from 'node:path'
import process from 'node:process'
import { createCompileReporter } from './deck/compile-report.ts'
import { watchInputs } from './deck/watch-inputs.ts'
import { withProgress } from './log/progress.ts'
import { explainListenError, parsePort } from './parse-option-values.ts'
import { createFolder } from './safe-write/temporary-folder.ts'
import { onShutdown } from './shutdown.ts'
import { startSlidev } from './slidev/slidev-process.ts'
import { assertServableStubs } from './slidev/stubs.ts'

/**
 * Recompiles the deck. If an article is invalid, throws and leaves the previous deck in place.
 * @param changed paths changed since the last call; empty on the first call and on a warm-up call
 * @param again requests another call, for work that can wait until the deck is shown
 * @returns the warnings
 */
export type CompileFunction = (changed: string[], again: () => void) => Promise<string[]>

export interface PresentOptions {
  /** Path of the deck. */
  entry: string
  compile: CompileFunction
  /** Returns another file to serve, if a compilation had to leave the deck as it was. */
  getFallback?: () => string | undefined
  /** Files and folders that trigger a recompile. Each compilation may add more. */
  watch: string[]
  /** The Markdown articles among them. A finished save of one is compiled without delay. */
  articles?: string[]
  /** Defaults to the first free port from 3030. */
  port?: string
  /** Password for remote access. An empty string generates one; undefined disables remote access. */
  remote?: string
  /** Environment variables for Slidev. */
  env?: NodeJS.ProcessEnv
  /** Opens a browser if there is a display. */
  open?: boolean
  /** Printed after the URLs of the slides. */
  editorUrl?: string
}

/** How long the slides show a warning. It remains in the terminal. */
const HINT_MS = 20_000
/** How long Slidev may take to exit before it is killed. */
const SHUTDOWN_TIMEOUT_MS = 3_000
const EMPTY_MESSAGE: DeckMessage = { text: '', isFailure: false }

/** Whether a browser window can open. False in CI and on a machine without a display. */
export function hasScreen(env: NodeJS.ProcessEnv = process.env, platform: string = process.platform): boolean {
  if (env.CI) return false
  return (
    platform === 'darwin' || platform === 'win32' || Boolean(env.DISPLAY || env.WAYLAND_DISPLAY || env.WSL_DISTRO_NAME)
  )
}

/** @throws UserError if the port is invalid or unavailable */
async function assertPortFree(text: string): Promise<void> {
  const port = parsePort(text, 1)
  const server = createServer()
  const problem = await new Promise<Error | undefined>(resolve =>
    server.once('error', resolve).listen(port, 'localhost', () => resolve(undefined)),
  )
  server.close()
  if (problem) throw explainListenError(problem, port)
}

/**
 * Wraps an action so that it never runs concurrently. Calls made during a run cause one more run afterwards.
 * @param action must not throw
 */
export function createCoalescingRunner(action: () => Promise<void>): () => Promise<void> {
  let running: Promise<void> | undefined
  let isPending = false
  const runLoop = async () => {
    do {
      isPending = false
      await action()
    } while (isPending)
    running = undefined
  }
  return () => {
    isPending = running !== undefined
    running ??= runLoop()
    return running
  }
}

/** Starts Slidev, which loads its modules and then waits for a message that the deck is ready. */
function spawnSlidev(path: string, { port, remote, env, open = true }: PresentOptions): ChildProcess {
  // With --remote, the browser would open on a password prompt. Use the printed URL, which contains the password.
  const shouldOpen = open && remote === undefined && hasScreen()
  const options = [
    ...(shouldOpen ? ['--open'] : []),
    ...(port === undefined ? [] : ['--port', port]),
    ...(remote === undefined ? [] : ['--remote', remote]),
  ]
  return startSlidev([path, ...options], {
    cwd: dirname(path),
    env,
    stdio: ['inherit', 'inherit', 'inherit', 'ipc'],
    waitsForDeck: true,
  })
}

/** Resolves with Slidev's exit code, or with 0 if it was asked to stop. */
async function waitForExit(slidev: ChildProcess): Promise<number> {
  // A terminal sends Ctrl-C to both processes. Otherwise disconnect, so that Slidev cleans up and exits
  // (packages/cli/src/slidev/exit-with-parent.js). On Windows a signal would kill it immediately.
  let killTimer: NodeJS.Timeout | undefined
  const unsubscribe = onShutdown(() => {
    if (slidev.connected) slidev.disconnect()
    killTimer ??= setTimeout(() => slidev.kill('SIGKILL'), SHUTDOWN_TIMEOUT_MS)
  })
  try {
    // Node emits no 'close' after a disconnect.
    const [code] = (await once(slidev, 'exit')) as [number | null]
    return killTimer ? 0 : (code ?? 0)
  } finally {
    unsubscribe()
    clearTimeout(killTimer)
  }
}

/** Shows compile errors on the slides until they are fixed, and warnings briefly. */
function createMessageSender(slidev: ChildProcess): (message: DeckMessage) => void {
  let current = EMPTY_MESSAGE
  let hintTimer: NodeJS.Timeout | undefined
  const send = (message: DeckMessage) => {
    current = message
    clearTimeout(hintTimer)
    // The callback ignores the error if the server has just stopped.
    slidev.send(message, () => {})
    if (!message.isFailure && message.text !== '') hintTimer = setTimeout(send, HINT_MS, EMPTY_MESSAGE).unref()
  }
  // A server that has just started or restarted has no message yet.
  slidev.on('message', event => event === 'listening' && send(current))
  // A save without new warnings doesn't dismiss the current one early.
  return message => void ((message.text !== '' || current.isFailure) && send(message))
}

/**
 * Compiles the deck, serves it with Slidev, and recompiles when a watched file changes. While an article is invalid,
 * the last good deck stays, and the error appears in the terminal and on the slides. A new warning appears on the
 * slides briefly.
 * @returns Slidev's exit code; 0 if it was asked to stop; 1 if the first compilation fails and leaves no deck
 */
export async function present(options: PresentOptions): Promise<number> {
  const { compile, watch: watched, articles = [], port, editorUrl } = options
  const path = resolve(options.entry)
  if (port !== undefined) await assertPortFree(port)
  await createFolder(dirname(path))
  const slidev = spawnSlidev(path, options)
  const exited = once(slidev, 'exit')
  const listening = new Promise<void>(resolve => slidev.on('message', event => event === 'listening' && resolve()))
  const failed = exited.then(() => Promise.reject(new Error('Slidev exited')))
  // A failure is reported by the compiler or by Slidev.
  withProgress('Starting the presentation server', () => Promise.race([listening, failed])).catch(() => {})

  const changed = new Set<string>()
  let update: (() => void) | undefined
  const recompile = createCompileReporter(
    () => {
      const paths = [...changed]
      changed.clear()
      return compile(paths, () => update?.())
    },
    basename(path),
    text => console.error(`\n${text}`),
    () => existsSync(path),
  )
  const first = await recompile()
  if (first.isFailure && !existsSync(path)) {
    slidev.kill('SIGKILL')
    await exited
    return 1
  }
  const fallback = options.getFallback?.()
  if (fallback && fallback !== path) {
    slidev.kill('SIGKILL')
    await exited
    return present({ ...options, entry: fallback })
  }
  try {
    assertServableStubs(dirname(path))
  } catch (error) {
    slidev.kill('SIGKILL')
    throw error
  }
  if (!slidev.connected) return ((await exited)[0] as number | null) ?? 1
  slidev.send('compiled')
  const showMessage = createMessageSender(slidev)
  // The audience may already be watching, so startup warnings stay off the slides.
  if (first.isFailure) showMessage(first)

  const watcher = watchInputs(watched, articles, path => {
    changed.add(path)
    update?.()
  })
  let nextEntry: string | undefined
  const runLoop = createCoalescingRunner(async () => {
    const message = await recompile(changed.size > 0)
    showMessage(message)
    watcher.add(watched)

    // The file that Slidev serves may have slides that must be left out, and it can't change files while it runs.
    const replacement = message.isFailure ? options.getFallback?.() : undefined
    if (!replacement || replacement === path || !slidev.connected) return
    nextEntry = replacement
    slidev.disconnect()
  })
  let updating: Promise<void> | undefined
  update = () => void (updating = runLoop())
  // The first slides are ready (packages/cli/src/slidev/warm-up.ts), so there is CPU time to warm up the compiler,
  // unless a save has already done that.
  slidev.on('message', event => event === 'ready' && !updating && update())
  slidev.on('message', event => event === 'listening' && editorUrl && console.log(`\n  Editor: ${editorUrl}\n`))
  const code = await waitForExit(slidev)
  await watcher.close()
  await updating
  return nextEntry ? present({ ...options, entry: nextEntry, open: false }) : code
}
