import type { LockedPackages } from '../../packages/cli/src/init/locked-packages.ts'
import { execSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from 'vitest'
import { projectRoot } from '#base/paths'
import { getNpmEnvironment } from '../e2e/command.ts'

const readLockfile = (folder: string) => readFileSync(join(folder, 'package-lock.json'), 'utf8')

/** Checks that a new project locks our versions, and that npm accepts them as they are. Downloads nothing. */
export function checkLockfile(folder: string): void {
  const text = readLockfile(folder)
  const ours: LockedPackages = JSON.parse(readLockfile(projectRoot)).packages
  const untested = Object.entries(JSON.parse(text).packages as LockedPackages)
    .filter(([location, { integrity }]) => integrity !== ours[location]?.integrity)
    .map(([location]) => location)
  expect(untested).toEqual(['node_modules/podium-slides'])
  expect(text.match(/"resolved": "\w+/g)).toEqual(['"resolved": "file'])

  const runNpm = (command: string) =>
    execSync(`npm ${command} --offline --no-audit`, { cwd: folder, env: getNpmEnvironment(), encoding: 'utf8' })
  const installed = runNpm('ci --dry-run --os=win32 --cpu=x64')
  expect(installed).toContain('@rolldown/binding-win32-x64-msvc')
  expect(installed).not.toMatch(/ (?:vitest|playwright-chromium) /)
  runNpm('install --package-lock-only')
  expect(readLockfile(folder)).toBe(text)
}
