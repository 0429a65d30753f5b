import type { Plugin } from 'vite'
import { appendFile, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { resolveProjectPath } from '#base/paths'
import { LICENSES_FILE } from './strip-unused-client.ts'

export function readIconLicense(): Promise<string> {
  return readFile(resolveProjectPath('packages/cli/src/slidev/icon-license.txt'), 'utf8')
}

/** Drawings have their icons inlined, so Vite doesn't list that package's licence. */
export function createIconLicensePlugin(): Plugin {
  return {
    name: 'podium:icon-license',
    apply: 'build',
    async writeBundle({ dir }) {
      const license = await readIconLicense()
      await appendFile(join(dir!, LICENSES_FILE), `\n## Phosphor Icons (MIT)\n\n${license}`)
    },
  }
}
