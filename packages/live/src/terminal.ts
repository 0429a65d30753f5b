/** The terminal of a running cluster: the containers' shell, plus kubectl, curl, an editor and the cluster's clock. */
import type { KubectlApi, KubectlWorkspace } from '#cluster/kubectl'
import type { ProgramCall } from '#cluster/terminal'
import type { ClusterAction } from './action-history.ts'
import type { ClusterRun } from './cluster-run.ts'
import type { ShortNames } from './short-names.ts'
import { runKubectlProcess, suggestKubectlCommands } from '#cluster/kubectl'
import {
  createDatePlaceholder,
  diffTerminalStates,
  parseDurationMs,
  resolveTimes,
  runTerminalLine,
} from '#cluster/terminal'
import { advanceRun } from './cluster-run.ts'
import { runCurl } from './curl.ts'
import { parseLoad } from './load-command.ts'
import { expandShortNames } from './short-names.ts'
import { SWITCH_VERBS } from './switches.ts'
import { getTerminalState } from './terminal-state.ts'

export interface TerminalContext {
  run: ClusterRun
  /** `name` labels the command's changes on the timeline. */
  createApi: (name: string) => KubectlApi
  getShortNames: () => ShortNames
  /** Runs `help`, `stop` and the other switches, and answers for programs that don't exist. */
  runBuiltin: (argv: readonly string[]) => { text: string; isError: boolean }
  /** Performs a load or a change of the terminal's state, and adds it to the history. */
  record: (action: Omit<ClusterAction, 'at'>) => void
  /** Runs the cluster for some ms at once, even if it is paused. Defaults to advancing `run`. */
  advance?: (ms: number) => void
  edit?: KubectlWorkspace['edit']
  /** For the files and variables, in characters. */
  maxStateLength?: number
  /** Receives whole lines, without the final line break. */
  print: (text: string, isError: boolean) => void
  signal: AbortSignal
}

/** About as long as a real kubectl takes to start. The controllers react to the previous command meanwhile. */
const PROGRAM_START_MS = 100

const RE_EDITOR = /^(?:vim?|nano|emacs)$/

/** Whether the line is kubectl's without the word `kubectl`, even though the shell has a command of that name. */
function isBareKubectl([name = '', ...args]: readonly string[]): boolean {
  return (/^(?:exec|top|wait)$/.test(name) && args.length > 0) || (name === 'set' && /^[a-z]/.test(args[0] ?? ''))
}

/** The text filter `cut` always has an option. Without one, `cut` disconnects a node. */
const isCutSwitch = ([name, ...args]: readonly string[]) => name === 'cut' && !args.some(arg => arg.startsWith('-'))

const isProgram = (argv: readonly string[]) =>
  RE_EDITOR.test(argv[0]!) || isCutSwitch(argv) || /^(?:curl|date|load|sleep)$/.test(argv[0]!) || isBareKubectl(argv)

/** Returns kubectl's arguments. The word `kubectl` is optional, and kubectl itself answers a mistyped command. */
function getKubectlArgs(argv: readonly string[]): readonly string[] | undefined {
  const [name = '', ...args] = argv
  if (name === 'kubectl' || name === 'k') return args
  if ((SWITCH_VERBS as readonly string[]).includes(name)) return undefined
  const isKubectl =
    name === 'help'
      ? args.length > 0
      : name.startsWith('-') || (name.length > 2 && suggestKubectlCommands(name).length > 0)
  return isKubectl ? argv : undefined
}

function fail({ write }: ProgramCall, message: string): number {
  write(`${message}\n`, true)
  return 1
}

async function runEditor(call: ProgramCall, edit: TerminalContext['edit']): Promise<number> {
  const { argv, workspace } = call
  const [name, file, ...extra] = argv
  if (!edit) return fail(call, 'not modelled: an editor outside the page')
  if (!file || extra.length || /^[-+]/.test(file))
    return fail(call, `not modelled: ${name} with anything but one file name`)
  if (workspace.listDirectory(file)) return fail(call, `${name}: ${file}: Is a directory`)
  const text = await edit(file, workspace.readFile(file) ?? '')
  if (text !== undefined) workspace.writeFile(file, text && !text.endsWith('\n') ? `${text}\n` : text)
  return 0
}

async function runSleep(call: ProgramCall, { createApi, signal }: TerminalContext): Promise<number> {
  const ms = parseDurationMs(call.argv[1] ?? '')
  if (!(ms >= 0)) return fail(call, `sleep: invalid time interval '${call.argv[1] ?? ''}'`)
  const api = createApi('')
  // Short steps let Ctrl+C end it.
  for (let left = ms; left > 0 && !signal.aborted; left -= 1_000) await api.sleep(Math.min(left, 1_000))
  return 0
}

function runLoad(call: ProgramCall, { run, record }: TerminalContext): number {
  const load = parseLoad(run.cluster, call.workspace.namespace, call.argv.slice(1))
  if (typeof load === 'string') return fail(call, load)

  record({ name: call.argv.join(' '), does: { load } })
  return 0
}

export function createTerminal() {
  let lastCode = 0
  /** Spreads curl's requests over the pods. */
  let curlCount = 0

  async function runProgram(call: ProgramCall, context: TerminalContext): Promise<number> {
    const { argv, input, write, workspace } = call
    const { run, createApi, edit, signal } = context
    const [name = '', ...args] = argv
    if (RE_EDITOR.test(name)) return await runEditor(call, edit)
    if (name === 'sleep') return await runSleep(call, context)
    if (name === 'load') return runLoad(call, context)
    if (name === 'date') {
      const text = resolveTimes(createDatePlaceholder(args, 0), createApi('').now())
      if (text.includes('%') || args.some(arg => !/^(?:\+|-u$)/.test(arg)))
        return fail(call, `not modelled: ${argv.join(' ')}`)
      write(`${text}\n`, false)
      return 0
    }
    if (name === 'curl') {
      const { lines, isError } = runCurl(run.cluster, args, (curlCount++ * 0.618) % 1)
      lines.forEach(line => write(`${line}\n`, isError))
      return Number(isError)
    }
    const kubectlArgs = getKubectlArgs(argv)
    if (kubectlArgs) {
      const api = createApi(kubectlArgs.join(' '))
      const expanded = expandShortNames(kubectlArgs, context.getShortNames())
      return await runKubectlProcess(expanded, { api, input, write, signal, workspace: { ...workspace, edit } })
    }
    const { text, isError } = context.runBuiltin(argv)
    if (text) write(`${text}\n`, isError)
    return Number(isError)
  }

  /** Runs a command line and returns its exit code. */
  return async function runLine(line: string, context: TerminalContext): Promise<number> {
    const { run, print, signal, advance = ms => advanceRun(run, run.cluster.now + ms) } = context
    const before = getTerminalState(run)
    const { history } = run
    function startProgram(call: ProgramCall): Promise<number> {
      // A line that only reads leaves a paused or rewound cluster where it is.
      if (run.history !== history) advance(PROGRAM_START_MS)
      return runProgram(call, context)
    }
    const host = { isProgram, print, signal, runProgram: startProgram, maxStateLength: context.maxStateLength }
    const { code, state } = await runTerminalLine(line, before, host, lastCode)
    const changes = diffTerminalStates(before, state)
    const name = line
      .trim()
      .split('\n')[0]!
      .replace(/^(?:\$\s*)?(?:k|kubectl)\s+/, '')
    if (changes) context.record({ name, does: { terminal: changes } })
    return (lastCode = code)
  }
}
