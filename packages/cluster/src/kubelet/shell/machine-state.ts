/** The in-memory, deterministic machine that a command runs on: variables, files, a clock and a network. */
import type { NetworkReply, NetworkRequest } from '../../http.ts'
import { resolvePath } from './resolve-path.ts'

/**
 * A file write, or a deletion if `text` is absent. `at` is ms since the container started. A directory's text is
 * `DIRECTORY_MARKER`.
 */
export interface FileEdit {
  at: number
  path: string
  text?: string
}
export const DIRECTORY_MARKER = '\uE006'

export interface OutputChunk {
  at: number
  text: string
  isError?: boolean
}

/** A network reply. `at` is ms since the container started. */
export type TimedReply = NetworkReply & { at: number }

/**
 * A script's state at the start of an iteration of its final loop: output, variables and number of replies. The script
 * can resume here without replaying earlier iterations.
 */
export interface LoopCheckpoint {
  at: number
  /** The output so far. Cluster links store the field under this name. */
  says: readonly OutputChunk[]
  variables: Readonly<Record<string, string>>
  asked: number
}

/** Mounts by path. A file outside all of them is writable. */
export type MountModes = Readonly<Record<string, 'ro' | 'rw'>>

export interface ShellEnvironment {
  /** The checkpoint to resume from. */
  round?: LoopCheckpoint
  variables?: Readonly<Record<string, string>>
  /** The pod's name. */
  host?: string
  user?: number
  /** Memory limit in bytes. */
  memory?: number
  /** Initial files by path. */
  files?: Readonly<Record<string, string>>
  mounts?: MountModes
  /** External file writes, sorted by time. */
  edits?: readonly FileEdit[]
  /** When each awaited host became available, in the order that the script waited for them. */
  found?: readonly number[]
  /** Replies to the queries made so far. */
  replies?: readonly TimedReply[]
  /** Whether standard input stays open. */
  stdin?: boolean
  /** The pod's namespace. `address` is its IP. */
  namespace?: string
  address?: string
  /** The image name. Some utilities print differently in older releases. */
  image?: string
  /** Whether a command line starts the image's main program, which runs until it is terminated. */
  runs?: (words: readonly string[]) => boolean
  /** The initial working directory. `from` is the start time, in ms since the container started. */
  cwd?: string
  from?: number
  /** The command line of PID 1, for `ps`. */
  first?: string
}

/** Thrown by `exit`, `return`, `break` and `continue`. */
export class ControlFlowSignal extends Error {
  readonly what: 'exit' | 'return' | 'break' | 'continue'
  readonly code: number
  readonly reason?: 'OOMKilled'
  constructor(what: ControlFlowSignal['what'], code: number, reason?: 'OOMKilled') {
    super(what)
    this.what = what
    this.code = code
    if (reason) this.reason = reason
  }
}

/** Output that repeats periodically from a given time. */
export interface RepeatingOutput {
  from: number
  every: number
  output: { at: number; text: string }[]
}

/** Thrown when the deadline of `timeout` passes. */
export class TimeoutSignal extends Error {}

/** Thrown by a terminal's program that hasn't exited yet, after it has written its output so far. */
export class SuspendSignal extends Error {}

/** Thrown when a network query has no reply yet. `patience` is its timeout in ms. */
export class PendingQuerySignal extends Error {
  readonly question: NetworkRequest
  readonly patience: number
  constructor(question: NetworkRequest, patience: number) {
    super('asks')
    this.question = question
    this.patience = patience
  }
}

/** Thrown when a program runs until it is terminated, or until a host that it waits for is available. */
export class RunsForeverSignal extends Error {
  readonly repeats?: RepeatingOutput
  readonly words?: readonly string[]
  constructor({ repeats, words }: { repeats?: RepeatingOutput; words?: readonly string[] } = {}) {
    super('runs on')
    if (repeats) this.repeats = repeats
    if (words) this.words = words
  }
}

