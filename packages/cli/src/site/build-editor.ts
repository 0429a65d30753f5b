/** Builds the web editor, which converts an article to slides entirely in the browser. */
import type { InlineConfig, Plugin } from 'vite'
import { join } from 'node:path'
import { mergeConfig } from 'vite'
import { projectRoot } from '../log/run-command.ts'
import { LICENSES_FILE } from '../slidev/strip-unused-client.ts'
import { buildForProduction } from '../vite/production-build.ts'
import { writeServiceWorker } from './generate-service-worker.ts'
import { createRendererConfig } from './renderer-config.ts'
import { EDITOR_FOLDER } from './site-paths.ts'

/** Decodes HTML entities without `document`, which a worker doesn't have. */
const domlessEntitiesPlugin: Plugin = {
  name: 'podium:entities',
  enforce: 'pre',
  resolveId: {
    filter: { id: /^decode-named-character-reference$/ },
    async handler(id, importer) {
      const found = await this.resolve(id, importer, { skipSelf: true })
      return found && found.id.replace(/\.dom\.js$/, '.js')
    },
  },
}

export async function createEditorConfig(): Promise<InlineConfig> {
  const folder = join(projectRoot, 'packages/editor/src')
  return mergeConfig(await createRendererConfig('packages/editor/src', [domlessEntitiesPlugin]), {
    // Mermaid asks for older versions of both, which would be bundled too.
    resolve: { dedupe: ['elkjs', 'katex'] },
    worker: { format: 'es', plugins: () => [domlessEntitiesPlugin] },
    build: {
      rolldownOptions: { input: { index: join(folder, 'index.html'), draw: join(folder, 'draw.html') } },
    },
  } as InlineConfig)
}

/**
 * Builds the web editor into `desk/`.
 * @param out the site's folder
 */
export async function buildEditor(out: string): Promise<void> {
  const folder = join(out, EDITOR_FOLDER)
  const build = { license: { fileName: LICENSES_FILE }, outDir: folder, emptyOutDir: true }
  await buildForProduction(mergeConfig(await createEditorConfig(), { build }))
  // Most assets are grammars that a given article doesn't need, so they are cached on demand.
  await writeServiceWorker(folder, { asked: /^assets\// })
}
