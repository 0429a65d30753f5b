import { readFileSync } from 'node:fs'

interface RenamedModule {
  /** Current location, relative to the project root. */
  path: string
  /** Current name of each renamed export, by released name. */
  exports?: Record<string, string>
}

/** The modules that a config or scene could import in 9b7368f, by their path in that release. */
const renamedModules: Record<string, RenamedModule> = JSON.parse(
  readFileSync(new URL('./renamed-modules.json', import.meta.url), 'utf8'),
)

const movedModules = Object.entries(renamedModules)
  .filter(([released, { path }]) => released !== path)
  .map(([released, { path }]) => [released, path])

/** Current name of each renamed export, by the module's current path and the released name. */
export const RENAMED_EXPORTS: ReadonlyMap<string, ReadonlyMap<string, string>> = new Map(
  Object.values(renamedModules).map(({ path, exports = {} }) => [path, new Map(Object.entries(exports))]),
)

const CLIENT = 'packages/client/src/'
const COMPONENTS = 'packages/components/src/'
const KUBERNETES = 'packages/kubernetes/src/'
const LIVE = 'packages/live/src/'
const SCENES = 'packages/scenes/src/'

function listComponentFolders(...names: string[]): string[] {
  return ['scheduler', 'watch'].flatMap(component => names.map(name => `${KUBERNETES}${component}/${name}/`))
}

/**
 * Maps the modules that a released `deck.config.ts` or scene could import to their current location. Paths are
 * relative to the project root.
 *
 * - A key that ends with `/` maps a folder. It applies only when the imported file no longer exists, and never to
 *   a path inside one of its own targets.
 * - Any other key maps one module, and applies even if a file still exists at that path.
 * - Entries chain (`model/cluster.ts` → `cluster/cluster.ts` → …), so each move needs only one new entry.
 * - With several targets, the first one that leads to a file wins.
 *
 * When you move one of these modules or rename one of its exports, update renamed-modules.json.
 * tests/fixtures/released/imports.json lists the names that must keep resolving.
 */
