import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { describe } from 'vitest'
import { projectRoot } from '#base/paths'
import { execOptions, installGlobally, run, usePackageFolder } from '../package/run-npm.ts'
import { testInstallation } from '../package/test-installation.ts'

const { folder } = usePackageFolder()
const repository = `git+${pathToFileURL(projectRoot).href}`

describe('installed from a git URL', () => {
  testInstallation({
    directory: join(folder, 'git'),
    async install(directory) {
      await run('npm', ['install', repository], { cwd: directory, ...execOptions })
      return ['npx', 'podium']
    },
  })
})

describe('installed globally from a git URL', () => {
  testInstallation({
    directory: join(folder, 'git everywhere'),
    isGlobal: true,
    install: directory => installGlobally(directory, repository),
  })
})

describe('installed from a git URL by pnpm', () => {
  testInstallation({
    directory: join(folder, 'git pnpm'),
    async install(directory) {
      const add = () => run('npx', ['--yes', 'pnpm@10', 'add', repository], { cwd: directory, ...execOptions })
      // As the guide says: pnpm's error ends with the setting that allows the build.
      const { stdout } = await add().catch(error => error)
      await writeFile(join(directory, 'pnpm-workspace.yaml'), /^onlyBuiltDependencies:\n.*/m.exec(stdout)![0])
      await add()
      return ['npx', '--yes', 'pnpm@10', 'exec', 'podium']
    },
  })
})
