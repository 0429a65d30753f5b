/**
 * Command lines as people type them, each with the answer of a whole real cluster (v1.36.2, three kubelets with
 * containerd): typed again with a real kubectl. A session is a text: `  $ command`, continued by `  > `, below it the
 * answer, `  [3]` for exit code 3.
 */
import type { Simulation } from '../../cluster/simulation.ts'
import { spawn, spawnSync } from 'node:child_process'
import { mkdirSync, readdirSync, readFileSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { fileURLToPath } from 'node:url'
import { expect, it } from 'vitest'
import { clusterHandlers, list, startCluster } from '../../cluster/cluster.ts'
import { runTo } from '../../cluster/simulation.ts'
import { serveCluster } from '../../src/live/server/serve.ts'
import { patientClock } from '../live/kubectl-session.ts'
import { inBothVersions } from '../live/kubectl-versions.ts'
import { hasKubectl, kubectlFor, program } from '../live/real-kubectl.ts'

const folder = fileURLToPath(new URL('../fixtures/kubectl/sessions', import.meta.url))

interface Step { command: string, answer: string[] }

function stepsOf(text: string): Step[] {
  const steps: Step[] = []
  for (const line of text.split('\n')) {
    const last = steps.at(-1)
    if (line.startsWith('  $ '))
      steps.push({ command: line.slice(4), answer: [] })
    else if (line.startsWith('  > ') && last && !last.answer.length)
      last.command += `\n${line.slice(4)}`
    else if (line.startsWith('  '))
      last?.answer.push(line.slice(2))
  }
  return steps
}

/**
 * What can't be the same twice, as the same words: a name by its form, ages, addresses, and on which node something is.
 */
const byChance: readonly [RegExp, string][] = [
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
function comparable(text: string) {
  return byChance.reduce((all, [pattern, word]) => all.replaceAll(pattern, word), inBothVersions(text))
    .split('\n')
    .map(line => line.replaceAll(/\s+/g, ' ').trimEnd())
    .filter(line => line.trim())
    .join('\n')
}

const space = 'class'
/** s between two commands: about as many as when they were recorded. Controllers that try again and again go by it. */
const between = 0.5
const pass = (cluster: Simulation, seconds: number) => runTo(cluster, clusterHandlers, cluster.now + seconds * 1000)

/** Lets time pass until no pod has changed for three seconds, 40 at most. */
function settle(cluster: Simulation): void {
  const look = () => JSON.stringify(list(cluster, 'pods').map(({ metadata }) => metadata.resourceVersion))
  for (let [round, same, before] = [0, 0, '']; round < 60 && same < 4; round++) {
    pass(cluster, 0.7)
    same = look() === before ? same + 1 : 0
    before = look()
  }
}

/** Plays a session. @returns the commands whose answers differ, with both answers */
async function play(name: string): Promise<{ command: string, real: string, here: string }[]> {
  const cluster = startCluster({ nodes: 3 })
  const served = await serveCluster(cluster, { clock: patientClock })
  const { home, close } = kubectlFor(served)
  const bin = join(home, '.bin')
  mkdirSync(bin)
  symlinkSync(spawnSync('which', [program], { encoding: 'utf8' }).stdout.trim(), join(bin, 'kubectl'))
  const env = { ...process.env, HOME: home, KUBECONFIG: join(home, 'config'), PATH: `${bin}:${process.env.PATH}` }
  const type = (command: string) => new Promise<string>((resolve, reject) => {
    const child = spawn('bash', ['-c', `exec 2>&1; ${command}`], { cwd: home, env, timeout: 60_000 })
    let said = ''
    child.stdout.on('data', data => said += data)
    child.on('error', reject)
    child.on('close', code =>
      resolve([said.replace(/\n$/, ''), ...(code ? [`[${code}]`] : [])].filter(Boolean).join('\n')))
    child.stdin.end()
  })
  const different: Awaited<ReturnType<typeof play>> = []
  try {
    await type(`kubectl create namespace ${space}; kubectl config set-context --current --namespace=${space}`)
    for (const { command, answer } of stepsOf(readFileSync(join(folder, `${name}.t`), 'utf8'))) {
      pass(cluster, between)
      const [, seconds] = /^sleep ([\d.]+)$/.exec(command) ?? []
      if (seconds !== undefined || command === 'settle') {
        seconds === undefined ? settle(cluster) : pass(cluster, Number(seconds))
        continue
      }
      const [real, here] = [answer.join('\n'), await type(command)]
      if (comparable(real) !== comparable(here))
        different.push({ command, real, here })
    }
  }
  finally {
    close()
    await served.close()
  }
  return different
}

const names = readdirSync(folder).filter(file => file.endsWith('.t')).map(file => file.slice(0, -2))

it.runIf(hasKubectl).each(names)('%s is answered as by a real cluster', async (name) => {
  const different = await play(name)
  expect(different).toEqual([])
})
