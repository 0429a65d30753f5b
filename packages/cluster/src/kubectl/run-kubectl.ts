import type { ApiRequest } from '../apiserver/request-info.ts'
/**
 * An in-browser kubectl that prints what the real one does.
 * `await runKubectl('kubectl get pods -w', api, (text, isError) => show(text), signal)` returns the exit code. Abort
 * the signal for Ctrl-C.
 * `api` connects to a cluster (see api.ts). Each printed text is one or more whole lines, without the final line break.
 * A manifest goes on the lines below the command. The caller keeps the history; completion.ts provides tab completion.
 */
import type { KubectlApi, KubectlWorkspace } from './api.ts'
import type { CommandContext, KubectlCommand } from './command-context.ts'
import type { ParsedFlags } from './flags.ts'
import leven from 'leven'
import { applyFlags, runApply } from './apply.ts'
import { canIFlags, runCanI } from './auth.ts'
import { autoscaleFlags, runAutoscale } from './autoscale.ts'
import { parseCommandLine } from './command-line.ts'
import { configCommands } from './config.ts'
import { createCommands, createFlags, runCreate } from './create.ts'
import { createTokenFlags, runCreateToken } from './create/token.ts'
import { deleteFlags, runDelete } from './delete.ts'
import { describeFlags, runDescribe } from './describe.ts'
import { cordonFlags, drainFlags, runCordon, runDrain, runUncordon } from './drain.ts'
import { runEdit } from './edit.ts'
import {
  ArgumentError,
  ExitCodeError,
  formatKubectlError,
  formatKubectlErrors,
  NotModelledError,
  UsageError,
} from './errors.ts'
import { execFlags, runExec } from './exec.ts'
import { explainFlags, runExplain } from './explain.ts'
import { exposeFlags, runExpose } from './expose.ts'
import { IGNORED_FLAGS, parseFlags } from './flags.ts'
import { getFlags, runGet } from './get.ts'
import { formatCommandHelp, formatGroupHelp, overview } from './help.ts'
import { findRealCommand, realCommandNames } from './known-commands-and-flags.ts'
import { metadataFlags, runAnnotate, runLabel, runTaint, taintFlags } from './label-annotate-taint.ts'
import { eventsFlags, logsFlags, runEvents, runLogs } from './logs.ts'
import { miscCommands } from './misc-commands.ts'
import { replaceFlags, runReplace } from './replace.ts'
import { rolloutCommands } from './rollout.ts'
import { runFlags, runPod } from './run-pod.ts'
import { runScale, scaleFlags } from './scale.ts'
import { runSetEnv, setEnvFlags } from './set-env.ts'
import { runSetImage, setImageFlags } from './set-image.ts'
import { runSetResources, setResourcesFlags } from './set-resources.ts'
import { runSetSelector, setSelectorFlags } from './set-selector.ts'
import { topCommands } from './top.ts'
import { runWait, waitFlags } from './wait.ts'

