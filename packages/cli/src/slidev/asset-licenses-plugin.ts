import type { Plugin } from 'vite'
import { readFile } from 'node:fs/promises'
import { createRequire } from 'node:module'
import { resolveProjectPath } from '#base/paths'
import { LICENSES_FILE } from './strip-unused-client.ts'

export function readIconLicense(): Promise<string> {
  return readFile(resolveProjectPath('packages/cli/src/slidev/icon-license.txt'), 'utf8')
}

/** Vite lists only the packages of modules. Drawings have their icons inlined, and our own CSS links to Newsreader. */
export function createAssetLicensesPlugin(): Plugin {
  return {
    name: 'podium:asset-licenses',
    generateBundle: {
      order: 'post',
      async handler(_, bundle) {
        const licenses = bundle[LICENSES_FILE]
        if (licenses?.type !== 'asset') return

        const fontLicense = createRequire(import.meta.url).resolve('@fontsource-variable/newsreader/LICENSE')
        licenses.source += `\n## Newsreader (OFL-1.1)\n\n${await readFile(fontLicense, 'utf8')}`
        licenses.source += `\n## Phosphor Icons (MIT)\n\n${await readIconLicense()}`
      },
    },
  }
}
