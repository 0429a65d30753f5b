import type { ResolvedSlidevOptions } from '@slidev/types'
import type { Plugin } from 'vite'
import { parse } from 'yaml'

const RE_SOURCE = /^source: .+$/m
const RE_LINES = /:\d+(?:-\d+)?$/

/**
 * Removes the line range from a slide's `source`. Otherwise, inserting a line in the article would change the front
 * matter of every later slide and reload them all.
 */
export function stripLineRange(source: unknown): unknown {
  return typeof source === 'string' ? source.replace(RE_LINES, '') : source
}

/** Sends each slide's line range in the article to the browser, since it is stripped from the front matter. */
export function createSourceLinesPlugin({ data }: ResolvedSlidevOptions): Plugin {
  const getSources = () =>
    data.slides.map(
      ({ frontmatterRaw }): string | null => parse(RE_SOURCE.exec(frontmatterRaw ?? '')?.[0] ?? '')?.source ?? null,
    )
  return {
    name: 'podium:source-lines',
    apply: 'serve',
    enforce: 'post',
    configureServer(server) {
      server.ws.on('podium:lines?', (_, client) => client.send('podium:lines', getSources()))
    },
    // Slidev has already reparsed the deck at this point.
    handleHotUpdate({ file, server }) {
      if (data.watchFiles[file]) server.ws.send('podium:lines', getSources())
    },
  }
}
