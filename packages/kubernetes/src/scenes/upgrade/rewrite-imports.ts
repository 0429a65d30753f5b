import { existsSync, readFileSync } from 'node:fs'
import { dirname, relative, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { writeAndRename } from '#base/cache'
import { projectRoot, resolveProjectPath } from '#base/paths'
import { isPackage } from '../../../../../bin/load.js'
import { RELEASED_IMPORTS, RENAMED_EXPORTS } from './released-imports.ts'

const RE_RELATIVE_IMPORT = /(?<=\b(?:from|import|import\()\s*['"])\.{1,2}\/[^'"\n]+/g
const RE_NAMED_IMPORT = /\{([^{}]*)\}\s*from\s*['"](\.[^'"\n]+)/g
const RE_SCRIPT = /\.m?[jt]s$/
/** Podium's own sources always use current paths, and files outside the project never used released ones. */
const RE_NOT_USER_CODE = /^(?:\.\.|\.podium|node_modules|packages)\//

function getRelativePath(from: string, to: string): string {
  return relative(from, to).replaceAll('\\', '/')
}

/** A folder's files can move to a subfolder, whose paths would otherwise be mapped again without end. */
function isInMovedFolder(path: string, key: string): boolean {
  const targets = [RELEASED_IMPORTS[key]!].flat()
  return key.endsWith('/') && path.startsWith(key) && !targets.some(target => path.startsWith(target))
}

/**
 * Finds the current file for a module path of any release.
 * @param path relative to the project root
 * @returns an absolute path, or undefined if there is no such module
 */
export function resolveReleasedModule(path: string, visited: readonly string[] = []): string | undefined {
  const isMapped = Object.hasOwn(RELEASED_IMPORTS, path)
  if (!isMapped && existsSync(resolveProjectPath(path))) return resolveProjectPath(path)
  return Object.entries(RELEASED_IMPORTS)
    .filter(([key]) => (isMapped ? key === path : isInMovedFolder(path, key)))
    .flatMap(([key, targets]) => [targets].flat().map(target => target + path.slice(key.length)))
    .filter(target => !visited.includes(target))
    .map(target => resolveReleasedModule(target, [...visited, path]))
    .find(file => file !== undefined)
}

interface UserModule {
  source: string
  /** Current file for each relative import specifier. */
  imports: Map<string, string>
}

/** Reads a script and the user's own scripts that it imports, directly or not. */
function collectUserModules(file: string, modules = new Map<string, UserModule>()): Map<string, UserModule> {
  const isUserScript = RE_SCRIPT.test(file) && !RE_NOT_USER_CODE.test(getRelativePath(projectRoot, file))
  if (modules.has(file) || !isUserScript || !existsSync(file)) return modules
  const source = readFileSync(file, 'utf8')
  const imports = new Map(
    source.match(RE_RELATIVE_IMPORT)?.map(specifier => {
      const written = resolve(dirname(file), specifier)
      const current = resolveReleasedModule(getRelativePath(projectRoot, written)) ?? written
      return [specifier, usesReleasedNames(source, specifier, current) ? writeAliasModule(current) : current]
    }),
  )
  modules.set(file, { source, imports })
  for (const imported of imports.values()) collectUserModules(imported, modules)
  return modules
}

/** Whether a script may need an export of this file under a name that it no longer has. */
function usesReleasedNames(source: string, specifier: string, file: string): boolean {
  const renamed = RENAMED_EXPORTS.get(getRelativePath(projectRoot, file))
  if (!renamed?.size) return false
  const lists = [...source.matchAll(RE_NAMED_IMPORT)].filter(match => match[2] === specifier).map(match => match[1]!)
  const importCount = source.match(RE_RELATIVE_IMPORT)!.filter(other => other === specifier).length
  // A namespace or dynamic import can use any name.
  return lists.length < importCount || lists.some(list => list.split(/[^\w$]+/).some(name => renamed.has(name)))
}

/** Writes a module that re-exports a file under both its current and its released names. */
function writeAliasModule(file: string): string {
  const path = getRelativePath(projectRoot, file)
  const aliasModule = resolveProjectPath(`.podium/aliases/${path}`)
  const from = JSON.stringify(`./${getRelativePath(dirname(aliasModule), file)}`)
  const aliases = [...(RENAMED_EXPORTS.get(path) ?? [])].map(([released, current]) => `${current} as ${released}`)
  writeIfChanged(aliasModule, `export * from ${from}\nexport { ${aliases.join(', ')} } from ${from}\n`)
  return aliasModule
}

/** Finds the modules that import a moved file, or import a module that does. */
function findOutdatedModules(modules: Map<string, UserModule>): Set<string> {
  const outdated = new Set<string>()
  for (let size = -1; size !== outdated.size;) {
    size = outdated.size
    for (const [file, { imports }] of modules) {
      if ([...imports].some(([specifier, to]) => outdated.has(to) || to !== resolve(dirname(file), specifier)))
        outdated.add(file)
    }
  }
  return outdated
}

/** Copies go to a git-ignored folder rather than the cache, because Node doesn't run TypeScript in node_modules. */
function getCopyPath(file: string): string {
  return resolveProjectPath(`.podium/compat/${getRelativePath(projectRoot, file)}`)
}

function writeIfChanged(file: string, content: string): void {
  if (existsSync(file) && readFileSync(file, 'utf8') === content) return
  // The compiler thread and the server can load the same copy at the same time.
  writeAndRename(file, content)
}

/**
 * Makes a config or scene written for an earlier release importable, without changing the user's files.
 * @returns the file itself if its imports are current, otherwise a copy with rewritten imports
 */
export function rewriteReleasedImports(entry: string): string {
  // Its bundle was built from the rewritten files.
  if (isPackage) return entry
  const modules = collectUserModules(entry)
  const outdated = findOutdatedModules(modules)
  const getImportable = (file: string) => (outdated.has(file) ? getCopyPath(file) : file)
  for (const [file, { source, imports }] of modules) {
    if (!outdated.has(file)) continue
    const copy = getCopyPath(file)
    const rewritten = source
      .replace(
        RE_RELATIVE_IMPORT,
        specifier => `./${getRelativePath(dirname(copy), getImportable(imports.get(specifier) ?? specifier))}`,
      )
      // Files that the script reads are next to the original.
      .replace(/\bimport\.meta\.url\b/g, () => JSON.stringify(pathToFileURL(file).href))
      .replace(/\bimport\.meta\.dirname\b/g, () => JSON.stringify(dirname(file)))
    writeIfChanged(copy, rewritten)
  }
  return getImportable(entry)
}