/** Directories whose content comes from the image. */
const imageDirectoryPattern =
  /^\/(?:app|bin|data|dev|docker-[\w.-]+|etc|lib\d*|opt|proc|run|sbin|srv|sys|usr|var)(?:\/|$)/

/** A script that exceeds this many steps is treated as endless. */
const MAX_STEPS = 100_000

/** Limits the replies per program, because each one replays the script. */
const MAX_REPLIES = 200

/** Linux's default TCP connect timeout. */
const CONNECT_TIMEOUT_MS = 127_000

/** The cluster DNS IP that installers usually choose. */
export const CLUSTER_DNS_IP = '10.96.0.10'

/** Models managedHostsFileContent in pkg/kubelet/kubelet_pods.go */
function createHostsFile(host: string, address: string) {
  return `# Kubernetes-managed hosts file.
127.0.0.1\tlocalhost
::1\tlocalhost ip6-localhost ip6-loopback
fe00::0\tip6-localnet
fe00::0\tip6-mcastprefix
fe00::1\tip6-allnodes
fe00::2\tip6-allrouters
${address}\t${host}
`
}

export function createMachine({
  variables = {},
  host = '',
  user = 0,
  memory = Infinity,
  round,
  files = {},
  mounts = {},
  edits = [],
  found = [],
  replies = [],
  namespace = 'default',
  address = '',
  image = '',
  stdin = false,
  runs = () => false,
  first = 'sh',
  cwd = '/',
  from = 0,
}: ShellEnvironment) {
  const fileSystem = new Map(
    Object.entries({
      '/etc/hostname': `${host}\n`,
      '/etc/hosts': createHostsFile(host, address),
      '/etc/resolv.conf':
        `search ${namespace}.svc.cluster.local svc.cluster.local cluster.local\n` +
        `nameserver ${CLUSTER_DNS_IP}\noptions ndots:5\n`,
      '/etc/passwd': 'root:x:0:0:root:/root:/bin/sh\n',
      '/tmp': DIRECTORY_MARKER,
      '/root': DIRECTORY_MARKER,
      '/home': DIRECTORY_MARKER,
      ...files,
    }),
  )
  const wrote: FileEdit[] = []
  const sought: NetworkRequest[] = []
  let asked = 0
  let serviceEnv: Readonly<Record<string, string>> | undefined
  let time = round?.at ?? from
  let steps = 0
  let edited = 0
  const listDescendants = (path: string) =>
    [...fileSystem.keys()].filter(each => each.startsWith(path === '/' ? '/' : `${path}/`))
  const machine = {
    variables: {
      PATH: '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin',
      HOSTNAME: host,
      ...variables,
      HOME: '/root',
    } as Record<string, string>,
    cwd,
    mounts,
    host,
    user,
    address,
    image,
    stdin,
    first,
    runs,
    /** In ms since the container started. */
    deadline: Infinity,
    /** The number of words in the `for` loops so far. */
    loopWords: 0,
    output: [...(round?.says ?? [])] as OutputChunk[],
    /** The script's final loop. `round` is the checkpoint of its latest iteration. */
    last: undefined as object | undefined,
    round,
    wrote,
    /** Hosts that the script has waited for. */
    sought,
    get time() {
      return time
    },
    /** Advances the clock, and applies the external file writes that are due. */
    pass(ms: number) {
      const isTimedOut = machine.deadline < Infinity && time + ms >= machine.deadline
      if (!isTimedOut && !Number.isFinite(ms)) throw new RunsForeverSignal()
      time = isTimedOut ? machine.deadline : time + ms
      steps += 1
      if (steps > MAX_STEPS) throw new RunsForeverSignal()
      for (; edited < edits.length && edits[edited]!.at <= time; edited++) {
        const { path, text } = edits[edited]!
        text === undefined ? fileSystem.delete(path) : fileSystem.set(path, text)
      }
      if (isTimedOut) throw new TimeoutSignal()
    },
    /** Advances the clock to the next external file write. Returns false if there is none. */
    advanceToNextEdit(): boolean {
      const next = edits[edited]
      if (next) machine.pass(next.at - time)
      return next !== undefined
    },
    /** True while a loop condition is evaluated. Network utilities then only check availability. */
    waiting: false,
    /** A container carries on after a utility that isn't modelled. A terminal treats it as a failure. */
    unmodelledExitCode: 0,
    backgroundJob: undefined as RunsForeverSignal | undefined,
    /** Implements `wait`. @throws RunsForeverSignal if a background job never exits */
    waitForJobs(): number {
      if (machine.backgroundJob) throw machine.backgroundJob
      return 0
    },
    /** @throws ControlFlowSignal if the memory limit is exceeded */
    allocate(bytes: number) {
      if (bytes > memory || bytes === Infinity) {
        machine.pass(1_000)
        throw new ControlFlowSignal('exit', 137, 'OOMKilled')
      }
    },
    resolvePath: (path: string): string => resolvePath(machine.cwd, path),
    isDirectory: (path: string) =>
      path === '/' ||
      fileSystem.get(path) === DIRECTORY_MARKER ||
      listDescendants(path).length > 0 ||
      /^\/(?:bin|dev|etc|lib|opt|proc|sbin|sys|usr(?:\/\w+)?|var(?:\/\w+)?)$/.test(path),
    exists: (path: string) => fileSystem.has(path) || machine.isDirectory(path),
    read: (path: string) => (fileSystem.get(path) === DIRECTORY_MARKER ? undefined : fileSystem.get(path)),
    write(path: string, text: string | undefined) {
      text === undefined ? fileSystem.delete(path) : fileSystem.set(path, text)
      wrote.push({ at: time, path, ...(text !== undefined && { text }) })
    },
    /** Lists the names in a directory. */
    list: (path: string) =>
      [
        ...new Set(listDescendants(path).map(each => each.slice(path === '/' ? 1 : path.length + 1).split('/')[0]!)),
      ].sort(),
    under: listDescendants,
    /** Whether a host that the script waits for is available by now. */
    isAvailable(question: NetworkRequest) {
      const key = JSON.stringify(question)
      let index = sought.findIndex(each => JSON.stringify(each) === key)
      if (index < 0) index = sought.push(question) - 1
      return (found[index] ?? Infinity) <= time
    },
    /** Returns the first awaited host whose time of availability isn't known yet. */
    getPendingQuery: (): NetworkRequest | undefined =>
      found.length < sought.length ? sought[found.length] : undefined,
    /** Returns the variables of the Services that existed when the container started. Fetched lazily. */
    serviceVariables: (): Readonly<Record<string, string>> =>
      (serviceEnv ??= machine.ask({ host: '', services: true }).variables ?? {}),
    /** Returns the number of replies consumed. */
    asked: () => asked,
    /** Sends a network query. @throws PendingQuerySignal if the reply isn't known yet */
    ask(question: NetworkRequest, patience = CONNECT_TIMEOUT_MS): NetworkReply {
      const reply = replies[asked++]
      const timeoutMs = Math.min(patience, machine.deadline - time)
      if (!reply && replies.length >= MAX_REPLIES) {
        machine.output.push({
          at: time,
          text: `not modelled: what a program is answered after its ${MAX_REPLIES}th question\n`,
          isError: true,
        })
        throw new RunsForeverSignal()
      }
      if (!reply) throw new PendingQuerySignal(question, timeoutMs)
      machine.pass(Math.max(0, reply.at - time))
      return reply
    },
    /** Whether a path belongs to the image's own files, which aren't modelled. */
    isHidden(path: string) {
      const isInModelledDirectory = (each: string): boolean =>
        fileSystem.get(each) === DIRECTORY_MARKER ||
        (each.includes('/', 1) && isInModelledDirectory(each.slice(0, each.lastIndexOf('/'))))
      return path === '/' || (!isInModelledDirectory(path) && !fileSystem.has(path) && imageDirectoryPattern.test(path))
    },
  }
  machine.pass(0)
  return machine
}

export type ShellMachine = ReturnType<typeof createMachine>
