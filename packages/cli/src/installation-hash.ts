import { readdirSync, realpathSync, statSync } from 'node:fs'
import { dirname, join, relative, sep } from 'node:path'
import { hashContent } from '#base/cache'
import { rethrowUnlessSystemError } from '#base/errors'
import { isWithin, projectRoot, resolveProjectPath } from '#base/paths'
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
  ...[...(content.texts ?? []), ...(content.sources ?? [])].map(path => path.replace(/\/.*/, '')),
])

const RE_IGNORED_NAME = /^node_modules$|^\.|~$/

/** An editor's backups and swap files are no sources, but Vite publishes everything in public/. */
function isIgnored(folder: string, name: string): boolean {
  return RE_IGNORED_NAME.test(name) && !isWithin(resolveProjectPath('public'), folder)
}

const RE_TEST_OR_README = /^packages\/[^/]+\/(?:test|(?:.+\/)?README\.md)$/

function isPackageTestOrReadme(path: string): boolean {
  return RE_TEST_OR_README.test(relative(projectRoot, path).replaceAll(sep, '/'))
}

/** Each is an input of its own deck only, so editing one leaves the other builds valid. */
function isTalkArticle(path: string): boolean {
  return path.endsWith('.md') && dirname(path) === resolveProjectPath(content.articles ?? '')
}

function listFileStamps(path: string, visited: Set<string>): string[] {
  if (isPackageTestOrReadme(path)) return []

  try {
    const stats = statSync(path)
    if (!stats.isDirectory()) return isTalkArticle(path) ? [] : [`${path} ${stats.size} ${stats.ctimeMs}`]

    // A symlink can lead back to a parent folder.
    const realPath = realpathSync.native(path)
    if (visited.has(realPath)) return []
    visited.add(realPath)

    return readdirSync(path)
      .filter(name => !isIgnored(path, name))
      .sort()
      .flatMap(name => listFileStamps(join(path, name), visited))
  } catch (error) {
    return rethrowUnlessSystemError(error) ?? []
  }
}

/** Changes when a file in these paths, relative to Podium's folder, is saved, added or removed. */
export function hashSources(paths: string[]): string {
  const visited = new Set([realpathSync.native(projectRoot)])
  return hashContent(paths.flatMap(path => listFileStamps(resolveProjectPath(path), visited)).join('\n'))
}

let hash: string | undefined

/** Changes when Podium is updated, or a source file of a clone is edited. It is computed once per process. */
export function getInstallationHash(): string {
  return (hash ??= hashSources(isPackage ? ['package.json', 'dist/node'] : [...SOURCES]))
}
