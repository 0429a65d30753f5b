import type { ResolvedSlidevOptions } from '@slidev/types'
import type { PluginOption } from 'vite'
import { relative } from 'node:path'
import process from 'node:process'
import { defineVitePluginsSetup } from '@slidev/types'
import { normalizePath } from 'vite'
import { projectRoot, resolveProjectPath } from '#base/paths'
import extension from '#extension'
import { createAssetLicensesPlugin } from '../asset-licenses-plugin.ts'
import { createBrandingPlugin } from '../branding-plugin.ts'
import { createClientDepsPlugin } from '../client-deps.ts'
import { createDebounceUnocssPlugin } from '../debounce-unocss.ts'
import { createDownloadsPlugin } from '../downloads-plugin.ts'
import { readDeckDrawings } from '../drawing-imports.ts'
import { createEntryPointsPlugin } from '../entry-points-plugin.ts'
import { createEscapePathsPlugins } from '../escape-paths.ts'
import { createShowDrawnFencesPlugin } from '../fences/show-drawn-fences.ts'
import { createFirstSlidePlugins } from '../first-slide-plugins.ts'
import { createGuardPlugin } from '../guard/plugin.ts'
import { createServedFilesPlugin } from '../guard/served-files.ts'
import { createHoldExportPlugin } from '../hold-export.ts'
import { createImportComponentsPlugin } from '../import-components.ts'
import { createInvalidateSlidesPlugin } from '../invalidate-slides.ts'
import { createLinkComponentPlugin } from '../link-component.ts'
import { createLoadingScreenPlugin } from '../loading-screen-plugin.ts'
import { createMessageCatalogsPlugin } from '../message-catalogs-plugin.ts'
import {
  createJoinLayoutStylesPlugin,
  createOptimizeDepsPlugin,
  createStripSourceMapsPlugin,
} from '../optimize-deps.ts'
import { createPatchPlugin } from '../patch-plugin.ts'
import { createDeckMessagePlugin } from '../presenter-message-plugin.ts'
import { createRecheckChangesPlugin } from '../recheck-changes.ts'
import { createReconnectPlugin } from '../reconnect.ts'
import { createRemoveUnusedCopiesPlugin } from '../remove-unused-copies.ts'
import { createScanEditedDeckPlugin } from '../scan-edited-deck.ts'
import { createSkipUnocssPlugin } from '../skip-unocss.ts'
import { createSourceLinesPlugin } from '../source-lines.ts'
import { createStaleDeckPlugin } from '../stale-deck-plugin.ts'
import { createStartupChunkPlugin } from '../startup-chunk-plugin.ts'
import { createStripLocalPathsPlugin } from '../strip-local-paths.ts'
import { createStripPrismStylesPlugin } from '../strip-prism-styles.ts'
import { createStripUnusedClientPlugin } from '../strip-unused-client.ts'
import { createStubsPlugin } from '../stubs-plugin.ts'
import { readStubTargets } from '../stubs.ts'
import { createSubsetFontsPlugin } from '../subset-fonts.ts'
import { createTranslateControlsPlugin } from '../translate-controls.ts'
import { createWarmUpPlugin } from '../warm-up.ts'
import { createWindowSyncPlugin } from '../window-sync.ts'
import { createYamlMessagesPlugin } from '../yaml-messages-plugin.ts'

/**
 * Registers a folder of layouts, styles or global layers as a Slidev root. It can't be listed as an addon, because
 * Slidev has no portable path for an addon's addon.
 */
function addClientRoot({ roots }: ResolvedSlidevOptions, name: string): void {
  // Slidev's roots have forward slashes on Windows too.
  const folder = normalizePath(resolveProjectPath(`packages/client/src/${name}`))
  const podium = roots.findIndex(root => relative(root, projectRoot) === '')
  if (!roots.includes(folder)) roots.splice(Math.max(0, podium), 0, folder)
}

async function createPlugins(options: ResolvedSlidevOptions): Promise<PluginOption[]> {
  const hooks = await extension.loadSlidev?.()
  return [
    createEscapePathsPlugins(options),
    createImportComponentsPlugin(options),
    createWarmUpPlugin(options, hooks),
    createPatchPlugin('controls'),
    createTranslateControlsPlugin(options),
    createFirstSlidePlugins(options),
    createGuardPlugin(options),
    createServedFilesPlugin(options),
    createDownloadsPlugin(options),
    createReconnectPlugin(),
    createLoadingScreenPlugin(options),
    createDebounceUnocssPlugin(),
    createSkipUnocssPlugin(),
    createScanEditedDeckPlugin(options),
    createStubsPlugin(options),
    createPatchPlugin('unqueue-messages', { isRequired: true }),
    createPatchPlugin('disable-slidev-sync', { isRequired: true }),
    createWindowSyncPlugin(options, hooks?.createRelayedState),
    createYamlMessagesPlugin(),
    createMessageCatalogsPlugin(),
    hooks?.createVitePlugins(options),
    createDeckMessagePlugin(),
    createSourceLinesPlugin(options),
    createInvalidateSlidesPlugin(options),
    createRecheckChangesPlugin(),
    createShowDrawnFencesPlugin(options),
    createLinkComponentPlugin(),
    createClientDepsPlugin(options),
    createOptimizeDepsPlugin(options),
    createJoinLayoutStylesPlugin(),
    createEntryPointsPlugin(),
    createStartupChunkPlugin(),
    createStripSourceMapsPlugin(),
    createStripUnusedClientPlugin(options),
    createStripPrismStylesPlugin(),
    createStripLocalPathsPlugin(options),
    createRemoveUnusedCopiesPlugin(options),
    createBrandingPlugin(options),
    createSubsetFontsPlugin(() => [
      ...options.data.slides.map(({ source }) => source.raw),
      process.env.PODIUM_TEXT_CHARACTERS ?? '',
      ...readStubTargets(options.userRoot),
      ...readDeckDrawings(options),
    ]),
    createAssetLicensesPlugin(),
    createHoldExportPlugin(options),
    await createStaleDeckPlugin(options),
  ]
}

export default defineVitePluginsSetup(options => {
  // Presenters use Slidev's controls, so the dev server doesn't load those for readers.
  if (options.mode !== 'dev') addClientRoot(options, 'slide-viewer')
  addClientRoot(options, 'slidev')

  return createPlugins(options)
})
