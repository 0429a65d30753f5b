import type { ResolvedSlidevOptions } from '@slidev/types'
import type { Plugin, ViteDevServer } from 'vite'
import { normalizePath } from 'vite'
import { createSiteResolver } from '#cli/sources'
import { listTagPaths } from '../deck/input-files/resolve-tag-files.ts'

const RE_SLIDE_ID = /__slidev_(\d+)\.md$/

/** Updates a hand-written slide when a file that its scene names is saved, created or deleted. */
export function createInputFilesPlugin({ data }: ResolvedSlidevOptions): Plugin {
  const filesBySlideId = new Map<string, string[]>()
  let server: ViteDevServer

  return {
    name: 'podium:input-files',
    apply: 'serve',
    enforce: 'pre',
    configureServer: devServer => void (server = devServer),
    transform: {
      filter: { id: RE_SLIDE_ID },
      handler(_, id) {
        const slide = data.slides[Number(RE_SLIDE_ID.exec(id)![1]) - 1]
        const paths = listTagPaths(slide?.content ?? '')
        if (!slide || paths.length === 0) return void filesBySlideId.delete(id)

        const { findInProject, requestedPaths } = createSiteResolver(slide.source.filepath)
        paths.forEach(path => findInProject(path))
        // Vite would refuse `addWatchFile` for a file that doesn't exist yet.
        server.watcher.add([...requestedPaths])
        filesBySlideId.set(id, [...requestedPaths].map(normalizePath))
      },
    },
    hotUpdate({ file, modules }) {
      const slides = [...filesBySlideId]
        .filter(([, files]) => files.includes(file))
        .flatMap(([id]) => this.environment.moduleGraph.getModuleById(id) ?? [])
      return slides.length > 0 ? [...modules, ...slides] : undefined
    },
  }
}
