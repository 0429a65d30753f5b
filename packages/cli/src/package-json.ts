import { readFileSync } from 'node:fs'
import { resolveProjectPath } from '../../base/src/paths.ts'

/** Reads Podium's own package.json. */
export function readPackageJson(): { name: string; version: string } {
  return JSON.parse(readFileSync(resolveProjectPath('package.json'), 'utf8'))
}
