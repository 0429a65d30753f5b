/** The dev server compiles each module on request. These plugins keep what the first slide doesn't need out of its way. */
import type { ResolvedSlidevOptions } from '@slidev/types'
import type { Plugin } from 'vite'
import { createPatchPlugin } from './patch-plugin.ts'

const SLIDES_MODULE = '/@slidev/slides'
const RE_FRONTMATTER_FACADE = /'\/@slidev\/slides\/(\d+)\/frontmatter'/g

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
  return options.mode === 'dev' ? [createPatchPlugin('defer'), createSkipFacadesPlugin(options)] : []
}
