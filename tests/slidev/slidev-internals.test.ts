import { readdirSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import { expect, it } from 'vitest'
import { projectRoot } from '../../src/paths.ts'
import { CLIENT_PATCHES } from '../../src/slidev/node/accessible-controls.ts'
import { VITE_HMR_CONNECT } from '../../src/slidev/node/reconnect.ts'

const require = createRequire(import.meta.url)
const resolvePackageFolder = (name: string) => dirname(require.resolve(`${name}/package.json`))
const client = resolvePackageFolder('@slidev/client')
const cli = resolvePackageFolder('@slidev/cli')
const read = (...path: string[]) => readFileSync(join(...path), 'utf8')
const cliSource = readdirSync(join(cli, 'dist'))
  .filter(name => name.endsWith('.mjs'))
  .map(name => read(cli, 'dist', name))
  .join('\n')

/** Undocumented Slidev details that Podium relies on: the dependent file, Slidev's source, and the expected text. */
const INTERNALS: [user: string, source: string, text: string | RegExp][] = [
  ['slidev-internals.ts', read(client, 'internals/SlideContainer.vue'), 'slide-content'],
  ['slidev-internals.ts', read(client, 'internals/SlideContainer.vue'), "'slide-container'"],
  ['slidev-internals.ts', read(client, 'internals/SlideWrapper.vue'), 'slidev-page'],
  ['slidev-internals.ts', read(client, 'internals/SlideWrapper.vue'), 'data-slidev-no'],
  ['slidev-internals.ts', read(client, 'internals/PrintSlideClick.vue'), 'class="print-slide-container"'],
  ['useSceneSteps.ts', read(client, 'composables/useClicks.ts'), 'maxMap'],
  ['slidev-internals.ts', read(client, 'internals/SlideLoading.vue'), 'slidev-slide-loading'],
  ['slidev-internals.ts', read(client, 'setup/main.ts'), '#twoslash-container'],
  ['slidev-internals.ts', read(client, 'builtin/CodeBlockWrapper.vue'), 'slidev-code-copy'],
  ['slidev-internals.ts', read(client, 'builtin/Mermaid.vue'), '<pre v-if="error" border="1 red rounded"'],
  ['preferences.ts', read(client, 'logic/dark.ts'), 'slidev-color-schema'],
  ['root.ts', read(client, 'internals/PrintSlideClick.vue'), "GlobalTop } from '#slidev/global-layers'"],
  ['stubs-plugin.ts', cliSource, 'now - _layouts_cache_time < 2e3'],
  ['scan-edited-deck.ts', read(resolvePackageFolder('@unocss/vite'), 'dist/index.mjs'), 'name: "unocss:api"'],
  ['skip-unocss.ts', cliSource, '// @unocss-include'],
  ['slidev.css', read(client, 'pages/play.vue'), 'id="page-root"'],
  ...CLIENT_PATCHES.map(([file, search]): [string, string, string] => [
    'accessible-controls.ts',
    read(client, file),
    search,
  ]),
  ['slidev.css', read(client, 'internals/NoteDisplay.vue'), 'slidev-note-click-mark'],
  ['slidev.css', read(client, 'internals/NoteDisplay.vue'), 'slidev-note-fade'],
  ['slidev.css', read(client, 'pages/presenter.vue'), 'Edit Notes'],
  [
    'notes-panel-size.ts',
    read(client, 'pages/presenter.vue'),
    /slidev-presenter-notes-width', 360[\s\S]*slidev-presenter-notes-row-size', 280/,
  ],
  ['sync-settings.ts', read(client, 'state/storage.ts'), 'export const syncDirections'],
  [
    'window-sync.ts',
    read(client, 'setup/root.ts'),
    /syncDirections\.value\.presenterSend[\s\S]*syncDirections\.value\.viewerReceive/,
  ],
  ['queue-clicks.ts', read(client, 'composables/useClicks.ts'), /get total\(\) \{\s+return clicksTotalOverrides/],
  ['queue-clicks.ts', read(client, 'constants.ts'), 'CLICKS_MAX = 999999'],
  ['guard/shared-state.ts', read(client, 'state/shared.ts'), 'server-reactive:nav'],
  ['guard/shared-state.ts', read(client, 'state/drawings.ts'), 'server-reactive:drawings?diff'],
  ['guard/shared-state.ts', read(client, 'state/snapshot.ts'), 'server-reactive:snapshots?diff'],
  ['page-guard.ts', read(client, 'composables/useEmbeddedCtrl.ts'), 'message'],
  ['guard/remote-access.ts', cliSource, 'import("public-ip")'],
  ['guard/plugin.ts', cliSource, '.option("remote"'],
  ['strip-unused-client.ts', read(client, 'modules/v-mark.ts'), 'export function createVMarkDirective'],
  ['strip-unused-client.ts', read(client, 'modules/v-motion.ts'), 'export function createVMotionDirectives'],
  ['strip-unused-client.ts', read(client, 'modules/v-drag.ts'), 'export function createVDragDirective'],
  [
    'strip-unused-client.ts',
    read(client, 'pages/play.vue'),
    /internals\/Controls\.vue[\s\S]*internals\/NavControls\.vue/,
  ],
  ['link-component.ts', read(client, 'builtin/Link.vue'), "from '../composables/useNav'"],
  ['source-lines.ts', cliSource, 'import.meta.hot.data.frontmatter'],
  ['strip-prism-styles.ts', read(resolvePackageFolder('@slidev/theme-default'), 'styles/index.ts'), 'prism.css'],
  ['warm-up.ts', cliSource, '"/@slidev/slides/"'],
  ['unocss.ts', cliSource, '__slidev_'],
  ['hold-export.ts', cliSource, 'options.utils.indexHtml'],
  ['slidev-process.ts', read(cli, 'package.json'), 'bin/slidev.mjs'],
  ['slidev-process.ts', cliSource, 'Unknown layout'],
  [
    'slidev-process.ts',
    read(resolvePackageFolder('@slidev/parser'), 'dist/fs.mjs'),
    /does not exist in[\s\S]*Error when loading slide[\s\S]*Imported markdown file not found/,
  ],
  ['print-server.ts', cliSource, 'process.argv[1]'],
  ['reconnect.ts', read(client, 'index.html'), '<script type="module" src="__ENTRY__"></script>'],
  ['reconnect.ts', read(resolvePackageFolder('vite'), 'dist/client/client.mjs'), VITE_HMR_CONNECT],
  [
    'debounce-unocss.ts',
    read(resolvePackageFolder('@unocss/vite'), 'dist/index.mjs'),
    'WS_EVENT_PREFIX = "unocss:hmr"',
  ],
  ['prefetch-slides.ts', cliSource, 'return SlideError'],
]

it.each(INTERNALS)('the installed Slidev has what %s relies on', (_, source, text) => {
  expect(typeof text === 'string' ? source.includes(text) : text.test(source)).toBe(true)
})

it('no other folder refers to Slidev internals', () => {
  const names =
    /#(?:slide-content|slide-container|page-root|twoslash)|print-slide-container|(?<!--)slidev-(?:page|slide|note|presenter|color)|__slidev_|@slidev\/(?:client\/|slides)|data-slidev-no|slidevNo/
  const folders = [
    'components',
    'setup',
    'src/build',
    'src/cli',
    'src/kubernetes/exercises',
    'src/kubernetes/view',
    'packages/compiler/src',
    'src/components',
    'src/diagrams',
    'src/kubernetes/live',
    'src/locales',
    'src/kubernetes/scenes',
    'src/slidev/client/layouts',
    'src/styles',
    'packages/cluster/src',
    'talk/components',
    'talk/scenes',
  ]
  const files = folders
    .flatMap(folder => readdirSync(join(projectRoot, folder), { recursive: true, withFileTypes: true }))
    .filter(entry => /\.(?:ts|vue|css)$/.test(entry.name))
    .map(entry => join(entry.parentPath, entry.name))
  expect(
    files.filter(file => names.test(readFileSync(file, 'utf8'))).map(file => file.slice(projectRoot.length + 1)),
  ).toEqual([])
})
