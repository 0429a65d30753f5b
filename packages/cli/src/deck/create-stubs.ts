import { readdirSync } from 'node:fs'
import { basename, dirname, extname, join, relative } from 'node:path'
import { resolveProjectPath } from '#base/paths'
import { listIllustrationFiles } from '../illustration-files.ts'
import { resolveRealPath } from '../safe-write/real-path.ts'
import { BUILT_IN_COMPONENTS_FOLDER } from '../slidev/slidev-packages.ts'
import { formatSpecifier, formatStub } from '../slidev/stubs.ts'
import { listRootFiles } from './slidev-root.ts'

export interface RootStubs {
  /** Path → text. The second line of each names the deck's roots. */
  stubs: Map<string, string>
  warnings: string[]
}

const RE_WORD_START = /(?:^|-)(\w)/g

/** Slidev names a component or layout after its file, whatever its subfolder, and `card/index.vue` is `<Card>`. */
function getStubName(name: string): string {
  const stem = basename(name, extname(name))
  if (name.startsWith('layouts/')) return `layouts/${stem}.ts`
  if (!name.startsWith('components/')) return `${stem}.ts`

  const tag = stem === 'index' ? basename(dirname(name)) : stem
  return `components/${tag.replace(RE_WORD_START, (_, letter: string) => letter.toUpperCase())}.ts`
}

/** Lists the stub names that Slidev's and Podium's components take. */
function listReservedNames(): string[] {
  return [BUILT_IN_COMPONENTS_FOLDER, resolveProjectPath('components')]
    .flatMap(folder => readdirSync(folder, { recursive: true, encoding: 'utf8' }))
    .filter(name => extname(name) !== '')
    .concat(listIllustrationFiles())
    .map(name => getStubName(`components/${basename(name)}`))
}

/** Creates the stubs that make a deck load the files of its Slidev roots. */
export function createRootStubs(roots: Iterable<string>, deckFolder: string): RootStubs {
  const realFolder = resolveRealPath(deckFolder)
  // Slidev loads the files in the deck's own folder.
  const folders = [...roots].filter(root => root !== realFolder)
  const stubs = new Map<string, string>()
  const warnings: string[] = []
  if (folders.length === 0) return { stubs, warnings }

  const specifiers = folders.map(root => formatSpecifier(realFolder, root)).sort()
  const addStub = (name: string, lines: string[]) =>
    stubs.set(join(deckFolder, name), formatStub([`// Slidev roots: ${specifiers.join(', ')}`, ...lines]))
  const owners = new Map(listReservedNames().map(name => [name, 'a built-in component']))
  const styles: string[] = []

  // A file that the user has put beside the deck comes first, so that no stub hides it.
  for (const root of [realFolder, ...folders]) {
    for (const name of listRootFiles(root)) {
      const file = relative('.', join(root, name))
      const stub = getStubName(name)
      const specifier = formatSpecifier(dirname(join(realFolder, stub)), join(root, name))
      if (root === realFolder) {
        owners.set(stub, file)
      } else if (name.endsWith('.css')) {
        styles.push(`import ${specifier}`)
      } else if (owners.has(stub)) {
        warnings.push(`${file}: ignored, because ${owners.get(stub)} has the same name. Rename or remove this file`)
      } else {
        owners.set(stub, file)
        addStub(stub, [`export { default } from ${specifier}`])
      }
    }
  }

  if (styles.length > 0) addStub('style.ts', styles)
  return { stubs, warnings }
}

/** Creates the stub through which a slide imports a module. Slidev forbids it to import from outside the deck. */
export function createImportStub(folder: string, module: string): string {
  const specifier = formatSpecifier(resolveRealPath(folder), module)
  // A re-export would fail for a module that has no default export.
  return formatStub([`import * as all from ${specifier}`, `export * from ${specifier}`, 'export default all.default'])
}
