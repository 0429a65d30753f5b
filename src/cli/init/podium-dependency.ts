/** How a new project depends on Podium, which isn't on npm. */
import { exec } from 'node:child_process'
import { readdir, readFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { promisify } from 'node:util'
import { withTemporaryFolder } from '../../build/temporary-folder.ts'
import { UserError } from '../../errors.ts'
import { projectRoot } from '../../paths.ts'
import { readPackageJson } from '../package-json.ts'

/** Returns a project's specifier for Podium, or undefined if it has none or its package.json can't be read. */
export async function readSpecifier(folder: string): Promise<string | undefined> {
  const manifest = await readFile(join(folder, 'package.json'), 'utf8')
    .then(text => JSON.parse(text.replace(/^\uFEFF/, '')))
    .catch(() => undefined)
  const specifier = { ...manifest?.dependencies, ...manifest?.devDependencies }[readPackageJson().name]
  return typeof specifier === 'string' ? specifier : undefined
}

/** Whether a specifier works on any machine, and is safe to commit: it contains no credentials. */
export function isPortable(specifier: string): boolean {
  const isRemote = /^(?:(?:git\+)?https?:|git(?:\+ssh)?:|git@|github:|gitlab:|bitbucket:)/.test(specifier)
  return isRemote ? !/https?:\/\/[^/]*@|\?/.test(specifier) : /^[~^]?\d+\.\d+\.\d+(?:-[\w.]+)?$/.test(specifier)
}

/** Returns the URL that this copy was installed from. npm, npx and pnpm record it next to the outermost node_modules. */
export async function findRemoteSpecifier(root = projectRoot): Promise<string | undefined> {
  const installedIn = /^(.*?)[\\/]node_modules[\\/]/.exec(root)?.[1]
  const specifier = installedIn && (await readSpecifier(installedIn))
  return specifier && isPortable(specifier) ? specifier : undefined
}

/** Packs this copy of Podium, which builds a clone first. A project that contains the tarball also installs in CI. */
export async function packPodium(): Promise<Uint8Array> {
  let tarball: Uint8Array | undefined
  await withTemporaryFolder(tmpdir(), async folder => {
    // npm is a .cmd file on Windows and needs a shell. The path goes through the environment, so it needs no quoting.
    const env = { ...process.env, npm_config_pack_destination: folder }
    await promisify(exec)('npm pack --ignore-scripts=false --loglevel=error', { cwd: projectRoot, env }).catch(
      error => {
        const reason = String(error.stderr || error.message).split('\n')[0]
        throw new UserError(`"npm pack" failed: ${reason}. Check that it works in ${projectRoot}`, { cause: error })
      },
    )
    const name = (await readdir(folder)).find(file => file.endsWith('.tgz'))
    if (name) tarball = await readFile(join(folder, name))
  })
  if (!tarball) throw new Error('npm pack wrote no tarball')
  return tarball
}
