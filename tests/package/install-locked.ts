import type { LockedPackages } from '../../packages/cli/src/init/locked-packages.ts'
import { copyFile, readFile, writeFile } from 'node:fs/promises'
import { basename, join, posix } from 'node:path'
import { resolveProjectPath } from '#base/paths'
import { formatLockfile } from '../../packages/cli/src/init/format-lockfile.ts'
import { LOCKED_PACKAGES_FILE } from '../../packages/cli/src/init/locked-packages.ts'
import { getTarballSource } from '../../packages/cli/src/init/podium-dependency.ts'
import { execOptions, run } from './run-npm.ts'

/** npm takes a package from its cache without any request only if the lockfile has its URL. */
function addTarballUrls(packages: LockedPackages, registry: string): void {
  for (const [location, locked] of Object.entries(packages)) {
    if (!locked.integrity) continue
    const name = String(locked.name ?? location.split('node_modules/').at(-1))
    locked.resolved = `${registry}/${name}/-/${posix.basename(name)}-${locked.version}.tgz`
  }
}

/** Installs a tarball with the lockfile of a `podium init` project, whose packages are already in npm's cache. */
export async function installLocked(directory: string, tarball: string): Promise<void> {
  const options = { cwd: directory, ...execOptions }
  const { stdout: registry } = await run('npm', ['config', 'get', 'registry'], options)
  const packages = JSON.parse(await readFile(resolveProjectPath(`dist/node/${LOCKED_PACKAGES_FILE}`), 'utf8'))
  addTarballUrls(packages, registry.trim().replace(/\/$/, ''))

  const file = basename(tarball)
  const source = getTarballSource(file, await readFile(tarball))
  const manifest = { name: 'lessons', engines: { node: '>=26' }, devDependencies: { 'podium-slides': `file:${file}` } }
  await copyFile(tarball, join(directory, file))
  await writeFile(join(directory, 'package.json'), JSON.stringify(manifest))
  await writeFile(join(directory, 'package-lock.json'), formatLockfile(manifest, packages, source))

  await run('npm', ['ci', '--include=dev', '--no-audit'], options)
}