/** Keyed by command path, such as `rollout status`. */
export const commands: Readonly<Record<string, KubectlCommand>> = {
  'get': { flags: getFlags, run: runGet },
  'delete': { flags: deleteFlags, run: runDelete },
  'scale': { flags: scaleFlags, run: runScale },
  'autoscale': { flags: autoscaleFlags, run: runAutoscale },
  'apply': { flags: applyFlags, run: runApply },
  'create': { flags: createFlags, run: runCreate },
  ...createCommands,
  'create token': { flags: createTokenFlags, run: runCreateToken },
  'run': { flags: runFlags, run: runPod },
  'expose': { flags: exposeFlags, run: runExpose },
  'set image': { flags: setImageFlags, run: runSetImage },
  'set resources': { flags: setResourcesFlags, run: runSetResources },
  'set env': { flags: setEnvFlags, run: runSetEnv },
  'set selector': { flags: setSelectorFlags, run: runSetSelector },
  'edit': { flags: '', run: runEdit },
  'replace': { flags: replaceFlags, run: runReplace },
  'auth can-i': { flags: canIFlags, run: runCanI },
  ...configCommands,
  ...rolloutCommands,
  'label': { flags: metadataFlags, run: runLabel },
  'annotate': { flags: metadataFlags, run: runAnnotate },
  'taint': { flags: taintFlags, run: runTaint },
  'cordon': { flags: cordonFlags, run: runCordon },
  'uncordon': { flags: cordonFlags, run: runUncordon },
  'drain': { flags: drainFlags, run: runDrain },
  'describe': { flags: describeFlags, run: runDescribe },
  'logs': { flags: logsFlags, run: runLogs },
  'exec': { flags: execFlags, run: runExec },
  'events': { flags: eventsFlags, run: runEvents },
  'explain': { flags: explainFlags, run: runExplain },
  'wait': { flags: waitFlags, run: runWait },
  ...topCommands,
  ...miscCommands,
}

/** Matches a prefix or an edit distance of at most 2. Models cobra's SuggestionsFor. */
function isSimilar(name: string, typed: string): boolean {
  return typed !== '' && (leven(typed.toLowerCase(), name) <= 2 || name.startsWith(typed.toLowerCase()))
}

/** Suggests commands for a typed word. Returns only the word if it is a command. */
export function suggestKubectlCommands(typed: string): string[] {
  return realCommandNames.includes(typed) ? [typed] : realCommandNames.filter(name => isSimilar(name, typed))
}

/** Returns the subcommands of a group such as `rollout`, or none for a runnable command. */
function getSubcommands(first: string): string[] {
  const longer = Object.keys(commands).filter(name => name.startsWith(`${first} `))
  return commands[first] ? [] : longer.map(name => name.split(' ')[1]!)
}

/** Splits the arguments into a command and the rest. @throws {UsageError} */
function findCommand(argv: readonly string[]): { name: string; command: KubectlCommand; rest: string[] } {
  const realName = findRealCommand(argv)
  const realLength = realName?.split(' ').length ?? 1
  for (const length of [3, 2, 1].filter(each => each >= realLength && each <= argv.length)) {
    const name = argv.slice(0, length).join(' ')
    if (Object.hasOwn(commands, name)) return { name, command: commands[name]!, rest: argv.slice(length) }
  }
  const [first = '', second = ''] = argv
  if (realLength === 1 && getSubcommands(first).length)
    throw new UsageError(`unknown command ${JSON.stringify(second)} for "kubectl ${first}"`)
  if (realName) {
    const alternatives = Object.keys(commands).filter(name => name.startsWith(`${realName} `))
    if (alternatives.length) throw new UsageError(`specify a subcommand: ${alternatives.join(', ')}`)
    throw new NotModelledError(
      `kubectl ${realName}${first === 'create' ? '. Write a manifest and use kubectl apply -f' : ''}`,
    )
  }
  const suggestions = suggestKubectlCommands(first)
  throw new UsageError(
    [
      `unknown command ${JSON.stringify(first)} for "kubectl"`,
      ...(suggestions.length ? ['', 'Did you mean this?', ...suggestions.map(name => `\t${name}`)] : []),
    ].join('\n'),
  )
}

/** Moves flags that precede the command, as in `kubectl -n shop get pods`, behind it. */
function moveLeadingFlags(argv: readonly string[]): string[] {
  let start = 0
  while (argv[start]?.startsWith('-'))
    start += /^(?:-[nsv]|--(?!help$|all-namespaces$)[\w-]+)$/.test(argv[start]!) ? 2 : 1
  const rest = argv.slice(start)
  const nextFlag = rest.findIndex(word => word.startsWith('-'))
  return rest.toSpliced(nextFlag < 0 ? rest.length : nextFlag, 0, ...argv.slice(0, start))
}

