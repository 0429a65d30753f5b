import { readFileSync } from 'node:fs'
import { resolveProjectPath } from '#base/paths'
import { listTestFiles } from './test-parts.ts'

const RE_SLOW_TAG = /@module-tag\s+slow\b|\btags: \[?'slow'/

/** Searches the file's text, because Vitest would have to import every file to find its tags. */
export function hasSlowTag(path: string): boolean {
  return RE_SLOW_TAG.test(readFileSync(path, 'utf8'))
}

export function listSlowFiles(): string[] {
  return listTestFiles().filter(file => hasSlowTag(resolveProjectPath(file)))
}
