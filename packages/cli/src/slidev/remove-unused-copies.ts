import type { ResolvedSlidevOptions } from '@slidev/types'
import type { Plugin } from 'vite'
import { glob, rm } from 'node:fs/promises'
import { join } from 'node:path'

/** The name that Podium gives its copy of a file. */
const RE_COPY = /^[\da-f]{8}\.\w+$/

/**
 * Vite publishes all of public/. Its folder own/ also has the images of custom slides that were later hidden or removed,
 * so a build keeps only the copies that a visible slide names.
 */
export function createRemoveUnusedCopiesPlugin(options: ResolvedSlidevOptions): Plugin {
  return {
    name: 'podium:remove-unused-copies',
    apply: 'build',
    async writeBundle({ dir }) {
      const folder = join(dir!, 'own')
      const slides = JSON.stringify(options.data.slides.map(({ frontmatter, content }) => [frontmatter, content]))

      for await (const name of glob('*', { cwd: folder })) {
        if (RE_COPY.test(name) && !slides.includes(`/own/${name}`)) await rm(join(folder, name))
      }
    },
  }
}
