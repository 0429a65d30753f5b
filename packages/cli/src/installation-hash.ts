import { readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { hashContent } from '#base/cache'
import { resolveProjectPath } from '#base/paths'
import content from '#extension/content'
import { isPackage } from '../../../bin/load.js'

/** What Podium's pages are built from. The package files stand for the dependencies. */
const SOURCES = new Set([
  'package.json',
  'package-lock.json',
  'components',
  'packages',
  'public',
  'setup',
  // Earlier releases told users to add their translations there.
  'src',
  ...[...(content.texts ?? []), ...(content.sources ?? [])].map(path => path.replace(/\/.*/, '')),
])

function listFileStamps(path: string): string[] {
  const stats = statSync(path, { throwIfNoEntry: false })
  if (!stats?.isDirectory()) return stats ? [`${path} ${stats.size} ${stats.ctimeMs}`] : []
  return readdirSync(path)
    .filter(name => name !== 'node_modules' && !name.startsWith('.'))
    .sort()
    .flatMap(name => listFileStamps(join(path, name)))
}

let hash: string | undefined

/** Changes when Podium is updated, or a source file of a clone is edited. It is computed once per process. */
export function getInstallationHash(): string {
  const sources = isPackage ? ['package.json', 'dist/node'] : [...SOURCES]
  return (hash ??= hashContent(sources.map(resolveProjectPath).flatMap(listFileStamps).join('\n')))
}
