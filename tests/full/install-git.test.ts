import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import process from 'node:process'
import { pathToFileURL } from 'node:url'
import { describe } from 'vitest'
import { projectRoot } from '#base/paths'
import { hasPackagingChanged } from '../package/has-packaging-changed.ts'
import { execOptions, installGlobally, run, usePackageFolder } from '../package/run-npm.ts'
import { testExport, testLibrary, testPackageContents, useInstallation } from '../package/test-installation.ts'

const { folder } = usePackageFolder()
const repository = `git+${pathToFileURL(projectRoot).href}`
const testsEveryInstaller = process.env.TEST_RELEASE === '1' || hasPackagingChanged()

describe('installed from a git URL', () => {
  const installation = useInstallation(join(folder, 'git'), async directory => {
    await run('npm', ['install', repository], { cwd: directory, ...execOptions })
    return ['npx', 'podium']
  })

  testExport(installation)
  testPackageContents(installation)
  testLibrary(installation)
})

describe.runIf(testsEveryInstaller)('installed globally from a git URL (needs TEST_RELEASE=1)', () => {
  const installation = useInstallation(join(folder, 'git everywhere'), directory =>
    installGlobally(directory, repository),
  )

  testExport(installation)
  testPackageContents(installation)
})

describe.runIf(testsEveryInstaller)('installed by pnpm from a git URL (needs TEST_RELEASE=1)', () => {
  const installation = useInstallation(join(folder, 'git pnpm'), async directory => {
    const add = () => run('npx', ['--yes', 'pnpm@10', 'add', repository], { cwd: directory, ...execOptions })
    // As the guide says: pnpm's error ends with the setting that allows the build.
    const { stdout } = await add().catch(error => error)
    await writeFile(join(directory, 'pnpm-workspace.yaml'), /^onlyBuiltDependencies:\n.*/m.exec(stdout)![0])
    await add()
    return ['npx', '--yes', 'pnpm@10', 'exec', 'podium']
  })

  testExport(installation)
  testPackageContents(installation)
  testLibrary(installation)
})
