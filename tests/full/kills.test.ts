import { spawn } from 'node:child_process'
import { createHash } from 'node:crypto'
import { mkdir, mkdtemp, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { projectRoot } from '../../src/cli/command.ts'
import { readPdf } from '../../src/cli/pdf/read-pdf.ts'

const KILLS = Number(process.env.PODIUM_KILLS ?? 20)

let folder: string
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'kills-'))
  await mkdir(join(folder, 'temporary'))
  await writeFile(
    join(folder, 'talk.md'),
    '---\nlang: en\n---\n\n# A talk\n\n## One\n\nSentence.\n\n## Two\n\n- a\n- b\n',
  )
})
afterAll(() => rm(folder, { recursive: true, force: true }))

/** Runs `podium` on the article and kills it after some ms, unless it ends before; gives its exit code. */
async function podium(command: string, killedAfter = Infinity): Promise<number | null> {
  const child = spawn(process.execPath, [join(projectRoot, 'bin', 'podium.js'), command, 'talk.md'], {
    cwd: folder,
    stdio: 'ignore',
    env: { ...process.env, TMPDIR: join(folder, 'temporary') },
  })
  const timer = killedAfter === Infinity ? undefined : setTimeout(() => child.kill('SIGKILL'), killedAfter)
  const code = await new Promise<number | null>(resolve => child.on('close', resolve))
  clearTimeout(timer)
  return code
}

/** What a file says: a PDF knows when it was made, and a site's worker the version that follows from it. */
async function saysOf(file: string): Promise<string | Uint8Array> {
  if (file.endsWith('.pdf'))
    return JSON.stringify((await readPdf(await readFile(file))).pages)
  return file.endsWith('sw.js') ? (await readFile(file, 'utf8')).replace(/^const version.*/, '') : readFile(file)
}

/**
 * A hash of what a file says, or of all files of a folder, each by its path.
 * A kill may come when the new result stands already: it says the same.
 */
async function contentOf(path: string): Promise<Record<string, string>> {
  const files = (await stat(path)).isFile()
    ? [path]
    : (await readdir(path, { recursive: true, withFileTypes: true }))
        .filter(entry => entry.isFile())
        .map(entry => join(entry.parentPath, entry.name))
        .sort()
  return Object.fromEntries(
    await Promise.all(
      files.map(async file => [
        file,
        createHash('sha256')
          .update(await saysOf(file))
          .digest('hex'),
      ]),
    ),
  )
}

/** Programs that still work for the talk: their command lines name its folder. */
async function workers(): Promise<string[]> {
  const processes = (await readdir('/proc').catch(() => [])).filter(
    name => /^\d+$/.test(name) && name !== `${process.pid}`,
  )
  const lines = await Promise.all(processes.map(pid => readFile(`/proc/${pid}/cmdline`, 'utf8').catch(() => '')))
  return lines.filter(line => line.includes(folder))
}

it.each([
  ['build', 'talk-site'],
  ['export', 'talk.pdf'],
])(
  'podium %s, killed at any moment, leaves the last good result whole, no program running, and no rest after the next run',
  async (command, result) => {
    const start = performance.now()
    expect(await podium(command)).toBe(0)
    const time = performance.now() - start
    const beside = await readdir(folder)
    let good = await contentOf(join(folder, result))
    for (let kill = 0; kill < KILLS; kill++) {
      const moment = Math.random() * time
      const isKilled = await podium(command, moment) !== 0
      await expect.poll(workers, { timeout: 20_000, message: `killed after ${moment.toFixed(0)} ms` }).toEqual([])
      const now = await contentOf(join(folder, result))
      if (isKilled)
        expect(now, `killed after ${moment.toFixed(0)} ms`).toEqual(good)
      good = now
    }
    expect(await podium(command)).toBe(0)
    expect(await readdir(folder)).toEqual(beside)
    // What Slidev and Node have compiled stays there for the next time.
    expect(
      (await readdir(join(folder, 'temporary'))).filter(name => !['jiti', 'node-compile-cache'].includes(name)),
    ).toEqual([])
  },
)