export const RELEASED_IMPORTS: Readonly<Record<string, string | readonly string[]>> = {
  // fae557f
  'model/scheduler/decision.ts': 'cluster/scheduler/decide.ts',
  'src/scenes/control-plane.ts': 'src/compat/control-plane.ts',
  'src/scenes/traffic.ts': 'src/compat/traffic.ts',

  // fae557f, 61ca5fd and ce69fc2
  'article/': 'talk/article/',
  'compiler/': 'src/compiler/',
  'components/': 'src/components/',
  'live/': 'src/live/',
  'locales/': ['src/locales/', 'talk/locales/'],
  'model/': 'cluster/',
  'scenes/': 'talk/scenes/',

  // 9b7368f
  'cluster/': 'packages/cluster/src/',
  'src/compiler/': 'packages/compiler/src/',
  ...Object.fromEntries(movedModules),

  // 79d6fb1c
  'src/compat/': 'src/kubernetes/compat/',
  'src/components/cluster-view/': ['src/kubernetes/view/', 'src/components/slide/'],
  'src/components/exercises/': 'src/kubernetes/exercises/ui/',
  'src/components/live/': 'src/kubernetes/live/ui/',
  'src/components/scene/': ['src/kubernetes/view/', 'src/components/slide/'],
  'src/exercises/': 'src/kubernetes/exercises/',
  'src/live/': 'src/kubernetes/live/',
  'src/scenes/': 'src/kubernetes/scenes/',

  // 0.8.0
  'packages/compiler/src/deck-config.ts': 'packages/compiler/src/model/deck-config.ts',
  'talk/scenes/scheduling-cluster.ts': 'src/kubernetes/compat/scheduling-cluster.ts',
  'talk/scenes/': [
    'talk/scenes/helpers/',
    'talk/scenes/scheduler/',
    'talk/scenes/scheduler/input/',
    'talk/scenes/watch/',
    'talk/scenes/compat/',
    // 0.9.0
    `${KUBERNETES}scheduler/`,
    `${KUBERNETES}watch/`,
    // For a scene that a merge has moved, as below.
    'src/scenes/',
  ],

  // 0.9.0
  'src/': ['packages/base/src/', 'packages/cli/src/', 'packages/formats/src/', CLIENT],
  'src/cli/': 'packages/cli/src/',
  'src/components/': CLIENT,
  'src/components/reading-view-client/': `${CLIENT}reading-view/`,
  'src/components/symbols/': ['packages/diagrams/src/', `${CLIENT}slide/`],
  'src/diagrams/': ['packages/diagrams/src/mermaid/', 'packages/cli/src/deck/'],
  'src/drawings/': 'packages/diagrams/src/drawings/',
  'src/editor/': 'packages/editor/src/',
  'src/kubernetes/': KUBERNETES,
  'src/kubernetes/deck/input-files/': listComponentFolders('input'),
  'src/kubernetes/scenes/': listComponentFolders('input', 'script', 'picture'),
  'src/kubernetes/view/controls/': listComponentFolders('controls'),
  'src/kubernetes/view/draw/charts/scheduling/': `${KUBERNETES}scheduler/picture/`,
  'src/kubernetes/view/draw/charts/watch/': `${KUBERNETES}watch/picture/`,
  'src/site-client/': `${CLIENT}site/`,
  'src/slidev/client/': `${CLIENT}slidev/`,
  'src/slidev/node/': 'packages/cli/src/slidev/',
  'src/slidev/shared/': `${CLIENT}shared/`,
  'talk/components/illustrations/': [`${KUBERNETES}illustration/`, `${KUBERNETES}scheduler/controls/`],
  'talk/scenes/helpers/': `${KUBERNETES}scenes/`,
  'talk/scenes/scheduler/': [`${KUBERNETES}scheduler/script/`, `${KUBERNETES}scheduler/`],
  'talk/scenes/watch/': [`${KUBERNETES}watch/script/`, `${KUBERNETES}watch/input/`],

  // 0.10.0
  'packages/cli/src/build/': [
    '',
    'browser/',
    'deck/',
    'export/',
    'log/',
    'safe-write/',
    'server/',
    'site/',
    'vite/',
  ].map(folder => `packages/cli/src/${folder}`),
  'packages/cli/src/build/slide-export/': 'packages/cli/src/export/',

  // 0.11.0
  [`${KUBERNETES}compat/`]: `${SCENES}compat/`,
  [`${KUBERNETES}compat/talk/nodes.ts`]: `${COMPONENTS}scheduler/input/legacy-nodes.ts`,
  [`${KUBERNETES}exercises/`]: `${LIVE}exercises/`,
  [`${KUBERNETES}illustration/`]: `${SCENES}illustration/`,
  [`${KUBERNETES}live/`]: LIVE,
  [`${KUBERNETES}scene-block/`]: `${LIVE}scene-block/`,
  [`${KUBERNETES}scene-block/max-clicks.ts`]: `${SCENES}frames/max-clicks.ts`,
  [`${KUBERNETES}scenes/`]: [`${SCENES}frames/`, `${KUBERNETES}scene-files/`, COMPONENTS],
  [`${KUBERNETES}scenes/parse-snippet.ts`]: `${COMPONENTS}scheduler/input/parse-snippet.ts`,
  [`${KUBERNETES}scenes/upgrade/`]: [`${SCENES}frames/`, `${KUBERNETES}scene-files/`],
  [`${KUBERNETES}scheduler/`]: `${COMPONENTS}scheduler/`,
  [`${KUBERNETES}scheduler/input/`]: `${KUBERNETES}deck/input-files/`,
  [`${KUBERNETES}scheduler/input/limit-notice.ts`]: `${COMPONENTS}scheduler/input/scheduler-notices.ts`,
  [`${KUBERNETES}view/`]: [`${SCENES}player/`, `${KUBERNETES}slide/`, COMPONENTS],
  [`${KUBERNETES}view/addon/`]: `${KUBERNETES}addon/`,
  [`${KUBERNETES}view/controls/types.ts`]: `${SCENES}player/controls-types.ts`,
  [`${KUBERNETES}view/draw/`]: `${SCENES}draw/`,
  [`${KUBERNETES}view/draw/charts/index.ts`]: `${KUBERNETES}compat/draw-scene.ts`,
  [`${KUBERNETES}view/draw/portrait/scene.ts`]: `${KUBERNETES}compat/draw-scene.ts`,
  [`${KUBERNETES}view/draw/scene.ts`]: `${KUBERNETES}compat/draw-scene.ts`,
  [`${KUBERNETES}watch/`]: `${COMPONENTS}watch/`,
  [`${KUBERNETES}watch/input/`]: `${KUBERNETES}deck/input-files/`,
  [`${KUBERNETES}watch/input/prebuilt-watch.ts`]: `${SCENES}frames/prebuilt-scene.ts`,

  // 0.13.0
  'talk/components/illustrations/cncf-landscape.ts': 'talk/components/illustrations/landscape-layers.ts',
  'talk/components/illustrations/node-jars/': 'talk/components/illustrations/node-jars/compat/',

  // Git follows directory renames, so a merge can move a user's scene without updating its relative imports.
  'talk/model/': 'model/',
  'talk/locales/': 'src/locales/',
}