/** Adds the headers for `--as` and `--as-group` to every request. */
function withImpersonation(api: KubectlApi, flags: ParsedFlags): KubectlApi {
  const [user, groups] = [flags.getString('as'), flags.getAll('as-group').join(',')]
  if (!user && !groups) return api
  const addHeaders = (request: ApiRequest): ApiRequest => ({
    ...request,
    headers: {
      ...request.headers,
      ...(user && { 'impersonate-user': user }),
      ...(groups && { 'impersonate-group': groups }),
    },
  })
  return {
    ...api,
    ask: request => api.ask(addHeaders(request)),
    watch: (request, signal) => api.watch(addHeaders(request), signal),
  }
}

export interface KubectlProcess {
  api: KubectlApi
  /** Standard input. */
  input?: string
  /** Receives the output, including its line breaks. */
  write: (text: string, isError: boolean) => void
  signal: AbortSignal
  workspace?: KubectlWorkspace
}

async function runCommand(
  typed: readonly string[],
  { api, input, write, signal, workspace }: KubectlProcess,
): Promise<void> {
  const print = (text: string) => write(`${text}\n`, false)
  const warn = (text: string) => write(`${text}\n`, true)
  const argv = moveLeadingFlags(typed[0] === 'help' ? [...typed.slice(1), '--help'] : typed)
  if (!argv.length || argv[0]!.startsWith('-')) return print(overview)
  const subcommands = getSubcommands(argv[0]!)
  if (subcommands.length && (argv.length === 1 || argv[1]!.startsWith('-')))
    return print(formatGroupHelp(argv[0]!, subcommands))
  const { name, command, rest } = findCommand(argv)
  const { flags, args, trailingArgs } = parseFlags(rest, command.flags, name)
  if (flags.getBoolean('help')) return print(formatCommandHelp(name, command.flags))
  for (const flag of IGNORED_FLAGS.filter(each => flags.getString(each) !== undefined))
    warn(`not modelled: --${flag}. It is ignored`)
  const timeout = flags.getDuration('timeout')
  const context: CommandContext = {
    api: withImpersonation(api, flags),
    args,
    flags,
    trailingArgs,
    input,
    namespace: flags.getString('namespace') ?? workspace?.namespace ?? 'default',
    print,
    write: text => write(text, false),
    warn,
    signal,
    warned: new Set(),
    errors: [],
    workspace,
    ...(timeout && { deadline: api.now() + timeout }),
  }
  await command.run(context).catch(error => {
    if (!(error instanceof ArgumentError)) throw error
    const help = `See 'kubectl ${findRealCommand(argv)} -h' for help and examples`
    throw new UsageError(`${error.message}\n${help}`, { cause: error })
  })
  const { errors } = context
  if (errors.length) throw new AggregateError(errors, formatKubectlErrors(errors))
}

/** Runs kubectl with arguments that a shell has expanded, and returns its exit code. User errors are printed. */
export async function runKubectlProcess(argv: readonly string[], process: KubectlProcess): Promise<number> {
  try {
    await runCommand(argv, process)
    return 0
  } catch (error) {
    if (process.signal.aborted) return 130
    const message = error instanceof AggregateError ? error.message : formatKubectlError(error)
    if (message) process.write(`${message}\n`, true)
    return error instanceof ExitCodeError ? error.code : 1
  }
}

/** Runs a single command line without a shell, and returns its exit code. User errors are printed, not thrown. */
export async function runKubectl(
  line: string,
  api: KubectlApi,
  print: (text: string, isError: boolean) => void,
  signal = new AbortController().signal,
  workspace?: KubectlWorkspace,
): Promise<number> {
  try {
    const { words, input } = parseCommandLine(line)
    return await runKubectlProcess(words, {
      api,
      input,
      signal,
      workspace,
      write: (text, isError) => print(text.replace(/\n$/, ''), isError),
    })
  } catch (error) {
    print(formatKubectlError(error), true)
    return 1
  }
}
