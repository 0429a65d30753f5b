/** The dev server compiles each module on request. These plugins keep what the first slide doesn't need out of its way. */
import type { ResolvedSlidevOptions } from '@slidev/types'
import type { Plugin } from 'vite'
import { resolveProjectPath, toViteFsUrl } from '#base/paths'

const STARTUP_MODULE = toViteFsUrl(resolveProjectPath('packages/client/src/slidev/startup.ts'))
const SLIDES_MODULE = '/@slidev/slides'
const RE_FRONTMATTER_FACADE = /'\/@slidev\/slides\/(\d+)\/frontmatter'/g
const SCRIPT_START = '<script setup lang="ts">'

type Patch = [file: string, search: string, replacement: string]

function deferImport(file: string, folder: string, name: string): Patch {
  const path = `'${folder}/${name}.vue'`
  return [file, `import ${name} from ${path}`, `const ${name} = deferComponent(() => import(${path}))`]
}

/** Text replacements that load components and neighbouring slides after the first slide. */
export const DEFERRING_PATCHES: readonly Patch[] = [
  deferImport('@slidev/client/pages/play.vue', '../internals', 'Controls'),
  deferImport('@slidev/client/pages/play.vue', '../internals', 'NavControls'),
  // `g` may have been pressed before the dialog loaded.
  ['@slidev/client/internals/Goto.vue', 'blur()\n  }\n})', 'blur()\n  }\n}, { immediate: true })'],
  // To compile this one's props, Vue loads TypeScript.
  deferImport('@slidev/client/internals/SlidesShow.vue', '.', 'DragControl'),
  [
    '@slidev/client/internals/SlidesShow.vue',
    'preloadRoute(prevRoute.value)',
    'if (!hasStarted.value) return; preloadRoute(prevRoute.value)',
  ],
  // Only a built site renders these.
  ...['ArticleText', 'EdgeNavigation', 'GlossaryTooltip', 'TouchToolbar'].map(name =>
    deferImport('packages/client/src/slidev/global-top.vue', '../slide-viewer', name),
  ),
]

function createDeferPlugin(): Plugin {
  const importStartup = `import { deferComponent, hasStarted } from ${JSON.stringify(STARTUP_MODULE)}`
  return {
    name: 'podium:defer',
    enforce: 'pre',
    transform: {
      filter: { id: new RegExp(`/(?:${DEFERRING_PATCHES.map(([file]) => file).join('|')})$`) },
      handler(code, id) {
        return DEFERRING_PATCHES.filter(([file]) => id.endsWith(file)).reduce(
          (text, [, search, replacement]) => text.replace(search, () => replacement),
          code.replace(SCRIPT_START, () => `${SCRIPT_START}\n${importStartup}`),
        )
      },
    },
  }
}

/** Saves a request per slide: Slidev imports each front matter through a module that only re-exports it. */
function createSkipFacadesPlugin({ data }: ResolvedSlidevOptions): Plugin {
  const listSourceFiles = () => data.slides.map(({ source }) => source.filepath)
  let importedFiles: string[] = []
  return {
    name: 'podium:skip-facades',
    enforce: 'pre',
    transform: {
      filter: { id: new RegExp(`^${SLIDES_MODULE}$`) },
      handler(code) {
        importedFiles = listSourceFiles()
        const toSourceId = (_: string, no: string) =>
          JSON.stringify(`${importedFiles[Number(no) - 1]}__slidev_${no}.frontmatter`)
        return { code: code.replace(RE_FRONTMATTER_FACADE, toSourceId), map: null }
      },
    },
    // When a slide from another file (`src`) moves, Slidev updates only the facades.
    hotUpdate: {
      order: 'post',
      handler({ modules }) {
        const slides = this.environment.moduleGraph.getModuleById(SLIDES_MODULE)
        const hasMoved = listSourceFiles().some((file, index) => file !== importedFiles[index])
        return slides && hasMoved ? [...new Set([...modules, slides])] : undefined
      },
    },
  }
}

export function createFirstSlidePlugins(options: ResolvedSlidevOptions): Plugin[] {
  return options.mode === 'dev' ? [createDeferPlugin(), createSkipFacadesPlugin(options)] : []
}
