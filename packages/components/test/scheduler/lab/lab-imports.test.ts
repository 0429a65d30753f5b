import { readFileSync } from 'node:fs'
import { dirname, relative, resolve } from 'node:path'
import { expect, it } from 'vitest'
import { resolveProjectPath } from '#base/paths'

const SOURCE_FOLDER = resolveProjectPath('packages/components/src')
const RE_STATIC_IMPORT = /^(?:import|export) (?!type )[^'();]*?from '([^']+)'/gm

/** Follows the imports that load with a module, within this package. */
function listStaticImports(file: string, found = new Set<string>()): Set<string> {
  for (const [, specifier] of readFileSync(file, 'utf8').matchAll(RE_STATIC_IMPORT)) {
    const path = specifier!.startsWith('.') && resolve(dirname(file), specifier!)
    const name = path ? relative(SOURCE_FOLDER, path).replaceAll('\\', '/') : specifier!
    if (found.has(name)) continue

    found.add(name)
    if (path) listStaticImports(path, found)
  }
  return found
}

it.each([
  'scheduler/scheduler-decision.ts',
  'simulate-in-browser.ts',
  'controls/simulate-change.ts',
  '../draw.ts',
  '../input.ts',
  '../tags.ts',
])('%s loads neither the lab nor kubectl', entry => {
  const imports = [...listStaticImports(resolve(SOURCE_FOLDER, entry))]

  expect(imports.length).toBeGreaterThan(2)
  expect(imports.filter(name => /\/lab\/|#live\/record$|#cluster\/(?:kubectl|public-cluster)/.test(name))).toEqual([])
})
