/** Runs the kubectl commands of a watch or a lab, with the input's files. */
import type { KubectlWorkspace } from '#cluster/kubectl'
import type { Simulation, TracedMessage } from '#cluster/simulation'

export interface CommandWarning {
  /** The field of the input. */
  path: string
  message: string
}

export interface CommandResult {
  /** What kubectl printed, if it failed. It can quote a file or a Secret. */
  error?: string
  /** The files and the standard input that it read. */
  manifests: string[]
  /** The API server's responses to it. */
  responses: TracedMessage[]
  warnings: CommandWarning[]
}

/** `inputPath` names the command in warnings, as in `writes[0]`. `mustFail` is set if it starts with `! `. */
export type CommandRunner = (command: string, inputPath: string, mustFail?: boolean) => Promise<CommandResult>

/** The simulated kubectl gives up after this many ms, where the real one waits until it is interrupted. */
const KUBECTL_TIMEOUT_MS = 600_000
const TOO_MANY_REQUESTS = 429
export const RE_CONTINUATION = /\\\n\s*/g
const RE_LEADING_DOT = /^\.(?:\/|$)/
const RE_UNMODELLED = /not modelled: ([^\s:]+):.*/g
/** What acts only inside a container or on traffic, and so changes no revision. */
const RE_INVISIBLE_FIELD =
  /Ingress|NetworkPolicy|securityContext|dns|host(?:Aliases|PID|IPC|Users|name|Port)|FQDN|shareProcess|imagePullSecrets|terminationMessage|volumeMounts|trafficDistribution/

function listDirectory(files: Readonly<Record<string, string>>, path: string): string[] | undefined {
  const prefix = path.replace(/\/?$/, '/').replace(RE_LEADING_DOT, '')
  const paths = Object.keys(files).filter(name => name.startsWith(prefix))
  if (paths.length === 0) return undefined

  return paths
    .map(name => name.slice(prefix.length))
    .filter(name => !name.includes('/'))
    .sort()
}

/** Whether kubectl made its change and is still waiting for the result, as for an object with a finalizer. */
function isStillWaiting(cluster: Simulation, start: { time: number; traceLength: number }): boolean {
  const sentMessages = cluster.trace.slice(start.traceLength)
  const hasWritten = sentMessages.some(({ kind, summary }) => kind === 'Txn' && summary.client === 'kubectl')
  return hasWritten && cluster.now > start.time + KUBECTL_TIMEOUT_MS
}

/** Leaves out discovery, whose responses have no resource. */
function isResponseToKubectl({ kind, to, summary }: TracedMessage): boolean {
  return kind === 'Response' && to === 'kubectl' && Boolean(summary.resource)
}

/** Lists the pods whose eviction a disruption budget has refused. */
export function listRefusedEvictions(responses: readonly TracedMessage[]): string[] {
  return responses.flatMap(({ summary }) => (Number(summary.status) === TOO_MANY_REQUESTS ? String(summary.name) : []))
}

/** A warning points into the file if the command read only one. */
function listWarnings(errors: string, readFiles: readonly string[], inputPath: string): CommandWarning[] {
  return [...errors.matchAll(RE_UNMODELLED)]
    .filter(([, field]) => !RE_INVISIBLE_FIELD.test(field!))
    .map(([message, field]) => ({
      path: readFiles.length === 1 ? `files.${readFiles[0]}.${field}` : inputPath,
      message,
    }))
}

export async function createCommandRunner(
  cluster: Simulation,
  files: Readonly<Record<string, string>>,
): Promise<CommandRunner> {
  // Imported on demand, because the talk's example doesn't need kubectl.
  const { createPublicCluster, parseCommandLine } = await import('#cluster/public-cluster')
  let namespace = 'default'

  return async (command, inputPath, mustFail) => {
    const readFiles: string[] = []
    const workspace: KubectlWorkspace = {
      namespace,
      setNamespace: name => (namespace = name),
      listDirectory: path => listDirectory(files, path),
      writeFile: () => {},
      readFile(path) {
        const name = path.replace(RE_LEADING_DOT, '')
        // A manifest below the command stands for any other file.
        if (!Object.hasOwn(files, name)) return parseCommandLine(command).input

        readFiles.push(name)
        return files[name]
      },
    }

    const start = { time: cluster.now, traceLength: cluster.trace.length }
    const { code, errors } = await createPublicCluster(cluster, workspace).kubectl(command)
    const [, ...inputLines] = command.trim().replace(RE_CONTINUATION, '').split('\n')
    const responses = cluster.trace.slice(start.traceLength).filter(isResponseToKubectl)

    // A blocked drain has cordoned its node and keeps retrying, so it counts as a failure only if it is marked as one.
    const isBlocked = mustFail && listRefusedEvictions(responses).length > 0
    const isSuccess = code === 0 || (!isBlocked && isStillWaiting(cluster, start))

    return {
      error: isSuccess ? undefined : errors.trim(),
      manifests: [...readFiles.map(name => files[name]!), ...inputLines],
      responses,
      warnings: isSuccess ? listWarnings(errors, readFiles, inputPath) : [],
    }
  }
}
