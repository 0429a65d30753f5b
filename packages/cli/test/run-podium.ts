import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, relative } from 'node:path'
import process from 'node:process'
import { onTestFinished } from 'vitest'
import { cacheFolder, resolveProjectPath } from '#base/paths'

export const SOURCE_CLI = resolveProjectPath('packages/cli/src/podium.ts')

/** The bundle starts in half the time, but only the suites of `scripts/test.ts` build it. */
export const PODIUM_CLI = process.env.TEST_BUNDLE
  ? resolveProjectPath('packages/cli/test/bundled-podium.js')
  : SOURCE_CLI

/** Where `PODIUM_CLI` caches its builds. `bundled-podium.js` gives the bundle its own folder. */
export const CLI_CACHE_FOLDER =
  process.env.PODIUM_CACHE ?? (process.env.TEST_BUNDLE ? join(cacheFolder, 'bundle') : cacheFolder)

/** Creates a folder with these files, which is deleted after the test. */
export function createProject(files: Record<string, string | Uint8Array> = {}): string {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'podium-project-')))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), content)
  }
  return folder
}

/** Returns the text of every file, by relative path with forward slashes. */
export function readProject(folder: string): Record<string, string> {
  const paths = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter(entry => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name))
  return Object.fromEntries(
    paths.map(path => [relative(folder, path).replaceAll('\\', '/'), readFileSync(path, 'utf8')]),
  )
}

/** Progress lines appear only if a task is slow, which depends on the machine. */
const RE_PROGRESS_LINE = /^(?:Building|Compiling|Importing|Loading|Packing|Rendering|Starting) [\w ]+\.\.\..*\n/gm

/** Runs a command line, whose arguments are separated by spaces. */
export function runPodium(
  command: string,
  cwd?: string,
  cli = PODIUM_CLI,
): { status: number | null; stdout: string; stderr: string } {
  const args = [cli, ...command.split(' ').filter(Boolean)]
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd, encoding: 'utf8' })
  return { status, stdout, stderr: stderr.replace(RE_PROGRESS_LINE, '') }
}
