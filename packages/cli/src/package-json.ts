import { readFileSync } from 'node:fs'
import { resolveProjectPath } from '#base/paths'

/** Reads Podium's own package.json. */
export function readPackageJson(): { name: string; version: string; engines: Record<string, string> } {
  return JSON.parse(readFileSync(resolveProjectPath('package.json'), 'utf8'))
}
