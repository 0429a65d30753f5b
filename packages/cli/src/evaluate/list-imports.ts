import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, relative, resolve, sep } from 'node:path'
import { parseSync } from 'vite'

export const RE_SCRIPT = /\.[cm]?[jt]s$/
const RE_TYPE_ONLY = /^(?:import|export) type\b/
const RE_STRING_LITERAL = /^['"]([^'"]+)['"]$/

/** Reads the module record, which is much cheaper than the syntax tree. */
function listRuntimeSpecifiers(file: string, skipDynamic: boolean): string[] {
  const source = readFileSync(file, 'utf8')
  const { module, errors } = parseSync(file, source)
  if (errors[0]) throw new Error(`${file}: ${errors[0].message}`, { cause: errors[0] })

  const getText = ({ start, end }: { start: number; end: number }) => source.slice(start, end)
  const imports = module.staticImports.map(node => ({ node, specifier: node.moduleRequest.value }))
  const exports = module.staticExports.map(node => ({ node, specifier: node.entries[0]?.moduleRequest?.value }))
  const dynamicImports = module.dynamicImports.map(node => ({
    node,
    specifier: RE_STRING_LITERAL.exec(getText(node.moduleRequest))?.[1],
  }))

  return [...imports, ...exports, ...(skipDynamic ? [] : dynamicImports)]
    .filter(({ node }) => !RE_TYPE_ONLY.test(getText(node)))
    .sort((a, b) => a.node.start - b.node.start)
    .flatMap(({ specifier }) => specifier ?? [])
}

/** Resolves a relative or `#subpath` import. Returns undefined for packages and built-in modules. */
function resolveLocalImport(specifier: string, importer: string): string | undefined {
  if (specifier.startsWith('.')) return resolve(dirname(importer), specifier.replace(/\?.*/, ''))
  if (!specifier.startsWith('#')) return undefined
  const file = createRequire(importer).resolve(specifier)
  return relative(importer, file).split(sep).includes('node_modules') ? undefined : file
}

function listImports(file: string, skipDynamic: boolean): string[] {
  if (!RE_SCRIPT.test(file)) return []
  return listRuntimeSpecifiers(file, skipDynamic).flatMap(specifier => resolveLocalImport(specifier, file) ?? [])
}

interface ListImportsOptions {
  skipDynamic?: boolean
  /** Each file's direct imports, which several calls can share. */
  cache?: Map<string, string[]>
}

/**
 * Lists the entry modules and every local file that they import at run time, directly or indirectly.
 * Type-only imports are skipped. Files other than scripts are listed but not parsed.
 */
export function listTransitiveImports(
  entries: readonly string[],
  { skipDynamic = false, cache = new Map() }: ListImportsOptions = {},
): string[] {
  const files = new Set(entries.map(entry => resolve(entry)))
  // Iterating over a Set also visits the items that are added meanwhile.
  for (const file of files) {
    for (const imported of cache.getOrInsertComputed(file, () => listImports(file, skipDynamic))) files.add(imported)
  }
  return [...files]
}
