// @module-tag full
/**
 * Replays command lines with a real kubectl, and compares the output with that of a real cluster (v1.36.2, three
 * kubelets with containerd). In a session file, `  $ ` starts a command, `  > ` continues it, the output follows, and `
 *  [3]` means exit code 3.
 */
import type { Simulation } from '#cluster/simulation'
import { spawn, spawnSync } from 'node:child_process'
import { mkdirSync, readdirSync, readFileSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { fileURLToPath } from 'node:url'
import { expect, it } from 'vitest'
import { clusterHandlers, list, runTo, startCluster } from '#cluster/simulation'
import { sampleCases } from '../../../compiler/test/sweep.ts'
import { serveCluster } from '../../src/server/serve.ts'
import { slowOnDemandClock } from '../kubectl-session.ts'
import { normalizeKubectlVersion } from '../kubectl-versions.ts'
import { createKubectlRunner, hasKubectl, KUBECTL_PATH } from '../real-kubectl.ts'

const folder = fileURLToPath(new URL('../../../../tests/fixtures/kubectl/sessions', import.meta.url))

interface Step {
  command: string
  answer: string[]
}

function parseSteps(text: string): Step[] {
  const steps: Step[] = []
  for (const line of text.split('\n')) {
    const last = steps.at(-1)
    if (line.startsWith('  $ ')) steps.push({ command: line.slice(4), answer: [] })
    else if (line.startsWith('  > ') && last && !last.answer.length) last.command += `\n${line.slice(4)}`
    else if (line.startsWith('  ')) last?.answer.push(line.slice(2))
  }
  return steps
}

/** Placeholders for what differs between runs: generated names, ages, IPs and node placement. */
const volatilePatterns: readonly [RegExp, string][] = [
  [/\b[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}\b/g, 'UID'],
  [/\b(?:containerd:\/\/)?[\da-f]{64}\b/g, 'HEX'],
  [/-[bcdf-hj-np-tv-xz24-9]{8,10}(?:-[bcdf-hj-np-tv-xz24-9]{5})?\b/g, '-DRAWN'],
  [/(?<=[a-z\d])-[bcdf-hj-np-tv-xz24-9]{5}\b/g, '-DRAWN'],
  [/\b\d{4}-\d\d-\d\dT[\d:.]+Z?/g, 'TIME'],
  [/\b[A-Z][a-z]{2}, \d\d [A-Z][a-z]{2} \d{4} [\d:]+ [+-]\d{4}/g, 'TIME'],
  [/\b(?:10|172|192|127)(?:\.\d+){3}(?::\d+)?\b/g, 'ADDRESS'],
  [/\bin \d+(?:\.\d+)?m?s(?: \(\d+(?:\.\d+)?m?s including waiting\))?/g, 'in AGE'],
  [/\b(?:\d+[dhms]){1,2}\b/g, 'AGE'],
  [/\(x\d+ over AGE\)/g, '(xN over AGE)'],
  [/(?<=[: ])3[0-2]\d{3}(?=\/(?:TCP|UDP))/g, 'PORT'],
  [/\bnode-[123]\b/g, 'node-N'],
  [/resourceVersion: "?\d+"?/g, 'resourceVersion: N'],
]
function normalizeOutput(text: string) {
  return volatilePatterns
    .reduce((all, [pattern, word]) => all.replaceAll(pattern, word), normalizeKubectlVersion(text))
    .split('\n')
    .map(line => line.replaceAll(/\s+/g, ' ').trimEnd())
    .filter(line => line.trim())
    .join('\n')
}

/** What these sessions set and the simulator only stores. */
const RE_EXPECTED_WARNING = /^Warning: not modelled: (?:Ingress|NetworkPolicy|spec\.securityContext\.runAsUser): .*\n/

/** `kubectl cp` exits once it has read the archive, which can be before it has printed what tar wrote to stderr. */
function listCorrectOutputs(command: string, recorded: string): string[] {
  return command.startsWith('kubectl cp ') ? [recorded, recorded.replace(/^tar: removing .*\n/, '')] : [recorded]
}

const NAMESPACE = 'class'
/** About the same as in the recordings. Controller retries depend on it. */
const COMMAND_GAP_SECONDS = 0.5
const advanceSeconds = (cluster: Simulation, seconds: number) =>
  runTo(cluster, clusterHandlers, cluster.now + seconds * 1000)

/** Advances the clock until no pod has changed for 3 s, for at most about 40 s. */
function waitForStablePods(cluster: Simulation): void {
  const getPodVersions = () => JSON.stringify(list(cluster, 'pods').map(({ metadata }) => metadata.resourceVersion))
  for (let [round, same, before] = [0, 0, '']; round < 60 && same < 4; round++) {
    advanceSeconds(cluster, 0.7)
    same = getPodVersions() === before ? same + 1 : 0
    before = getPodVersions()
  }
}

/** @returns the commands whose output differs, with both outputs */
async function replaySession(name: string): Promise<{ command: string; real: string; here: string }[]> {
  const cluster = startCluster({ nodes: 3 })
  const served = await serveCluster(cluster, { clock: slowOnDemandClock })
  const { home, close } = createKubectlRunner(served)
  const bin = join(home, '.bin')
  mkdirSync(bin)
  symlinkSync(spawnSync('which', [KUBECTL_PATH], { encoding: 'utf8' }).stdout.trim(), join(bin, 'kubectl'))
  const env = { ...process.env, HOME: home, KUBECONFIG: join(home, 'config'), PATH: `${bin}:${process.env.PATH}` }
  const type = (command: string) =>
    new Promise<string>((resolve, reject) => {
      const child = spawn('bash', ['-c', `exec 2>&1; ${command}`], { cwd: home, env, timeout: 60_000 })
      let output = ''
      child.stdout.on('data', data => (output += data))
      child.on('error', reject)
      child.on('close', code =>
        resolve([output.replace(/\n$/, ''), ...(code ? [`[${code}]`] : [])].filter(Boolean).join('\n')),
      )
      child.stdin.end()
    })
  const different: Awaited<ReturnType<typeof replaySession>> = []
  try {
    await type(`kubectl create namespace ${NAMESPACE}; kubectl config set-context --current --namespace=${NAMESPACE}`)
    for (const { command, answer } of parseSteps(readFileSync(join(folder, `${name}.t`), 'utf8'))) {
      advanceSeconds(cluster, COMMAND_GAP_SECONDS)
      const [, seconds] = /^sleep ([\d.]+)$/.exec(command) ?? []
      if (seconds !== undefined || command === 'settle') {
        seconds === undefined ? waitForStablePods(cluster) : advanceSeconds(cluster, Number(seconds))
        continue
      }
      const [real, here] = [answer.join('\n'), await type(command)]
      const correct = listCorrectOutputs(command, real).map(normalizeOutput)
      if (!correct.includes(normalizeOutput(here.replace(RE_EXPECTED_WARNING, ''))))
        different.push({ command, real, here })
    }
  } finally {
    close()
    await served.close()
  }
  return different
}

const names = readdirSync(folder)
  .filter(file => file.endsWith('.t'))
  .map(file => file.slice(0, -2))

it.runIf(hasKubectl).each(sampleCases(names, 3))(
  '%s prints the same as on a real cluster (needs kubectl 1.34)',
  async name => {
    const different = await replaySession(name)
    expect(different).toEqual([])
  },
)
