import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { expect, it } from 'vitest'
import { projectRoot } from '../../packages/cli/src/log/run-command.ts'
import { EXTENSION_PACKAGES } from '../../scripts/import-rules.ts'
import { decks } from '../e2e/source-slides.ts'

/** Returns static and dynamic imports, without type-only ones. */
function getRuntimeImports(file: string): string[] {
  const code = readFileSync(file, 'utf8')
  return [...code.matchAll(/^(?:import|export) (?!type\b)(?:[^']* from )?'([^']+)'|\bimport\('([^']+)'\)/gm)].map(
    ([, now, later]) => (now ?? later)!,
  )
}

function resolveImport(name: string, importer: string): string | undefined {
  if (name.startsWith('.')) return join(dirname(importer), name)

  const isEntryPoint = EXTENSION_PACKAGES.some(folder => name.startsWith(`#${folder}/`))
  return isEntryPoint ? join(projectRoot, 'packages', `${name.slice(1)}.ts`) : undefined
}

/** Returns the import chains from a file to Slidev's client, which imports every slide. */
function findSlidevClientImports(file: string, chain: string[] = [], seen = new Set<string>()): string[] {
  if (seen.has(file) || !existsSync(file)) return []
  seen.add(file)
  const here = [...chain, relative(projectRoot, file)]
  return getRuntimeImports(file).flatMap(name => {
    const imported = resolveImport(name, file)
    if (imported) return findSlidevClientImports(imported, here, seen)
    return name.startsWith('@slidev/client') ? [[...here, name].join(' → ')] : []
  })
}

it("no layout or slide component imports Slidev's client, which would reload all slides on every edit", () => {
  const listVueFiles = (folder: string) =>
    readdirSync(join(projectRoot, folder), { recursive: true, encoding: 'utf8' })
      .filter(name => name.endsWith('.vue'))
      .map(name => join(projectRoot, folder, name))
  const texts = decks.map(({ entry }) => readFileSync(entry, 'utf8')).join('')
  const used = listVueFiles('components').filter(file =>
    new RegExp(`<${file.split(/[\\/]/).at(-1)!.slice(0, -4)}[ />]`).test(texts),
  )
  expect(used.length).toBeGreaterThan(3)
  const seen = new Set<string>()
  expect(
    [...listVueFiles('packages/client/src/slidev/layouts'), ...used].flatMap(file =>
      findSlidevClientImports(file, [], seen),
    ),
  ).toEqual([])
})
