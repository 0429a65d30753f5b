/** Installs what the benchmarks of articles compare: this clone's package, the previous release's, and peers. */
import { execFileSync, execSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { projectRoot, resolveProjectPath } from '#base/paths'
import { withTemporaryFolder } from '../packages/cli/src/safe-write/temporary-folder.ts'
import { linkDependencies } from '../packages/cli/test/link-dependencies.ts'

export const PREVIOUS_RELEASE = { version: '0.14.0', commit: 'b3122cf85' }

/** Unlike a ratio to a peer, this one is the same on every machine. */
export const MAX_RELEASE_RATIO = 1.15

const PODIUM_BIN = 'podium-slides/bin/podium.js'

function runNpm(cwd: string, ...args: string[]): string {
  return execSync(['npm', ...args.map(arg => JSON.stringify(arg))].join(' '), { cwd, encoding: 'utf8' })
}

function getPrefix(name: string): string {
  return resolveProjectPath(`node_modules/.cache/bench-${name}`)
}

/** Installs a package in a folder that later runs reuse, and returns its node_modules. */
export function installPackage(name: string, specifier: string): string {
  runNpm(projectRoot, 'install', '--prefix', getPrefix(name), '--no-save', specifier)
  return join(getPrefix(name), 'node_modules')
}

export function checkOutCommit(commit: string, clone: string): void {
  execFileSync('git', ['clone', '--quiet', '--no-checkout', projectRoot, clone])
  execFileSync('git', ['checkout', '--quiet', commit], { cwd: clone })
  linkDependencies(clone)
  // Its first command installs the dependencies whose versions have changed since, which must not be timed.
  execFileSync(process.execPath, ['bin/podium.js', '--version'], { cwd: clone })
}

function packAndInstall(name: string, clone: string): Promise<string> {
  return withTemporaryFolder(tmpdir(), async folder => {
    const [{ filename }] = JSON.parse(runNpm(clone, 'pack', '--json', '--pack-destination', folder))
    return join(installPackage(name, join(folder, filename)), PODIUM_BIN)
  })
}

async function installPreviousRelease(): Promise<string> {
  const { version, commit } = PREVIOUS_RELEASE
  const bin = join(getPrefix(version), 'node_modules', PODIUM_BIN)
  if (existsSync(bin)) return bin

  return withTemporaryFolder(tmpdir(), folder => {
    checkOutCommit(commit, join(folder, 'clone'))
    return packAndInstall(version, join(folder, 'clone'))
  })
}

/** Packs and installs both versions, because that is what users run. Returns the paths of their commands. */
export async function installPodium(): Promise<{ podiumBin: string; releaseBin: string }> {
  return { podiumBin: await packAndInstall('podium', projectRoot), releaseBin: await installPreviousRelease() }
}
