/** Runs a tutorial with a real kubectl on a cluster with a virtual clock. */
import type { ServedCluster } from '../../src/server/serve.ts'
import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { startCluster } from '#cluster/simulation'
import { serveCluster } from '../../src/server/serve.ts'
import { onDemandClock, settleCluster } from '../kubectl-session.ts'
import { createKubectlRunner } from '../real-kubectl.ts'

/**
 * A command, its expected output and its standard input. A `NAME=` prefix saves the output, which later steps can use
 * as `<NAME>`.
 */
export type TutorialStep = readonly [line: string, answer: RegExp, input?: string]

export interface Tutorial {
  url: string
  nodes?: number
  /** Files to create first, by path. */
  files?: Readonly<Record<string, string>>
  steps: readonly TutorialStep[]
}

/** Returns the commands with unexpected output, each followed by that output. */
export async function runTutorial({ steps, files = {}, nodes = 3 }: Tutorial): Promise<string[]> {
  const cluster = startCluster({ nodes })
  const served: ServedCluster = await serveCluster(cluster, { clock: onDemandClock })
  const kubectl = createKubectlRunner(served)
  const variables: Record<string, string> = {}
  const substitute = (text: string) => text.replaceAll(/<([A-Z]+)>/g, (whole, name: string) => variables[name] ?? whole)
  const failures: string[] = []
  try {
    for (const [path, text] of Object.entries(files)) {
      mkdirSync(dirname(join(kubectl.home, path)), { recursive: true })
      writeFileSync(join(kubectl.home, path), text)
    }
    for (const [command, expected, input] of steps) {
      settleCluster(cluster)
      const [, name, line = ''] = /^(?:([A-Z]+)=)?([\s\S]*)$/.exec(command)!
      const { output, errors } = await kubectl.run({ line: substitute(line), ...(input && { input }) })
      if (name) variables[name] = output.trim()
      if (!new RegExp(substitute(expected.source), expected.flags).test(output + errors))
        failures.push(`$ kubectl ${substitute(line)}\n${output}${errors}`)
    }
  } finally {
    kubectl.close()
    await served.close()
  }
  return failures
}
