import type { ResolvedSlidevOptions } from '@slidev/types'
import type { PluginOption } from 'vite'
import { relative } from 'node:path'
import { defineVitePluginsSetup } from '@slidev/types'
import { normalizePath } from 'vite'
import extension from '#extension'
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
import { createSkipUnocssPlugin } from '../src/slidev/node/skip-unocss.ts'
import { createSourceLinesPlugin } from '../src/slidev/node/source-lines.ts'
import { createStripLocalPathsPlugin } from '../src/slidev/node/strip-local-paths.ts'
import { createStripPrismStylesPlugin } from '../src/slidev/node/strip-prism-styles.ts'
import { createStripUnusedClientPlugin } from '../src/slidev/node/strip-unused-client.ts'
import { createSubsetFontsPlugin } from '../src/slidev/node/subset-fonts.ts'
import { createTitleFontPlugin } from '../src/slidev/node/title-font-plugin.ts'
import { createWarmUpPlugin } from '../src/slidev/node/warm-up.ts'
import { createWindowSyncPlugin } from '../src/slidev/node/window-sync.ts'
import { createYamlMessagesPlugin } from '../src/slidev/node/yaml-messages-plugin.ts'

/**
 * Registers the folder of layouts, styles and global layers as a Slidev root. It can't be listed as an addon: decks
 * from earlier releases list only Podium's root, and Slidev has no portable path for an addon's addon.
 */
function addClientRoot({ roots }: ResolvedSlidevOptions): void {
  // Slidev's roots have forward slashes on Windows too.
  const folder = normalizePath(resolveProjectPath('src/slidev/client'))
  const podium = roots.findIndex(root => relative(root, projectRoot) === '')
  if (!roots.includes(folder)) roots.splice(Math.max(0, podium), 0, folder)
}

async function createPlugins(options: ResolvedSlidevOptions): Promise<PluginOption[]> {
  const hooks = await extension.loadSlidev?.()
  return [
    createWarmUpPlugin(options, hooks),
    createAccessibleControlsPlugin(options),
    createGuardPlugin(options),
    createReconnectPlugin(options),
    createDebounceUnocssPlugin(),
    createSkipUnocssPlugin(),
    createWindowSyncPlugin(options, hooks?.createRelayedState),
    createYamlMessagesPlugin(),
    createMessageCatalogsPlugin(),
    hooks?.createVitePlugins(options),
    createDeckMessagePlugin(),
    createSourceLinesPlugin(options),
    createInvalidateSlidesPlugin(options),
    createLinkComponentPlugin(),
    createClientDepsPlugin(options),
    createOptimizeDepsPlugin(options),
    createStripSourceMapsPlugin(),
    createStripUnusedClientPlugin(options),
    createStripPrismStylesPlugin(),
    createStripLocalPathsPlugin(options),
    createBrandingPlugin(options),
    createTitleFontPlugin(),
    createSubsetFontsPlugin(() => options.data.slides.map(({ source }) => source.raw)),
    createHoldExportPlugin(options),
  ]
}

export default defineVitePluginsSetup(options => {
  addClientRoot(options)
  return createPlugins(options)
})
