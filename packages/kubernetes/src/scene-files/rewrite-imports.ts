import { existsSync, readFileSync } from 'node:fs'
import { dirname, relative, resolve, sep } from 'node:path'
import { pathToFileURL } from 'node:url'
import { writeAndRename } from '#base/cache'
import { projectRoot, resolveProjectPath } from '#base/paths'
import { completeIllustration, RENAMED_EXPORTS, resolveReleasedImport } from '#cli/project'
import { isPackage } from '../../../../bin/load.js'

const RE_RELATIVE_IMPORT = /(?<=\b(?:from|import|import\()\s*['"])\.{1,2}\/[^'"\n]+/g
const RE_NAMED_IMPORT = /\{([^{}]*)\}\s*from\s*['"](\.[^'"\n]+)/g
const RE_SCRIPT = /\.m?[jt]s$/
/** Files outside the project never used released paths. */
const RE_NOT_USER_CODE = /^(?:\.\.|\.podium|node_modules)\//

function getRelativePath(from: string, to: string): string {
  return relative(from, to).replaceAll('\\', '/')
}

interface UserModule {
  source: string
  /** The source has a definition that the file lacks. */
  isCompleted: boolean
  /** Current file for each relative import specifier. */
  imports: Map<string, string>
}

/** A merge can move a user's script into a package. Unlike Podium's own, it then has an import that leads nowhere. */
function isPodiumModule(file: string, source: string): boolean {
  const specifiers = source.match(RE_RELATIVE_IMPORT) ?? []
  const isCurrent = (specifier: string) =>
    existsSync(resolve(dirname(file), specifier)) || !resolveReleasedImport(specifier, file)
  return getRelativePath(projectRoot, file).startsWith('packages/') && specifiers.every(isCurrent)
}

/** Reads a script and the user's own scripts that it imports, directly or not. */
function collectUserModules(file: string, modules = new Map<string, UserModule>()): Map<string, UserModule> {
  const isUserScript = RE_SCRIPT.test(file) && !RE_NOT_USER_CODE.test(getRelativePath(projectRoot, file))
  if (modules.has(file) || !isUserScript || !existsSync(file)) return modules

  const written = readFileSync(file, 'utf8')
  const source = completeIllustration(file, written)
  if (isPodiumModule(file, source)) return modules

  const imports = new Map(
    source.match(RE_RELATIVE_IMPORT)?.map(specifier => {
      const current = resolveReleasedImport(specifier, file) ?? resolve(dirname(file), specifier)
      return [specifier, usesReleasedNames(source, specifier, current) ? writeAliasModule(current) : current]
    }),
  )
  modules.set(file, { source, isCompleted: source !== written, imports })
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

/** Finds the modules that lack a definition or import a moved file, and those that import them. */
function findOutdatedModules(modules: Map<string, UserModule>): Set<string> {
  const outdated = new Set([...modules].flatMap(([file, { isCompleted }]) => (isCompleted ? file : [])))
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
const COPIES_FOLDER = resolveProjectPath('.podium/compat')

function getCopyPath(file: string): string {
  return resolve(COPIES_FOLDER, relative(projectRoot, file))
}

/** Adds the original of each rewritten copy, because that is the file that the user saves. */
export function addOriginalFiles(files: string[]): string[] {
  const copies = files.filter(file => file.startsWith(COPIES_FOLDER + sep))
  return [...files, ...copies.map(copy => resolveProjectPath(relative(COPIES_FOLDER, copy)))]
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
