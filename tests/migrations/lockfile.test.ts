/**
 * A project from `podium init` of 0.14.0, whose lockfile that release formatted for five of its packages.
 * `tests/package/install.test.ts` updates a project with npm.
 */
import { cpSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { createProject as initProject, STARTERS } from '../../packages/cli/src/init/create-project.ts'
import { createProject, readProject } from '../../packages/cli/test/run-podium.ts'
import { FIXTURES } from '../talk/create-clone.ts'

const PROJECT = join(FIXTURES, '0.14.0/init')

it('adds the missing files to a project of 0.14.0, and keeps its locked versions', async () => {
  const folder = createProject()
  cpSync(PROJECT, folder, { recursive: true })

  const { created, missingDependency, packageManager } = await initProject(folder, STARTERS.article)

  expect(readProject(folder)).toMatchObject(readProject(PROJECT))
  expect(created).toContain('talk.md')
  expect(missingDependency).toBeUndefined()
  expect(packageManager).toBe('npm')
})
