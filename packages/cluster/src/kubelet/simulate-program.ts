/** Simulates a container's program: its timed output, its listening ports and its exit. */
import type { Container } from '../objects.ts'
import type { ShellEnvironment } from './shell/machine-state.ts'
import type { ShellResult } from './shell/program-result.ts'
import { findImage } from './image-registry.ts'
import { isServiceVariable } from './service-env-vars.ts'
import { executeCommand } from './shell/execute.ts'
import { resolveCounters } from './shell/output-placeholders.ts'
import { utilities } from './shell/utilities.ts'

/** How the containers of an image behave. Times are ms since the container started. */
export interface ImageBehavior {
  /** Ports that it listens on after `startsAfter`. */
  listens?: readonly number[]
  startsAfter?: number
  /** Key of its HTTP handler in http-handlers.ts. */
  site?: string
  /** Known HTTP paths. Other paths return 404. If absent, every path succeeds. */
  paths?: readonly string[]
  /** Its log lines. Cluster links store the field under this name. */
  says?: readonly string[]
  /** Set if it exits by itself. */
  exits?: { after: number; code: number }
  /** Time from SIGTERM to exit. If absent, it ignores the signal, as PID 1 does by default. */
  endsAfter?: number
  /** Unless one of these variables is set, it logs `says` and exits with code 1. */
  needs?: { variables: readonly string[]; says: readonly string[] }
  /** Whether it includes a shell and the usual utilities. */
  shell?: boolean
  /** The utility that receives the container's arguments, unless they name another one. */
  entry?: string
  /** Working directory. Defaults to the root. */
  workingDir?: string
  /** Names of the image's main program. If absent, any command that isn't a shell utility counts. */
  runs?: readonly string[]
  /** Listens on the container's declared ports, if there are any. */
  plain?: true
  /** Alternative behaviours, selected by a subcommand argument. */
  modes?: Readonly<Record<string, ImageBehavior>>
}

/** The predicted run of a container's program, if nothing interferes. */
export interface ContainerProgram extends Omit<ShellResult, 'becomes'> {
  listens: readonly number[]
  startsAfter: number
  paths?: readonly string[]
  site?: string
  /** Its command line. */
  words?: readonly string[]
  endsAfter?: number
  /** Why it can't start. */
  error?: string
}

const emptyProgram = { listens: [], startsAfter: 0, wrote: [] }

type ProgramConfig = Pick<Container, 'command' | 'args' | 'env' | 'ports'> & { stdin?: boolean }

/**
 * Returns the ports from arguments such as `--http-port=8080`, the declared ports for an unknown image, or the image's
 * defaults.
 */
function getListeningPorts(
  { listens = [], plain }: ImageBehavior,
  { command = [], args = [], ports = [] }: ProgramConfig,
): readonly number[] {
  const named = [...command, ...args].flatMap(word => /^--?(?:(?:http-)?port|listen)=:?(\d+)$/.exec(word)?.[1] ?? [])
  const declared = plain ? ports.flatMap(({ containerPort }) => containerPort ?? []) : []
  return listens.length && named.length ? named.map(Number) : declared.length ? declared : listens
}

function createImageProgram(image: ImageBehavior, config: ProgramConfig): ContainerProgram {
  const { startsAfter = 0, paths, says: logs = [], exits, endsAfter, site, needs, shell, runs } = image
  const { env = [], command = [], args = [], stdin } = config
  const listens = getListeningPorts(image, config)
  const toLogLines = (texts: readonly string[]) =>
    texts.map(text => ({ at: Math.min(startsAfter, exits?.after ?? Infinity), text }))
  if (needs && !env.some(({ name }) => needs.variables.includes(name)))
    return { ...emptyProgram, output: toLogLines(needs.says).map(line => ({ ...line, at: 200 })), time: 250, code: 1 }
  // A shell without stdin exits immediately.
  const end = exits ?? (shell && !runs && !listens.length && !stdin ? { after: 10, code: 0 } : undefined)
  return {
    ...emptyProgram,
    listens,
    startsAfter,
    ...(paths && { paths }),
    ...(site && { site, words: [...command, ...args] }),
    ...(endsAfter !== undefined && { endsAfter }),
    output: toLogLines(logs),
    time: end?.after ?? 0,
    ...(end && { code: end.code }),
  }
}

/** BusyBox httpd. */
const webServer: ImageBehavior = { listens: [80], endsAfter: 100, site: 'busybox' }
const getCommandName = ([word = '']: readonly string[]) => word.split('/').at(-1)!
/** Commands that the shell handles itself, in addition to its utilities. */
const shellCommandPattern = /^(?:sh|bash|ash|dash|exec|command|time|nice|nohup|env|eval|timeout|xargs)$/
const isShellUtility = (name: string) => shellCommandPattern.test(name) || Object.hasOwn(utilities, name)

/** Whether the command line starts the image's main program: by name, or because no utility has that name. */
export function isImageCommand({ runs, listens, shell }: ImageBehavior, argv: readonly string[]): boolean {
  const name = getCommandName(argv)
  const isMatch = runs ? runs.includes(name) : Boolean(listens?.length) && !isShellUtility(name)
  return isMatch || (Boolean(shell) && name === 'httpd')
}

/** Whether a container's main process is an interactive shell. */
export function isShell({ image = '', command, args = [] }: Pick<Container, 'image' | 'command' | 'args'>): boolean {
  const argv = [...(command ?? []), ...args]
  const found = findImage(image)
  return argv.length
    ? /^(?:sh|bash|ash|dash)$/.test(getCommandName(argv)) && argv.slice(1).every(word => /^-[il]+$/.test(word))
    : 'image' in found && Boolean(found.image.shell && !found.image.runs && !found.image.listens)
}

