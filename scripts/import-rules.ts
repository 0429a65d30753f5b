import type { LintRule } from './lint-rule.ts'
import { posix, relative, sep } from 'node:path'

/** `#extension` and what it is built on. An article works without them. */
export const EXTENSION_PACKAGES: readonly string[] = ['kubernetes', 'components', 'live', 'scenes']

/** From top to bottom, as listed in docs/architecture.md. Each imports only those after it. */
export const PACKAGES: readonly string[] = [
  ...EXTENSION_PACKAGES,
  'cli',
  'editor',
  'client',
  'diagrams',
  'formats',
  'base',
  'compiler',
  'unfold',
  'cluster',
]

/** They also run without the rest of Podium, so they import none of it, and nothing imports their internals. */
const STANDALONE_PACKAGES = ['compiler', 'unfold', 'cluster']

const EXTENSION_USERS = ['kubernetes', 'cli', 'client']

/** The compiler's stages, in order. Each imports only from those before it. The rest of its `src/` runs them. */
const COMPILER_STAGES: readonly string[] = ['model', 'text', 'parse', 'transform', 'layout', 'output']

/** Aliases that aren't named after their package. */
const PACKAGE_BY_ALIAS = new Map([
  ['#browser-scripts', 'components'],
  ['#scene', 'scenes'],
  ['#snippets', 'components'],
  ['#web-manifest', 'live'],
])

/** `#scene` is for the scenes that users add. `#snippets` lets an illustration read its input without the simulator. */
const TALK_ENTRY_POINTS = ['#kubernetes/scenes', '#kubernetes/drawing', '#scene', '#snippets']

/** The loader, and the YAML files that users edit. */
const RE_TOP_LEVEL_FILE = /^(?:bin|snippets)\//
/** Slidev loads these for any article, which must work without the extension. */
const RE_TOOLKIT_FILE = /^(?:setup\/|components\/Diagram\.vue)/
const RE_TEST_FILE = /^packages\/[^/]+\/test\//
/** The tests of every package take their number of cases from it. */
const SWEEP_HELPER = 'packages/compiler/test/sweep.ts'
const RE_STYLE_SHEET = /\.css(?:\?inline)?$/

const MESSAGES = {
  upwards: '{{path}} is higher up than this file. See docs/architecture.md.',
  laterStage: '{{path}} runs after this stage. See packages/compiler/README.md.',
  internals: '{{path}} is internal to its package. Import it through an entry point, such as #cluster/etcd.',
  leavesPackage: 'This package must not import {{path}} or anything else outside its folder.',
  talk: 'Export {{path}} from #kubernetes/scenes or #kubernetes/drawing, and import it from there.',
}

type Violation = keyof typeof MESSAGES | undefined

interface ResolvedImport {
  specifier: string
  /** Relative to the project. */
  path: string
  isEntryPoint: boolean
}

function getPackage(path: string): string | undefined {
  return /^packages\/([^/]+)/.exec(path)?.[1]
}

/** Returns the index of a file's stage. Any other file of a package comes after all stages. */
function getStageIndex(file: string): number {
  const index = COMPILER_STAGES.findIndex(stage => file.startsWith(`packages/compiler/src/${stage}/`))
  return index < 0 ? COMPILER_STAGES.length : index
}

/** Returns undefined for an npm package. */
function resolveImport(specifier: string, importer: string): ResolvedImport | undefined {
  if (specifier.startsWith('.'))
    return { specifier, path: posix.join(posix.dirname(importer), specifier), isEntryPoint: false }

  const aliased = PACKAGE_BY_ALIAS.get(specifier)
  if (aliased) return { specifier, path: `packages/${aliased}/`, isEntryPoint: true }

  const [name, ...rest] = specifier.split('/')
  if (name === '#extension') return { specifier, path: name, isEntryPoint: true }
  // A workspace's name resolves only in a clone.
  const workspace = PACKAGES.find(known => name === `podium-${known}` || name === `slidev-addon-${known}`)
  if (workspace) return { specifier, path: ['packages', workspace, ...rest].join('/'), isEntryPoint: false }

  if (!PACKAGES.some(known => name === `#${known}`)) return undefined
  return { specifier, path: `packages/${specifier.slice(1)}`, isEntryPoint: rest.length < 2 }
}

function checkPackageImport(file: string, own: string, { path, isEntryPoint }: ResolvedImport): Violation {
  const other = getPackage(path)
  if (other === own) return getStageIndex(path) > getStageIndex(file) ? 'laterStage' : undefined
  if (path === SWEEP_HELPER && RE_TEST_FILE.test(file)) return undefined
  if (STANDALONE_PACKAGES.includes(own)) return 'leavesPackage'
  if (path === '#extension') return EXTENSION_USERS.includes(own) ? undefined : 'upwards'
  if (!other) return RE_TOP_LEVEL_FILE.test(path) ? undefined : 'leavesPackage'
  if (PACKAGES.indexOf(other) < PACKAGES.indexOf(own)) return 'upwards'

  // Where a style sheet is imported decides the cascade, so it is imported by path.
  const isShared = RE_STYLE_SHEET.test(path) || [file, path].every(name => RE_TEST_FILE.test(name))
  return isEntryPoint || isShared ? undefined : 'internals'
}

/** The top-level folders connect the packages to Slidev, or test and build them, so they may import single files. */
function checkTopLevelImport(file: string, { specifier, path, isEntryPoint }: ResolvedImport): Violation {
  const other = getPackage(path)
  if (file.startsWith('talk/'))
    return TALK_ENTRY_POINTS.includes(specifier) || /^(?:talk|snippets)\//.test(path) ? undefined : 'talk'
  if (RE_TOOLKIT_FILE.test(file) && (EXTENSION_PACKAGES.includes(other ?? '') || path.startsWith('talk/')))
    return 'upwards'

  const isInternal = !isEntryPoint && !RE_TEST_FILE.test(path)
  return isInternal && STANDALONE_PACKAGES.includes(other ?? '') ? 'internals' : undefined
}

function findViolation(file: string, imported: ResolvedImport): Violation {
  const own = getPackage(file)
  return own ? checkPackageImport(file, own, imported) : checkTopLevelImport(file, imported)
}

/** A package imports only the entry points of those below it, and the talk only its own two. */
export const importsRule: LintRule = {
  meta: { messages: MESSAGES },
  create(context) {
    const file = relative(context.settings.projectRoot as string, context.filename).replaceAll(sep, '/')

    return {
      'ImportDeclaration, ImportExpression, ExportAllDeclaration, ExportNamedDeclaration': node => {
        const specifier = 'source' in node && node.source?.type === 'Literal' ? String(node.source.value) : ''
        const imported = resolveImport(specifier, file)
        const messageId = imported && findViolation(file, imported)
        if (messageId) context.report({ node, messageId, data: { path: imported.path } })
      },
    }
  },
}
