/**
 * A project from each release's `podium init`, whose lockfile that release formatted for five of its packages.
 * `tests/full/install-tarball.test.ts` updates a project with npm.
 */
import { cpSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { createProject as initProject, STARTERS } from '../../packages/cli/src/init/create-project.ts'
import { createProject, readProject } from '../../packages/cli/test/run-podium.ts'
import { FIXTURES } from '../talk/create-clone.ts'

it.each(['0.14.0', '0.15.0'])('completes a project of %s, and keeps its locked versions', async release => {
  const stored = join(FIXTURES, release, 'init')
  const folder = createProject()
  cpSync(stored, folder, { recursive: true })

  const { created, missingDependency, packageManager } = await initProject(folder, STARTERS.article)

  expect(readProject(folder)).toMatchObject(readProject(stored))
  expect(created).toContain('talk.md')
  expect(missingDependency).toBeUndefined()
  expect(packageManager).toBe('npm')
})
