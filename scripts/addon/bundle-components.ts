import type { Plugin } from 'vite'
import vue from '@vitejs/plugin-vue'
import { normalizePath } from 'vite'
import { projectRoot, resolveProjectPath } from '#base/paths'
import {
  createMessageCatalogsPlugin,
  selectSceneMessages,
} from '../../packages/cli/src/slidev/message-catalogs-plugin.ts'
import { LICENSES_FILE } from '../../packages/cli/src/slidev/strip-unused-client.ts'
import { buildForProduction } from '../../packages/cli/src/vite/production-build.ts'
import { listLanguages, readMessages } from '../../packages/client/src/locales/read.ts'
import { SCENE_TAGS } from '../../packages/components/src/scene-tags.ts'
import { createYamlDataPlugin } from '../../packages/kubernetes/src/vite/yaml-data-plugin.ts'

const MESSAGE_READER = normalizePath(resolveProjectPath('packages/client/catalogs.ts'))
const MESSAGE_FORMATTER = normalizePath(resolveProjectPath('packages/client/src/locales/messages.ts'))
const LAB_FOLDER = normalizePath(resolveProjectPath('packages/components/src/scheduler/lab'))
const RE_COMPILER = /[\\/]packages[\\/]compiler[\\/]/

function generateMessageReader(): string {
  const catalogs = listLanguages().map(language => {
    const messages = readMessages(language)
    return [language, { ...selectSceneMessages(messages), 'scene-block': messages['scene-block'] }]
  })
  return `const catalogs = ${JSON.stringify(Object.fromEntries(catalogs))}
export const readMessages = language => catalogs[language]`
}

/** Makes the tags wrap the addon's `<Scene>`, and inlines the messages that Node reads from disk. */
function createAddonPlugin(): Plugin {
  return {
    name: 'podium:addon',
    enforce: 'pre',
    resolveId(id, importer) {
      // A lab gets its own copy. Otherwise `<Scene>`, which only resolves a language, would load the formatter too.
      if (id === '#client/messages' && importer?.startsWith(LAB_FOLDER)) return `${MESSAGE_FORMATTER}?lab`
      return id === './Scene.vue' ? { id: '../components/Scene.js', external: true } : undefined
    },
    load: id => (id === MESSAGE_READER ? generateMessageReader() : undefined),
  }
}

/** Bundles `<Scene>` and the tags that wrap it. The simulator goes into chunks that load on demand. */
export async function bundleComponents(outDir: string): Promise<void> {
  const tags = Object.fromEntries(Object.keys(SCENE_TAGS).map(tag => [tag, `components/${tag}.vue`]))
  await buildForProduction({
    root: projectRoot,
    configFile: false,
    publicDir: false,
    logLevel: 'warn',
    plugins: [createAddonPlugin(), vue(), createYamlDataPlugin(), createMessageCatalogsPlugin()],
    build: {
      outDir,
      emptyOutDir: true,
      minify: false,
      target: 'es2022',
      license: { fileName: LICENSES_FILE },
      lib: {
        entry: { podiumScene: 'packages/kubernetes/src/addon/scene-component.ts', ...tags },
        formats: ['es'],
      },
      rolldownOptions: {
        external: ['vue', '@slidev/client'],
        makeAbsoluteExternalsRelative: false,
        // Scene blocks import an error class from the compiler's entry point.
        treeshake: { moduleSideEffects: [{ test: RE_COMPILER, sideEffects: false }] },
      },
    },
  })
}
