import type { ChildProcess } from 'node:child_process'
import type { Attachment } from './attachments/create-attachments.ts'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { delimiter, join, resolve } from 'node:path'
import process from 'node:process'
import { setTimeout as delay } from 'node:timers/promises'
import { stripVTControlCharacters } from 'node:util'
import { MAX_ARTICLE_BYTES } from '#compiler/inputs'
import { killProcessTree } from '../kill-process-tree.ts'
import { clearStatusLine } from '../log/log.ts'
import { withTemporaryFolder } from '../safe-write/temporary-folder.ts'
import { stopOnSignal } from '../signals.ts'
import { appendAttachments } from './append-attachments.ts'
import { escapeImagePaths } from './escape-image-paths.ts'
import { resolveCommand } from './resolve-command.ts'

export interface ModelCommand {
  command: string
  /** In seconds, for each call. */
  timeout: number
  /** Appended to the command for each image, with `{}` as its path. Without it, no image is sent. */
  attach?: string
  /** For each call. */
  maxImages?: number
  /** The most picture rounds. The default depends on the task. */
  rounds?: number
}

export interface CommandResult {
  /** Without colour codes. */
  output: string
  /** One line. */
  failure?: string
}

const IS_WINDOWS = process.platform === 'win32'
/** How long a command has to clean up, and to flush a pipe that a server it started keeps open. */
const GRACE_MS = 1_000
const MAX_STDERR_LENGTH = 10_000
const MAX_QUOTED_LENGTH = 300
/** Of POSIX shells and of cmd.exe. */
const NOT_FOUND_CODES = [127, 9009]
/** Braille patterns, and the circles and blocks of other spinners and of progress bars. */
const RE_SPINNER_FRAME = /[\u2800-\u28FF\u25D0-\u25D3\u25F0-\u25F7\u2580-\u259F]/g
/**
 * Ollama wraps a line by erasing its last word and printing it again. That can't be undone, because it repeats a very
 * long word without erasing it. Other programs erase after a colour code, or to clear a status line.
 */
// oxlint-disable-next-line no-control-regex
const RE_WORD_WRAP = /(?<!^|\x1B\[[\d;]*[mG])\x1B\[K\n/m

function createEnvironment(folder: string): NodeJS.ProcessEnv {
  // Otherwise Claude Code attaches the file that an `@path` in the article names.
  const environment = { ...process.env, CLAUDE_CODE_DISABLE_ATTACHMENTS: '1' }
  if (IS_WINDOWS) return environment

  const folders = process.env.PATH?.split(delimiter).map(entry => resolve(entry))
  return { ...environment, PWD: folder, PATH: folders?.join(delimiter) }
}

function describeExit({ exitCode, signalCode }: ChildProcess, output: string): string | undefined {
  if (exitCode === null) return `was stopped by ${signalCode}`
  if (NOT_FOUND_CODES.includes(exitCode)) return 'was not found. Install it, or correct --with'
  if (exitCode !== 0) return `failed with exit code ${exitCode}`
  return output.trim() === ''
    ? 'printed no answer. It must read standard input, and write to standard output'
    : undefined
}

/** Quotes the end of a command's output, to follow a sentence. Returns an empty string if it has no text. */
export function quoteOutput(text: string): string {
  const line = stripVTControlCharacters(text)
    .replace(RE_SPINNER_FRAME, '')
    .replace(/[\s\p{Cc}]+/gu, ' ')
    .trim()
  return line && `. It printed: ${line.length > MAX_QUOTED_LENGTH ? '…' : ''}${line.slice(-MAX_QUOTED_LENGTH)}`
}

async function runInFolder(
  { command, timeout }: ModelCommand,
  commandLine: string,
  prompt: string,
  folder: string,
): Promise<CommandResult> {
  // A process group of its own lets one signal reach all of its children.
  const child = spawn(commandLine, {
    shell: true,
    cwd: folder,
    env: createEnvironment(folder),
    detached: !IS_WINDOWS,
  })
  const closed = new Promise(resolve => child.once('close', resolve))
  const waitForClose = () => Promise.race([closed, delay(GRACE_MS, undefined, { ref: false })])

  const stop = new AbortController()
  let signalNumber: number | undefined
  const timer = setTimeout(() => stop.abort(`timed out after ${timeout} s. Raise --timeout`), timeout * 1000)
  const unsubscribe = stopOnSignal((_, number) => {
    signalNumber = number
    stop.abort()
  })

  let stdout = ''
  let stderr = ''
  child.stderr.setEncoding('utf8').on('data', (chunk: string) => (stderr = (stderr + chunk).slice(-MAX_STDERR_LENGTH)))
  const decoder = new TextDecoder('utf-8', { fatal: true })
  child.stdout.on('data', (bytes: Uint8Array) => {
    let chunk: string
    try {
      chunk = decoder.decode(bytes, { stream: true })
    } catch {
      return stop.abort("printed text that isn't UTF-8. Make it print UTF-8")
    }

    if (stdout.length + chunk.length <= MAX_ARTICLE_BYTES) stdout += chunk
    else stop.abort('printed more than 1 MB, which is too long for an outline')

    if (chunk.includes('\n') && RE_WORD_WRAP.test(stdout))
      stop.abort('wraps its lines, which damages the answer. For Ollama, add --nowordwrap')
  })
  // A command that fails may never read the prompt.
  child.stdin.on('error', () => {}).end(prompt)

  await once(child, 'exit', { signal: stop.signal }).catch((error: Error) =>
    stop.abort(`can't start (${error.message})`),
  )
  clearTimeout(timer)
  if (stop.signal.aborted) killProcessTree(child, 'SIGTERM')
  await waitForClose()
  if (stop.signal.aborted) killProcessTree(child, 'SIGKILL')
  child.stdout.destroy()
  child.stderr.destroy()
  unsubscribe()

  if (signalNumber !== undefined) {
    clearStatusLine()
    process.exit(128 + signalNumber)
  }

  const output = stripVTControlCharacters(stdout)
  const problem = stop.signal.aborted ? String(stop.signal.reason) : describeExit(child, output)
  // Some commands print their errors to stdout.
  const ending = quoteOutput(stderr) || (child.exitCode ? quoteOutput(output) : '')
  return { output, failure: problem && `${JSON.stringify(command)} ${problem}${ending}` }
}

/** Runs the user's command through the shell, in a folder with only the attachments, with a prompt as its standard input. */
export function runModelCommand(
  command: ModelCommand,
  prompt: string,
  attachments: readonly Attachment[] = [],
): Promise<CommandResult> {
  return withTemporaryFolder(tmpdir(), async folder => {
    const { text, restore } = escapeImagePaths(prompt)
    let input = text
    let commandLine = resolveCommand(command.command, process.cwd())

    if (command.attach && attachments.length > 0) {
      for (const { name, data } of attachments) await writeFile(join(folder, name), data)
      const paths = attachments.map(({ name }) => join(folder, name))
      commandLine = appendAttachments(commandLine, command.attach, paths)
      // Ollama appends its arguments to the last line, where a slash would become the start of the first path.
      if (!input.endsWith('\n')) input += '\n'
    }

    const { output, failure } = await runInFolder(command, commandLine, input, folder)
    return { output: restore(output), failure }
  })
}
