/** The tags and attributes that work on a slide. */
import type { TagAttribute } from './parse-tags.ts'
import { existsSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join, resolve } from 'node:path'
import { projectRoot } from '#base/paths'
import { listIllustrationFiles } from '../../illustration-files.ts'
import { getComponentName, listComponentFiles } from '../../slidev/component-names.ts'
import {
  BUILT_IN_COMPONENTS_FOLDER,
  importSlidevDependency,
  slidevRequire,
  UNO_CONFIG_FILE,
} from '../../slidev/slidev-packages.ts'
import { listRootFiles } from '../slidev-root.ts'
import { parseTags } from './parse-tags.ts'

export interface DeckComponents {
  /** PascalCase name → file. Vue's built-in components have none. */
  files: Map<string, string | undefined>
  /** The code of the `setup/main.ts` files, which can register more. */
  setupCode: string
}

interface UnoGenerator {
  generate: (html: string, options: { safelist: boolean }) => Promise<{ matched: Set<string> }>
}

const VUE_COMPONENTS = [
  'Component',
  'KeepAlive',
  'RouterLink',
  'RouterView',
  'Suspense',
  'Teleport',
  'Transition',
  'TransitionGroup',
]
/** Browsers render these, although Vue doesn't list them. */
const OTHER_ELEMENTS = ['acronym', 'big', 'center', 'font', 'marquee', 'nobr', 'rb', 'search', 'strike', 'tt']

const RE_ELEMENT_ATTRIBUTE =
  /^(?:class|style|id|key|ref|role|title|lang|dir|hidden|inert|tabindex|width|height)$|^(?:data-|aria-|on[A-Z])/
const RE_ROOT_ALIAS = /^@\//

let unoGenerator: Promise<UnoGenerator> | undefined

/** Lists the components that `slidevRoot` turns on in a folder, relative to it. */
export function listRootComponents(folder: string): string[] {
  return listRootFiles(folder).filter(file => file.startsWith('components/'))
}

/** Lists the folders that the name of a theme or an addon can stand for. */
function listPackageFolders(type: 'theme' | 'addon', name: string, entry: string): string[] {
  const packages = [`@slidev/${type}-${name}`, `slidev-${type}-${name}`, name]
  const moduleFolders = [createRequire(entry), slidevRequire].flatMap(loader => loader.resolve.paths('vue') ?? [])
  // Slidev resolves an addon's path from the parent of the deck's folder.
  const bases = [dirname(entry), dirname(dirname(entry))]

  return [
    ...bases.map(base => resolve(base, name.replace(RE_ROOT_ALIAS, ''))),
    ...moduleFolders.flatMap(folder => packages.map(id => join(folder, id))),
  ]
}

/** Finds the components that a deck's slides can use without an import. */
export function findDeckComponents(
  entry: string,
  headmatter: Record<string, unknown>,
  slidevRoots: string[],
): DeckComponents {
  const roots = [
    ...listPackageFolders('theme', String(headmatter.theme ?? 'default'), entry),
    ...[headmatter.addons ?? []].flat().flatMap(addon => listPackageFolders('addon', String(addon), entry)),
    projectRoot,
    dirname(entry),
  ]
  const paths = [
    ...listIllustrationFiles(),
    ...listComponentFiles(BUILT_IN_COMPONENTS_FOLDER),
    ...roots.flatMap(root => listComponentFiles(join(root, 'components'))),
    ...slidevRoots.flatMap(root => listRootComponents(root).map(file => join(root, file))),
  ]

  const files: DeckComponents['files'] = new Map(VUE_COMPONENTS.map(name => [name, undefined]))
  for (const path of paths) files.set(getComponentName(path), path)

  const setupFiles = roots.map(root => join(root, 'setup/main.ts')).filter(existsSync)
  const setupCode = setupFiles.map(file => readFileSync(file, 'utf8')).filter(code => code.includes('.component('))
  return { files, setupCode: setupCode.join('\n') }
}

/** Vue renders an unresolved component as an element, so `<BR>` and `<center>` work. */
export function isElement(name: string): boolean {
  const lowercase = name.toLowerCase()
  return OTHER_ELEMENTS.includes(lowercase) || !parseTags(`<${lowercase} />`)[0]?.isComponent
}

/** Slidev isn't `strict`: it takes <EtcdWach> for an icon of the collection "et", and fails to load it. */
export async function isIcon(name: string, { strict = true } = {}): Promise<boolean> {
  const { default: createResolver } = await importSlidevDependency('unplugin-icons/resolver')
  return createResolver({ prefix: '', strict })(name) !== undefined
}

async function createUnoGenerator(): Promise<UnoGenerator> {
  const { createJiti } = await import('jiti')
  const { createGenerator } = await importSlidevDependency('unocss')
  return createGenerator(
    await createJiti(UNO_CONFIG_FILE, { fsCache: false }).import(UNO_CONFIG_FILE, { default: true }),
  )
}

/** Whether an attribute is meant for a component's root element: `class`, or a UnoCSS utility such as `mt-4`. */
export async function isElementAttribute({ name, source }: TagAttribute): Promise<boolean> {
  if (RE_ELEMENT_ATTRIBUTE.test(name)) return true

  unoGenerator ??= createUnoGenerator()
  const { matched } = await (await unoGenerator).generate(`<div ${source}>`, { safelist: false })
  return [...matched].some(selector => selector.startsWith('['))
}
