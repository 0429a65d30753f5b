import { join } from 'node:path'
import { describe } from 'vitest'
import { execOptions, installGlobally, run, usePackageFolder } from '../package/run-npm.ts'
import { testInstallation } from '../package/test-installation.ts'

const { folder, getTarball } = usePackageFolder()

describe('installed globally from a tarball', () => {
  testInstallation({
    directory: join(folder, 'everywhere'),
    isGlobal: true,
    buildsTalk: true,
    install: async directory => installGlobally(directory, await getTarball()),
  })
})

describe('installed from a tarball by pnpm', () => {
  testInstallation({
    directory: join(folder, 'pnpm'),
    buildsTalk: true,
    async install(directory) {
      await run('npx', ['--yes', 'pnpm@10', 'add', await getTarball()], { cwd: directory, ...execOptions })
      return ['npx', '--yes', 'pnpm@10', 'exec', 'podium']
    },
  })
})
