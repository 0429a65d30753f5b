import { symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { resolveProjectPath } from '#base/paths'
import { linkWorkspaces } from '../../../bin/link-workspaces.js'

/** Lets a copy of the repository use the installed dependencies, with its own workspaces. */
export function linkDependencies(copy: string): void {
  symlinkSync(resolveProjectPath('node_modules'), join(copy, 'node_modules'), 'junction')
  // Nearer than node_modules, whose links lead to the original.
  linkWorkspaces(copy, join(copy, 'packages/node_modules'))
}
