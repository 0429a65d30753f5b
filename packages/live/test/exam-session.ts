/** Runs the exam session in the page's terminal, or in bash with a real kubectl against a served cluster. */
import { execFile } from 'node:child_process'
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, dirname, join } from 'node:path'
import process from 'node:process'
import { createRun } from '../src/cluster-run.ts'
import { runCommand } from '../src/exercises/headless.ts'
import { writeKubeconfig } from '../src/server/kubeconfig.ts'
import { serveCluster } from '../src/server/serve.ts'
import { createTestCluster, normalizeOutput, onDemandClock, settleCluster } from './kubectl-session.ts'
import { normalizeKubectlVersion } from './kubectl-versions.ts'
import { KUBECTL_PATH } from './real-kubectl.ts'

export interface ExamResult {
  line: string
  printed: string
  isError: boolean
}

const lines = readFileSync(new URL('../../../tests/fixtures/kubectl/exam.txt', import.meta.url), 'utf8')
  .split(/\n(?!\| )/)
  .filter(line => /^[^#]/.test(line))
  .map(line => line.replaceAll('\n| ', '\n'))

export const modelledLines = lines.filter(line => !line.startsWith('? '))
export const unmodelledLines = lines.filter(line => line.startsWith('? ')).map(line => line.slice(2))

/** What the student changes in any editor. */
const EDITS = [
  ['type: ClusterIP', 'type: NodePort'],
  ['replicas: 3', 'replicas: 4'],
] as const

export const normalizeExamResult = (result: ExamResult): ExamResult => ({
  ...result,
  printed: normalizeOutput(normalizeKubectlVersion(result.printed)),
})

export async function runExamInTerminal(): Promise<ExamResult[]> {
  const run = createRun('exam', createTestCluster())
  const edit = async (_: string, text: string) => EDITS.reduce((edited, [from, to]) => edited.replace(from, to), text)
  const results: ExamResult[] = []
  for (const line of [...modelledLines, ...unmodelledLines]) {
    settleCluster(run.cluster)
    results.push({ line, ...(await runCommand(run, line, edit)) })
  }
  return results
}

export async function runExamInBash(): Promise<ExamResult[]> {
  const folder = mkdtempSync(join(tmpdir(), 'podium-exam-'))
  const [cwd, config, editor, state] = [
    join(folder, 'work'),
    join(folder, 'config'),
    join(folder, 'vi'),
    join(folder, 'state'),
  ]
  const cluster = createTestCluster()
  const served = await serveCluster(cluster, { clock: onDemandClock })
  try {
    mkdirSync(cwd)
    copyFileSync(new URL('../../../snippets/web.yaml', import.meta.url), join(cwd, 'web.yaml'))
    writeKubeconfig(config, served)
    writeFileSync(editor, `#!/bin/sh\nsed -i '${EDITS.map(([from, to]) => `s/${from}/${to}/`).join(';')}' "$1"\n`, {
      mode: 0o755,
    })
    writeFileSync(state, '')
    const PATH = [folder, dirname(KUBECTL_PATH), process.env.PATH].join(delimiter)
    const env = { PATH, HOME: folder, KUBECONFIG: config, KUBE_EDITOR: editor, LC_ALL: 'C', STATE: state }
    // Each line gets its own bash, which inherits the aliases and variables of the one before.
    const prologue = `exec 2>&1; shopt -s expand_aliases; . "$STATE"; trap '{ alias; declare -p do now POD; } > "$STATE" 2>/dev/null' EXIT`
    const results: ExamResult[] = []
    for (const line of modelledLines) {
      settleCluster(cluster)
      results.push(
        await new Promise(resolve => {
          const child = execFile(
            'bash',
            ['-c', `${prologue}\n${line}`],
            { cwd, env, timeout: 60_000 },
            (error, printed) => resolve({ line, printed, isError: error !== null }),
          )
          child.stdin?.end()
        }),
      )
    }
    return results
  } finally {
    await served.close()
    rmSync(folder, { recursive: true })
  }
}
