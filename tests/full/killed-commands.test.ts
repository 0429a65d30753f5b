import { spawn } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { readdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import process from 'node:process'
import { expect, it } from 'vitest'
import { hashFiles, listFilesRecursively } from '#base/cache'
import { createProject, PODIUM_CLI } from '../../packages/cli/test/run-podium.ts'

const KILL_HOOK = new URL('./kill-at-phase.js', import.meta.url).href
const PHASES = ['preparing', 'rendering', 'replacing']

/** Slidev's and Node's compile caches are meant to stay. */
const CACHES = ['jiti', 'node-compile-cache']

/** Each text is new, so that no cache lets a command skip a phase. */
function writeArticle(folder: string): Promise<void> {
  return writeFile(join(folder, 'talk.md'), `---\nlang: en\n---\n\n# A talk\n\n## One\n\nVersion ${randomUUID()}.\n`)
}

/** Lists the processes whose command line mentions one of the folders. */
async function listProcesses(folders: string[]): Promise<string[]> {
  const pids = (await readdir('/proc').catch(() => [])).filter(name => /^\d+$/.test(name))
  const lines = await Promise.all(pids.map(pid => readFile(`/proc/${pid}/cmdline`, 'utf8').catch(() => '')))
  return lines.filter(line => folders.some(folder => line.includes(folder)))
}

it.each([
  ['build', 'talk-site'],
  ['export', 'talk.pdf'],
])(
  'podium %s, killed in each phase, leaves the last output intact, no processes, and no temporary files after the next run',
  async (command, output) => {
    const folder = createProject()
    const temporary = createProject()
    const hashOutput = () => hashFiles(listFilesRecursively([join(folder, output)]))

    /** Returns the exit code or the signal. */
    function runPodium(phase?: string): Promise<number | string | null> {
      const child = spawn(process.execPath, ['--import', KILL_HOOK, PODIUM_CLI, command, 'talk.md'], {
        cwd: folder,
        stdio: 'ignore',
        env: { ...process.env, TMPDIR: temporary, KILL_PHASE: phase },
      })
      return new Promise(resolve => child.on('close', (code, signal) => resolve(code ?? signal)))
    }

    await writeArticle(folder)
    expect(await runPodium()).toBe(0)
    const initialFiles = await readdir(folder)
    const initialOutput = hashOutput()

    await writeArticle(folder)
    for (const phase of PHASES) {
      expect(await runPodium(phase), phase).toBe('SIGKILL')
      await expect.poll(() => listProcesses([folder, temporary]), { message: phase }).toEqual([])
      expect(hashOutput(), phase).toBe(initialOutput)
    }

    expect(await runPodium()).toBe(0)
    expect(hashOutput()).not.toBe(initialOutput)
    expect(await readdir(folder)).toEqual(initialFiles)
    expect((await readdir(temporary)).filter(name => !CACHES.includes(name))).toEqual([])
  },
)
