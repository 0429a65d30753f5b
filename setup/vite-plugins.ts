import type { ResolvedSlidevOptions } from '@slidev/types'
import process from 'node:process'
import { defineVitePluginsSetup } from '@slidev/types'
import { createBundleClusterHostPlugin } from '../src/kubernetes/vite/bundle-cluster-host.ts'
import { createExercisesPlugin } from '../src/kubernetes/vite/exercises.ts'
import { createLiveScenesPlugin } from '../src/kubernetes/vite/live-scenes-plugin.ts'
import { createRealClusterPlugin } from '../src/kubernetes/vite/real-cluster-plugin.ts'
import { findLiveSceneNames } from '../src/kubernetes/vite/scene-imports.ts'
import { createScenesPlugin } from '../src/kubernetes/vite/scenes-plugin.ts'
import { createServedClusterPlugin } from '../src/kubernetes/vite/served-cluster-plugin.ts'
import { projectRoot, resolveProjectPath } from '../src/paths.ts'
import { createAccessibleControlsPlugin } from '../src/slidev/node/accessible-controls.ts'
import { createBrandingPlugin } from '../src/slidev/node/branding-plugin.ts'
import { createClientDepsPlugin } from '../src/slidev/node/client-deps.ts'
import { createDebounceUnocssPlugin } from '../src/slidev/node/debounce-unocss.ts'
import { createGuardPlugin } from '../src/slidev/node/guard/plugin.ts'
import { createHoldExportPlugin } from '../src/slidev/node/hold-export.ts'
import { createInvalidateSlidesPlugin } from '../src/slidev/node/invalidate-slides.ts'
import { createLinkComponentPlugin } from '../src/slidev/node/link-component.ts'
import { createMessageCatalogsPlugin } from '../src/slidev/node/message-catalogs-plugin.ts'
import { createOptimizeDepsPlugin, createStripSourceMapsPlugin } from '../src/slidev/node/optimize-deps.ts'
import { createDeckMessagePlugin } from '../src/slidev/node/presenter-message-plugin.ts'
import { createReconnectPlugin } from '../src/slidev/node/reconnect.ts'
import { createSourceLinesPlugin } from '../src/slidev/node/source-lines.ts'
import { createStripPrismStylesPlugin } from '../src/slidev/node/strip-prism-styles.ts'
import { createStripUnusedClientPlugin } from '../src/slidev/node/strip-unused-client.ts'
import { createSubsetFontsPlugin } from '../src/slidev/node/subset-fonts.ts'
import { createWarmUpPlugin } from '../src/slidev/node/warm-up.ts'
import { createWindowSyncPlugin } from '../src/slidev/node/window-sync.ts'
import { createYamlMessagesPlugin } from '../src/slidev/node/yaml-messages-plugin.ts'

/**
 * Registers the folder of layouts, styles and global layers as a Slidev root. It can't be listed as an addon: decks
 * from earlier releases list only Podium's root, and Slidev has no portable path for an addon's addon.
 */
function addClientRoot({ roots }: ResolvedSlidevOptions): void {
  const folder = resolveProjectPath('src/slidev/client')
  if (!roots.includes(folder)) roots.splice(Math.max(0, roots.indexOf(projectRoot)), 0, folder)
}

export default defineVitePluginsSetup(options => {
  addClientRoot(options)
  return [
    createWarmUpPlugin(options),
    createAccessibleControlsPlugin(options),
    createGuardPlugin(options),
    createReconnectPlugin(options),
    createDebounceUnocssPlugin(),
    createWindowSyncPlugin(options),
    createYamlMessagesPlugin(),
    createMessageCatalogsPlugin(),
    createScenesPlugin(),
    // In dev, offer all scenes, because the author may add any of them.
    createLiveScenesPlugin(
      options.mode === 'build'
        ? {
            getIncludedScenes: () => findLiveSceneNames(options.data.slides),
            playgroundUrl: process.env.VITE_PODIUM_PLAY,
          }
        : {},
    ),
    createExercisesPlugin(),
    createServedClusterPlugin(options),
    createRealClusterPlugin(),
    createDeckMessagePlugin(),
    createSourceLinesPlugin(options),
    createInvalidateSlidesPlugin(options),
    createLinkComponentPlugin(),
    createClientDepsPlugin(options),
    createOptimizeDepsPlugin(options),
    createStripSourceMapsPlugin(),
    createBundleClusterHostPlugin(),
    createStripUnusedClientPlugin(options),
    createStripPrismStylesPlugin(),
    createBrandingPlugin(options),
    createSubsetFontsPlugin(() => options.data.slides.map(({ source }) => source.raw)),
    createHoldExportPlugin(options),
  ]
})
