/**
 * Connects to a real cluster through `kubectl proxy`, so that any login, certificate or proxy that works for kubectl
 * works here.
 */
import { spawn } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import process from 'node:process'
import { setImmediate } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { UserError } from '#base/errors'

const RUNNER_PATH = fileURLToPath(new URL('run-kubectl.js', import.meta.url))

/** Allows only lists and watches of the kinds that are drawn or that own pods. */
const ALLOWED_PATHS =
  '^/(api|apis/[^/]+)/v1/(namespaces/[^/]+/)?(nodes|namespaces|pods|services|events|deployments|replicasets|statefulsets|daemonsets|jobs|endpointslices)$'

const KUBECTL_NOT_FOUND =
  'kubectl was not found in PATH. Install it (https://kubernetes.io/docs/tasks/tools/) and try again'

/** A kubeconfig context and the namespace to read; all namespaces if omitted. */
export interface ClusterTarget {
  context: string
  namespace?: string
}

/** The command-line options that select a target. `isWhole` means all namespaces. */
export interface TargetOptions {
  context?: string
  namespace?: string
  isWhole?: boolean
}

function spawnKubectl(args: readonly string[]) {
  const child = spawn(process.execPath, [RUNNER_PATH, ...args], { stdio: ['pipe', 'pipe', 'pipe'] })
  const printed = { output: '', errors: '' }
  child.stdin.on('error', () => {})
  child.stdout.setEncoding('utf8').on('data', text => (printed.output += text))
  child.stderr.setEncoding('utf8').on('data', text => (printed.errors = (printed.errors + text).slice(-4_000)))
  const ended = new Promise<number>((resolve, reject) =>
    child.on('error', reject).on('close', code => resolve(code ?? 1)),
  )
  return { child, printed, ended, end: () => void child.stdin.end() }
}

/**
 * Returns the last stderr line from kubectl or its credential plugin. Skips klog lines (`E1222 …`), which repeat the
 * error.
 */
function getLastErrorLine(errors: string) {
  return (
    errors
      .split('\n')
      .filter(line => line.trim() && !/^[IWEF]\d{4} /.test(line))
      .at(-1)
      ?.trim() ?? ''
  )
}

/** Matches kubectl's errors for an unknown or unset context. */
const RE_NO_CONTEXT = /^(?:current-context|cannot locate|context ) ?/

/**
 * Resolves the target from the kubeconfig, without contacting the cluster.
 * @throws Error if the context doesn't exist or the file can't be read
 */
export async function resolveTarget({ context, namespace, isWhole }: TargetOptions = {}): Promise<ClusterTarget> {
  const { printed, ended, end } = spawnKubectl([
    'config',
    'view',
    '--minify',
    '-o',
    'json',
    ...(context === undefined ? [] : ['--context', context]),
  ])
  const code = await ended
  end()
  if (code === 127) throw new UserError(KUBECTL_NOT_FOUND)
  const errorMessage = getLastErrorLine(printed.errors).replace(/^error: /, '')
  if (code !== 0 && !RE_NO_CONTEXT.test(errorMessage))
    throw new UserError(`kubectl: ${errorMessage || `ended with ${code}`}`)
  const config = code === 0 ? JSON.parse(printed.output) : {}
  if (!config.clusters?.[0]?.cluster?.server) {
    throw new UserError(
      context === undefined
        ? 'kubectl has no current context. Choose one with --context ' +
            '(see "kubectl config get-contexts"), or simulate a cluster with "podium cluster"'
        : `--context ${context}: unknown context. Run "kubectl config get-contexts" to list them`,
    )
  }
  const target = { context: context ?? config['current-context'] }
  return isWhole ? target : { ...target, namespace: namespace ?? config.contexts[0].context.namespace ?? 'default' }
}

export interface KubectlProxy {
  url: string
  /** kubectl's last stderr line, such as the reason for a failed login. */
  readLastError: () => Promise<string>
  end: () => void
}

/**
 * Starts a proxy behind a secret path prefix.
 * @throws Error with kubectl's own message
 */
export async function openProxy(context: string): Promise<KubectlProxy> {
  const key = randomBytes(24).toString('hex')
  const { child, printed, ended, end } = spawnKubectl([
    'proxy',
    '--context',
    context,
    '--port=0',
    '--address=127.0.0.1',
    '--append-server-path',
    `--api-prefix=/${key}/`,
    '--reject-methods=^(POST|PUT|PATCH|DELETE)$',
    `--accept-paths=${ALLOWED_PATHS}`,
  ])
  const port = await new Promise<string>((resolve, reject) => {
    child.stdout.on('data', () => {
      const found = /127\.0\.0\.1:(\d+)/.exec(printed.output)?.[1]
      if (found) resolve(found)
    })
    ended.then(
      code =>
        reject(
          new UserError(
            code === 127
              ? KUBECTL_NOT_FOUND
              : `kubectl proxy: ${getLastErrorLine(printed.errors) || `ended with ${code}`}`,
          ),
        ),
      reject,
    )
  })

  async function readLastError(): Promise<string> {
    // Node may handle a response before stderr that was written earlier. It polls for I/O between two immediates.
    await setImmediate()
    await setImmediate()
    return getLastErrorLine(printed.errors)
  }

  return { url: `http://127.0.0.1:${port}/${key}`, readLastError, end }
}
