import type { Simulation } from '#cluster/simulation'
/** Runs a real kubectl against a served cluster. */
import type { ServedCluster } from '../src/server/serve.ts'
import type { SessionCommand } from './kubectl-session.ts'
import { spawn, spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { splitWords } from '#cluster/kubectl'
import { writeKubeconfig } from '../src/server/kubeconfig.ts'
import { serveCluster } from '../src/server/serve.ts'
import { createOnDemandClock, createTestCluster, session, settleCluster } from './kubectl-session.ts'

/** Set KUBECTL to use a binary that isn't on the PATH. */
export const KUBECTL_PATH = process.env.KUBECTL ?? 'kubectl'

/** Whether kubectl 1.`oldest` or later is available. */
export function hasKubectlSince(oldest: number): boolean {
  const { status, stdout } = spawnSync(KUBECTL_PATH, ['version', '--client', '-o', 'json'], { encoding: 'utf8' })
  const minor = status === 0 ? Number.parseInt(JSON.parse(stdout).clientVersion.minor) : 0
  if (minor < oldest) console.log(`kubectl: skipped, none of 1.${oldest} or later found; KUBECTL=FILE names one`)
  return minor >= oldest
}

/** Whether the installed kubectl is new enough to match the built-in one. */
export const hasKubectl: boolean = hasKubectlSince(34)

/** Without PATH, the system's default path could find another kubectl than the one whose version was checked. */
export function createKubectlEnv(home: string, kubeconfig: string): NodeJS.ProcessEnv {
  return { PATH: process.env.PATH, HOME: home, KUBECONFIG: kubeconfig }
}

export interface CommandResult {
  line: string
  output: string
  errors: string
  code: number
}

/** Runs commands against a served cluster, with a temporary home directory. */
export function createKubectlRunner(served: ServedCluster): {
  run: (command: SessionCommand, args?: string[]) => Promise<CommandResult>
  home: string
  close: () => void
} {
  const home = mkdtempSync(join(tmpdir(), 'podium-kubectl-'))
  const config = join(home, 'config')
  writeKubeconfig(config, served)
  const run = ({ line, input }: SessionCommand, args = splitWords(line)) =>
    new Promise<CommandResult>((resolve, reject) => {
      const child = spawn(KUBECTL_PATH, args, { cwd: home, env: createKubectlEnv(home, config), timeout: 60_000 })
      const printed = { line, output: '', errors: '', code: 0 }
      child.stdout.on('data', data => (printed.output += data))
      child.stderr.on('data', data => (printed.errors += data))
      child.on('error', reject)
      child.on('close', code => resolve({ ...printed, code: code ?? -1 }))
      child.stdin.end(input ?? '')
    })
  return { run, home, close: () => rmSync(home, { recursive: true }) }
}

/** The commands that only read, and so never wait for time to pass. */
export const RE_READ: RegExp = /^(?:get|logs|explain|rollout history|api-resources) /

/** Runs the whole session. `afterCommand` is called after each command, before time advances. */
export async function runSessionWithKubectl(
  afterCommand: (printed: CommandResult, cluster: Simulation) => Promise<void> = async () => {},
): Promise<CommandResult[]> {
  const cluster = createTestCluster()
  let mayPoll = false
  const served = await serveCluster(cluster, { clock: createOnDemandClock(undefined, () => mayPoll) })
  const kubectl = createKubectlRunner(served)
  const outputs: CommandResult[] = []
  try {
    for (const command of session) {
      settleCluster(cluster)
      mayPoll = !RE_READ.test(command.line)
      outputs.push(await kubectl.run(command))
      await afterCommand(outputs.at(-1)!, cluster)
    }
    return outputs
  } finally {
    kubectl.close()
    await served.close()
  }
}
