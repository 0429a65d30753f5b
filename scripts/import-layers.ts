import type { Rule } from 'eslint'
import { dirname, relative, resolve, sep } from 'node:path'
import { projectRoot } from '#base/paths'

/** The layers from top to bottom, as listed in docs/architecture.md. */
export const LAYERS: readonly string[] = [
  'scripts',
  'components',
  'talk',
  'packages/kubernetes/src',
  'packages/cli/src',
  'packages/cli/src/build',
  'packages/editor/src',
  'packages/client/src/renderer',
  'setup',
  'packages/cli/src/slidev',
  'packages/diagrams/src/mermaid',
  'packages/diagrams/src/drawings',
  'packages/client/src',
  'packages/client/src/site',
  'packages/formats/src/converters',
  'packages/formats/src/pptx',
  'packages/formats/src/images',
  'packages/client/src/locales',
  'packages/client/src/styles',
  'packages/compiler',
  'packages/unfold',
  'packages/cluster',
]

/** The compiler's stages, in order. Each imports only from those before it. The rest of its `src/` runs them. */
export const COMPILER_STAGES: readonly string[] = ['model', 'text', 'parse', 'transform', 'layout', 'output']

/** The web editor renders these tags too, so they count as toolkit components and may not import the talk. */
const TOOLKIT_TAGS = ['components/Diagram.vue']

/** Code for earlier releases. Its entry points are the index, for scenes, and the files in talk/. */
const COMPAT = 'packages/kubernetes/src/compat/'

const RE_PACKAGE = /^packages\/[^/]+/
const RE_PACKAGE_INTERNALS = /^packages\/[^/]+\/(?!test\/|README)/

function toProjectPath(path: string): string {
  return relative(projectRoot, path).replaceAll(sep, '/')
}

function getLayer(file: string): string | undefined {
  return TOOLKIT_TAGS.includes(file) ? 'packages/client/src' : LAYERS.find(layer => file.startsWith(`${layer}/`))
}

/** Returns the index of a file's stage. Any other file of a package comes after all stages. */
function getStageIndex(file: string): number {
  const index = COMPILER_STAGES.findIndex(stage => file.startsWith(`packages/compiler/src/${stage}/`))
  return index < 0 ? COMPILER_STAGES.length : index
}

/** Resolves a relative or `#package` import to a path in the project. Returns undefined for npm packages. */
function resolveImport(specifier: string, importer: string): string | undefined {
  if (specifier.startsWith('.')) return toProjectPath(resolve(dirname(importer), specifier))
  if (specifier === '#scene') return 'packages/kubernetes/src/scenes/scene-api.ts'
  const name = /^#(cluster|compiler|unfold)(?:\/|$)/.exec(specifier)?.[1]
  return name && `packages/${name}/`
}

function findViolation(
  file: string,
  imported: string,
): 'upwards' | 'laterStage' | 'internals' | 'leavesPackage' | 'compat' | undefined {
  const mayImportCompat = file.startsWith(COMPAT) || file.startsWith('tests/compat/')
  const isCompatEntry = imported === `${COMPAT}index.ts` || imported.startsWith(`${COMPAT}talk/`)
  if (imported.startsWith(COMPAT) && !isCompatEntry && !mayImportCompat) return 'compat'
  const [ownPackage, importedPackage] = [file, imported].map(path => RE_PACKAGE.exec(path)?.[0])
  if (ownPackage && ownPackage !== importedPackage) return 'leavesPackage'
  if (ownPackage) return getStageIndex(imported) > getStageIndex(file) ? 'laterStage' : undefined
  if (importedPackage)
    return imported !== `${importedPackage}/` && RE_PACKAGE_INTERNALS.test(imported) ? 'internals' : undefined
  const [own, other] = [getLayer(file), getLayer(imported)]
  // The files directly in src/ belong to no layer, but they are part of the toolkit.
  if (!own && file.startsWith('src/')) return other === 'talk' || other === 'packages/kubernetes/src' ? 'upwards' : undefined
  return own && other && LAYERS.indexOf(other) < LAYERS.indexOf(own) ? 'upwards' : undefined
}

/**
 * ESLint rule: a layer imports only from the layers below it, and a stage of the compiler only from those before it. A
 * package imports nothing else from Podium, and others import a package only through its entry points. Paths are
 * resolved because folder names are ambiguous, as with `components/` and `packages/client/src/`.
 */
export const layerImportsRule: Rule.RuleModule = {
  meta: {
    messages: {
      upwards: '{{imported}} is in a higher layer. See docs/architecture.md.',
      laterStage: '{{imported}} runs after this stage. See packages/compiler/README.md.',
      internals: '{{imported}} is internal to its package. Import it through an entry point, such as #cluster/etcd.',
      compat: '{{imported}} is only for the scenes of earlier releases. Use the hook in compat/index.ts.',
      leavesPackage: 'A package must not import {{imported}} or anything else outside its folder.',
    },
  },
  create(context) {
    function check(node: Rule.Node): void {
      const specifier = 'source' in node && node.source?.type === 'Literal' ? String(node.source.value) : ''
      const imported = resolveImport(specifier, context.filename)
      const messageId = imported && findViolation(toProjectPath(context.filename), imported)
      if (messageId) context.report({ node, messageId, data: { imported } })
    }
    return { 'ImportDeclaration, ImportExpression, ExportAllDeclaration, ExportNamedDeclaration': check }
  },
}
