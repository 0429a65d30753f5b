import { execFileSync } from 'node:child_process'
import { symlinkSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { resolveProjectPath } from '#base/paths'

/** Lets a copy of the repository use the installed dependencies, with its own workspaces. It needs bin/ and scripts/. */
export function linkDependencies(copy: string): void {
  symlinkSync(resolveProjectPath('node_modules'), join(copy, 'node_modules'), 'junction')
  execFileSync(process.execPath, ['scripts/typescript.js'], { cwd: copy })
}
