import { readFileSync } from 'node:fs'
import { resolveProjectPath } from '#base/paths'
import { listTestFiles } from './test-parts.ts'

const RE_SLOW_TAG = /@module-tag\s+slow\b|\btags:[^}]*'slow'/

/** Searches the files' text, because Vitest would have to import every file to find its tags. */
export function listSlowFiles(): string[] {
  return listTestFiles().filter(file => RE_SLOW_TAG.test(readFileSync(resolveProjectPath(file), 'utf8')))
}
