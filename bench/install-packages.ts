/** Installs what the benchmarks of articles compare: this clone's package and its peers. */
import { execSync } from 'node:child_process'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { projectRoot, resolveProjectPath } from '#base/paths'
import { withTemporaryFolder } from '../packages/cli/src/safe-write/temporary-folder.ts'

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

/** Packs and installs this clone, because that is what users run. Returns the path of its command. */
export function installPodium(): Promise<string> {
  return withTemporaryFolder(tmpdir(), async folder => {
    const [{ filename }] = JSON.parse(runNpm(projectRoot, 'pack', '--json', '--pack-destination', folder))
    return join(installPackage('podium', join(folder, filename)), PODIUM_BIN)
  })
}