/** Returns why the runtime can't start this command line, or undefined if it can. */
export function getStartError(image: ImageBehavior, argv: readonly string[]): string | undefined {
  if (isImageCommand(image, argv) || (image.shell && isShellUtility(getCommandName(argv)))) return undefined
  const reason = argv[0]?.includes('/')
    ? `stat ${argv[0]}: no such file or directory`
    : 'executable file not found in $PATH'
  return `exec: "${argv[0]}": ${reason}`
}

/** If a script ends by starting the image's main program, appends that program's run to the script's. */
function appendImageProgram(
  { becomes, ...outcome }: ShellResult,
  image: ImageBehavior,
  config: ProgramConfig,
): ContainerProgram {
  if (!becomes) return { ...emptyProgram, ...outcome }
  const port =
    getCommandName(becomes) === 'httpd' && !image.runs?.includes('httpd')
      ? Number(becomes[becomes.indexOf('-p') + 1]) || 80
      : undefined
  const { output, time, startsAfter, ...own } = createImageProgram(port ? { ...webServer, listens: [port] } : image, {
    ...config,
    command: [...becomes],
    args: [],
  })
  const later = outcome.time
  return {
    ...own,
    ...outcome,
    startsAfter: later + startsAfter,
    time: later + time,
    output: [...outcome.output, ...output.map(line => ({ ...line, at: line.at + later }))],
    ...(own.code !== undefined && { code: own.code }),
  }
}

/** Predicts the program of a container from its image, config and environment. */
export function createProgram(
  image: ImageBehavior,
  config: ProgramConfig,
  environment: ShellEnvironment = {},
): ContainerProgram {
  const { env = [] } = config
  const own = Object.fromEntries(env.map(({ name, value = '' }) => [name, value]))
  // Service variables come from the node. If any is referenced, the first reply holds them.
  const usesServiceVariables = [...(config.command ?? []), ...(config.args ?? []), ...Object.values(own)].some(text =>
    [...text.matchAll(/\$\(([^()]+)\)/g)].some(([, name = '']) => isServiceVariable(name) && !(name in own)),
  )
  const [serviceReply, ...replies] = environment.replies ?? []
  if (usesServiceVariables && !serviceReply)
    return {
      ...emptyProgram,
      output: [],
      time: 0,
      asks: { question: { host: '', services: true }, at: 0, patience: 5_000 },
    }
  const variables = usesServiceVariables
    ? Object.fromEntries(
        Object.entries(own).map(([name, value]) => [name, expandReferences(value, serviceReply!.variables ?? {})]),
      )
    : own
  const [command = [], args = []] = [config.command, config.args].map(argv =>
    argv?.map(word =>
      expandReferences(word, usesServiceVariables ? { ...serviceReply!.variables, ...variables } : variables),
    ),
  )
  const argv =
    image.entry && !command.length && !isShellUtility(getCommandName(args))
      ? [image.entry, ...args]
      : [...command, ...args]
  const mode = image.modes && argv.find(word => !word.startsWith('-') && Object.hasOwn(image.modes!, word))
  if (mode) return createImageProgram(image.modes![mode]!, config)
  const name = getCommandName(argv)
  const runs = (commandLine: readonly string[]) => isImageCommand(image, commandLine)
  // The main program receives the remaining words as arguments.
  if (!argv.length || runs(argv) || (!command.length && (name.startsWith('-') || !image.shell))) {
    return name === 'httpd'
      ? appendImageProgram({ output: [], time: 0, wrote: [], becomes: argv }, image, config)
      : createImageProgram(image, config)
  }
  const error = getStartError(image, argv)
  if (error) return { ...emptyProgram, output: [], time: 0, error }
  return appendImageProgram(
    executeCommand(argv, {
      ...environment,
      ...(usesServiceVariables && { replies }),
      variables,
      runs,
      first: argv.join(' '),
    }),
    image,
    config,
  )
}

/**
 * Expands `$(NAME)` in arguments and variables. Unknown names stay unchanged, and `$$` escapes a `$`.
 * Models third_party/forked/golang/expansion/expand.go
 */
export function expandReferences(text: string, variables: Readonly<Record<string, string>>): string {
  return text.replaceAll(/\$\$|\$\(([^()]+)\)/g, (whole, name?: string) =>
    whole === '$$' ? '$' : (variables[name!] ?? whole),
  )
}

/** Returns the last `maxLines` lines that a program has logged `elapsed` ms after its start. */
export function getLogLines(
  { output, repeats }: Pick<ContainerProgram, 'output' | 'repeats'>,
  elapsed: number,
  maxLines = 1_000,
): { at: number; text: string }[] {
  const lines: { at: number; text: string }[] = output.filter(({ at }) => at <= elapsed)
  if (!repeats || elapsed < repeats.from) return lines.slice(-maxLines)
  const rounds = Math.floor((elapsed - repeats.from) / repeats.every)
  const first = Math.max(0, rounds - Math.ceil(maxLines / Math.max(1, repeats.output.length)))
  for (let round = first; repeats.output.length && round <= rounds; round++) {
    lines.push(
      ...repeats.output
        .map(({ at, text }) => ({ at: at + repeats.from + round * repeats.every, text: resolveCounters(text, round) }))
        .filter(({ at }) => at <= elapsed),
    )
  }
  return lines.slice(-maxLines)
}
