import { join } from 'node:path'
import { resolveProjectPath } from '#base/paths'
import { buildForProduction, copyCachedBuild, createMessageCatalogsPlugin, LICENSES_FILE } from '#cli/vite'
import { createYamlDataPlugin } from '../vite/yaml-data-plugin.ts'

const SOURCE_FOLDER = resolveProjectPath('packages/kubernetes/src/reading-view')

async function bundleSimulator(outDir: string): Promise<void> {
  await buildForProduction({
    configFile: false,
    root: SOURCE_FOLDER,
    base: './',
    logLevel: 'silent',
    publicDir: false,
    plugins: [createMessageCatalogsPlugin(), createYamlDataPlugin()],
    build: {
      license: { fileName: LICENSES_FILE },
      outDir,
      emptyOutDir: false,
      target: 'es2022',
      assetsDir: '',
      rollupOptions: {
        input: join(SOURCE_FOLDER, 'animate-change.ts'),
        preserveEntrySignatures: 'allow-extension',
        output: { entryFileNames: 'index.js' },
      },
    },
  })
}

/** The simulator is a bundle of its own, so that a reading view without controls neither builds nor publishes it. */
export async function writeSimulator(scenesFolder: string): Promise<void> {
  await copyCachedBuild({ name: 'reading-simulator', build: bundleSimulator }, join(scenesFolder, 'simulator'))
}
