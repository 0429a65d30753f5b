import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, relative, resolve, sep } from 'node:path'
import { parseSync, Visitor } from 'vite'

const RE_SCRIPT = /\.[cm]?[jt]s$/

/** AST fields that only reflect formatting. */
const FORMATTING_FIELDS = new Set(['start', 'end', 'raw'])

/** Normalizes line endings, which differ in a Windows checkout. */
function readSource(file: string): string {
  return readFileSync(file, 'utf8').replaceAll('\r\n', '\n')
}

function parseModule(file: string) {
  const {
    program,
    errors: [error],
  } = parseSync(file, readSource(file), { preserveParens: false })
  if (error) throw new Error(`${file}: ${error.message}`, { cause: error })
  return program
}

function listRuntimeSpecifiers(file: string, skipDynamic: boolean): string[] {
  const specifiers: unknown[] = []
  new Visitor({
    ImportDeclaration: node => node.importKind !== 'type' && specifiers.push(node.source.value),
    ExportAllDeclaration: node => node.exportKind !== 'type' && specifiers.push(node.source.value),
    ExportNamedDeclaration: node => node.exportKind !== 'type' && specifiers.push(node.source?.value),
    ImportExpression: ({ source }) => !skipDynamic && source.type === 'Literal' && specifiers.push(source.value),
  }).visit(parseModule(file))
  return specifiers.filter(specifier => typeof specifier === 'string')
}

/** Resolves a relative or `#subpath` import. Returns undefined for packages and built-in modules. */
function resolveLocalImport(specifier: string, importer: string): string | undefined {
  if (specifier.startsWith('.')) return resolve(dirname(importer), specifier.replace(/\?.*/, ''))
  if (!specifier.startsWith('#')) return undefined
  const file = createRequire(importer).resolve(specifier)
  return relative(importer, file).split(sep).includes('node_modules') ? undefined : file
}

/**
 * Lists the entry modules and every local file that they import at run time, directly or indirectly.
 * Type-only imports are skipped. Files other than scripts are listed but not parsed.
 */
export function listTransitiveImports(entries: readonly string[], { skipDynamic = false } = {}): string[] {
  const files = new Set(entries.map(entry => resolve(entry)))
  // Iterating over a Set also visits the items that are added meanwhile.
  for (const file of files) {
    for (const specifier of RE_SCRIPT.test(file) ? listRuntimeSpecifiers(file, skipDynamic) : []) {
      const imported = resolveLocalImport(specifier, file)
      if (imported) files.add(imported)
    }
  }
  return [...files]
}

function serializeWithoutFormatting(file: string): string {
  if (!RE_SCRIPT.test(file)) return readSource(file)
  return JSON.stringify(parseModule(file), (key, value) => {
    if (FORMATTING_FIELDS.has(key)) return undefined
    return typeof value === 'bigint' ? `${value}n` : value
  })
}

/** SHA-256 of the entry modules and their transitive imports. Ignores the comments and formatting of scripts. */
export function hashModuleGraph(entries: readonly string[]): string {
  const sources = listTransitiveImports(entries).map(serializeWithoutFormatting)
  return createHash('sha256').update(sources.join('\0')).digest('hex')
}
