import { execFile } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { mkdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import process from 'node:process'
import { promisify } from 'node:util'
import { afterAll, beforeAll } from 'vitest'
import { projectRoot } from '#base/paths'

/** Variables that the test runner sets. The machine's trusted certificates must be kept. */
const RE_TEST_RUNNER_ENV = /^(?:npm_|NODE_(?!EXTRA_CA_CERTS$)|VITE|PODIUM_CACHE)/

/** Uses the machine's Node and npm instead of the project's. */
export const environment: NodeJS.ProcessEnv = {
  ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !RE_TEST_RUNNER_ENV.test(name))),
  PATH: (process.env.PATH ?? '')
    .split(delimiter)
    .filter(folder => !folder.includes('node_modules'))
    .join(delimiter),
}
export const run = promisify(execFile)
export const execOptions = { env: environment, maxBuffer: 1e8 }

export interface PackageFolder {
  folder: string
  /** Packs Podium once, as npm would publish it. */
  getTarball: () => Promise<string>
}

/** Creates a temporary folder for the tests of one file. */
export function usePackageFolder(): PackageFolder {
  const folder = join(tmpdir(), `podium-package-${randomUUID()}`)
  // Hooks don't run in a file whose tests are all skipped, so nothing is left behind.
  beforeAll(() => mkdirSync(folder))
  afterAll(() => rmSync(folder, { recursive: true, force: true }))

  async function pack(): Promise<string> {
    const { stdout } = await run('npm', ['pack', '--json', '--pack-destination', folder], {
      cwd: projectRoot,
      ...execOptions,
    })
    return join(folder, JSON.parse(stdout)[0].filename)
  }

  let tarball: Promise<string> | undefined
  return { folder, getTarball: () => (tarball ??= pack()) }
}

/** Installs Podium under a prefix next to the directory, and returns the command that runs it. */
export async function installGlobally(directory: string, specifier: string): Promise<string[]> {
  const prefix = `${directory}-global`
  // With another prefix, npm would look for the global config under that prefix.
  const { stdout: settings } = await run('npm', ['config', 'get', 'globalconfig'], { cwd: directory, ...execOptions })
  const env = { ...environment, npm_config_globalconfig: settings.trim() }
  // Without `--install-links`, npm links a git URL to a temporary folder that it then deletes.
  const command = ['install', '--global', '--install-links', '--prefix', prefix, specifier]
  await run('npm', command, { cwd: directory, ...execOptions, env })
  return [join(prefix, 'bin', 'podium')]
}
