import { join } from 'node:path'
import { describe } from 'vitest'
import { isFullRun } from '../../packages/compiler/test/sweep.ts'
import { forbidSources } from './forbid-sources.ts'
import { installLocked } from './install-locked.ts'
import { execOptions, run, usePackageFolder } from './run-npm.ts'
import {
  testBuild,
  testExport,
  testFeatures,
  testLibrary,
  testPackageContents,
  testPresent,
  useInstallation,
} from './test-installation.ts'

const { folder, getTarball } = usePackageFolder()

describe('installed from a tarball', () => {
  const installation = useInstallation(join(folder, "Sam's cours d'été (1) [a] & b"), async directory => {
    const tarball = await getTarball()
    // Without a lockfile, npm reads the metadata of every package to find its newest version, which is much slower.
    if (isFullRun) await run('npm', ['install', tarball], { cwd: directory, ...execOptions })
    else await installLocked(directory, tarball)

    forbidSources(join(directory, 'node_modules/podium-slides'))
    return ['npx', 'podium']
  })

  testExport(installation)
  testBuild(installation)

  // In a file of tests/full/, these would need a second installation.
  if (isFullRun) {
    testPresent(installation)
    testFeatures(installation)
    testPackageContents(installation)
    testLibrary(installation)
  }
})
