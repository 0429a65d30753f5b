import type { InlineConfig, PluginOption } from 'vite'
import { join } from 'node:path'
import vue from '@vitejs/plugin-vue'
import { projectRoot } from '#base/paths'
import { createMessageCatalogsPlugin } from '../slidev/message-catalogs-plugin.ts'

/** The Vite config of a page without slides. It shares no chunks with the decks, so they don't grow. */
export function createPageConfig(folder: string, plugins: PluginOption[] = []): InlineConfig {
  return {
    configFile: false,
    root: join(projectRoot, folder),
    base: './',
    logLevel: 'silent',
    plugins: [vue(), createMessageCatalogsPlugin(), ...plugins],
    define: { __DEV__: 'false' },
    build: { target: 'es2022', chunkSizeWarningLimit: 4_000 },
  }
}
