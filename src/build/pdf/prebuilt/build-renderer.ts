import type { InlineConfig, Plugin, Rolldown } from 'vite'
import { mergeConfig } from 'vite'
import extension from '#extension'
import { resolveProjectPath } from '../../../paths.ts'
import { READERS_FILE } from '../../../renderer/print/protocol.ts'
import { buildForProduction } from '../../production-build.ts'
import { createRendererConfig } from '../../site/renderer-config.ts'

const emptyWorkerPlugin: Plugin = { name: 'podium:empty-worker', enforce: 'pre', load: () => '' }

/** Builds the print page. */
export async function buildRenderer(outDir: string): Promise<void> {
  const plugins = (await extension.loadPrint?.())?.createVitePlugins() ?? []
  const rolldownOptions: Rolldown.RolldownOptions = {
    input: {
      index: resolveProjectPath('src/renderer/print/index.html'),
      reader: resolveProjectPath('src/renderer/print/readers.ts'),
    },
    preserveEntrySignatures: 'allow-extension',
    output: { entryFileNames: ({ name }) => (name === 'reader' ? READERS_FILE : 'assets/[name]-[hash].js') },
  }
  await buildForProduction(
    mergeConfig(await createRendererConfig('src/renderer/print', plugins), {
      worker: { plugins: () => [emptyWorkerPlugin] },
      build: { outDir, rolldownOptions, minify: false, cssMinify: false, reportCompressedSize: false },
    } satisfies InlineConfig),
  )
}
