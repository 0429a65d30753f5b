import { spawnSync } from 'node:child_process'
import * as fs from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { onTestFinished } from 'vitest'
import { projectRoot, resolveProjectPath } from '../../src/paths.ts'

export const FIXTURES = resolveProjectPath('tests/fixtures/released')

export const readText = (...path: string[]) => fs.readFileSync(join(...path), 'utf8')

/** Copies the current Podium and the scripts that inspect it to a folder, which is removed after the test. */
export function createClone(): string {
  const clone = fs.realpathSync(fs.mkdtempSync(join(tmpdir(), 'upgraded-clone-')))
  onTestFinished(() => fs.rmSync(clone, { recursive: true, force: true }))
  const { files } = JSON.parse(readText(resolveProjectPath('package.json'))) as { files: string[] }
  for (const path of new Set([...files.map(pattern => pattern.split('/')[0]!), 'package.json', 'tests/compat']))
    fs.cpSync(resolveProjectPath(path), join(clone, path), { recursive: true })
  fs.symlinkSync(resolveProjectPath('node_modules'), join(clone, 'node_modules'), 'junction')
  return clone
}

export function runNode(clone: string, ...args: string[]) {
  const env = clone === projectRoot ? process.env : { ...process.env, PODIUM_CACHE: join(clone, '.cache') }
  return spawnSync(process.execPath, args, { cwd: clone, env, encoding: 'utf8' })
}
