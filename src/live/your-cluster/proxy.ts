/**
 * The way to a real cluster:
 * one `kubectl proxy`, so that every login, certificate and proxy that works for kubectl works here.
 */
import { spawn } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import process from 'node:process'
import { fileURLToPath } from 'node:url'

const runner = fileURLToPath(new URL('run-kubectl.js', import.meta.url))

/** Nothing but lists and watches of what the board shows, and of what ends pods. */
const paths
  = '^/(api|apis/[^/]+)/v1/(namespaces/[^/]+/)?(nodes|namespaces|pods|services|events|deployments|replicasets|statefulsets|daemonsets|jobs|endpointslices)$'

const noKubectl = 'kubectl isn\'t on the path: install it (https://kubernetes.io/docs/tasks/tools/) and try again'

/** The cluster that a kubeconfig names, and what is read of it: one namespace, or all. */
export interface Target { context: string, namespace?: string }

/** What to read, as somebody asks for it. */
export interface Wanted { context?: string, namespace?: string, isWhole?: boolean }

function start(words: readonly string[]) {
  const child = spawn(process.execPath, [runner, ...words], { stdio: ['pipe', 'pipe', 'pipe'] })
  const printed = { output: '', errors: '' }
  child.stdin.on('error', () => {})
  child.stdout.setEncoding('utf8').on('data', text => printed.output += text)
  child.stderr.setEncoding('utf8').on('data', text => printed.errors = (printed.errors + text).slice(-4_000))
  const ended = new Promise<number>((resolve, reject) =>
    child.on('error', reject).on('close', code => resolve(code ?? 1)))
  return { child, printed, ended, end: () => void child.stdin.end() }
}

/**
 * What kubectl and the programs that it logs in with wrote last, as one line;
 * its own log, whose lines begin as E1222, repeats what it answers.
 */
function wordsOf(errors: string) {
  return errors
    .split('\n')
    .filter(line => line.trim() && !/^[IWEF]\d{4} /.test(line))
    .at(-1)
    ?.trim() ?? ''
}

/** Its complaint about a context that isn't there, or isn't named. */
const noContext = /^(?:current-context|cannot locate|context ) ?/

/**
 * Reads the kubeconfig; no cluster is asked.
 * @throws Error of one line where there is no such context, or the file can't be read
 */
export async function targetOf({ context, namespace, isWhole }: Wanted = {}): Promise<Target> {
  const { printed, ended, end } = start([
    'config',
    'view',
    '--minify',
    '-o',
    'json',
    ...(context === undefined ? [] : ['--context', context]),
  ])
  const code = await ended
  end()
  if (code === 127)
    throw new Error(noKubectl)
  const complaint = wordsOf(printed.errors).replace(/^error: /, '')
  if (code !== 0 && !noContext.test(complaint))
    throw new Error(`kubectl: ${complaint || `ended with ${code}`}`)
  const config = code === 0 ? JSON.parse(printed.output) : {}
  if (!config.clusters?.[0]?.cluster?.server) {
    throw new Error(
      context === undefined
        ? 'kubectl has no current cluster: name one with --context; '
        + 'kubectl config get-contexts lists them. podium cluster simulates one'
        : `--context ${context}: kubectl knows no such cluster; kubectl config get-contexts lists them`,
    )
  }
  const own = { context: context ?? config['current-context'] }
  return isWhole ? own : { ...own, namespace: namespace ?? config.contexts[0].context.namespace ?? 'default' }
}

export interface Proxy {
  url: string
  /** What kubectl has written besides its answers: why a login failed, say. */
  words: () => string
  end: () => void
}

/** Starts a proxy that answers only who knows its address. @throws Error of one line with kubectl's own words */
export async function openProxy(context: string): Promise<Proxy> {
  const key = randomBytes(24).toString('hex')
  const { child, printed, ended, end } = start([
    'proxy',
    '--context',
    context,
    '--port=0',
    '--address=127.0.0.1',
    '--append-server-path',
    `--api-prefix=/${key}/`,
    '--reject-methods=^(POST|PUT|PATCH|DELETE)$',
    `--accept-paths=${paths}`,
  ])
  const port = await new Promise<string>((resolve, reject) => {
    child.stdout.on('data', () => {
      const found = /127\.0\.0\.1:(\d+)/.exec(printed.output)?.[1]
      if (found)
        resolve(found)
    })
    ended.then(
      code =>
        reject(
          new Error(code === 127 ? noKubectl : `kubectl proxy: ${wordsOf(printed.errors) || `ended with ${code}`}`),
        ),
      reject,
    )
  })
  return { url: `http://127.0.0.1:${port}/${key}`, words: () => wordsOf(printed.errors), end }
}
