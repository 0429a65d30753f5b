import { execFileSync, spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { expect, it } from 'vitest'
import { projectRoot, resolveProjectPath } from '#base/paths'
import { createProject } from '../../packages/cli/test/run-podium.ts'

const hasHistory = spawnSync('git', ['cat-file', '-e', '1d1ddcb0'], { cwd: projectRoot }).status === 0

it.runIf(hasHistory)('has the bundle that scripts/build-hide-bundle.ts builds (needs the git history)', () => {
  const built = join(createProject({}), 'bundle.js')
  const script = ['--import', './scripts/typescript.js', 'scripts/build-hide-bundle.ts', built]
  execFileSync(process.execPath, script, { cwd: projectRoot })

  const committed = resolveProjectPath('packages/compiler/src/compat/v0.9/bundle.js')
  expect(readFileSync(built).equals(readFileSync(committed))).toBe(true)
})
