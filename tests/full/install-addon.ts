import { execFile } from 'node:child_process'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { promisify } from 'node:util'

/** Decks outside Slidev's installation share its Vite cache, which one server clears while another is serving it. */
const VITE_CONFIG = "export default { cacheDir: 'node_modules/.vite' }\n"

/** Makes a folder a plain Slidev project with a packed addon. */
export async function installAddon(folder: string, tarball: string): Promise<void> {
  await writeFile(join(folder, 'package.json'), '{ "private": true }')
  await writeFile(join(folder, 'vite.config.mjs'), VITE_CONFIG)
  await promisify(execFile)('npm', ['install', '--offline', tarball], { cwd: folder })
}
