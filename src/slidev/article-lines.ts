import type { ResolvedSlidevOptions, SlideInfo, SlideRoute } from '@slidev/types'
import type { Plugin } from 'vite'
import type { Ref } from 'vue'

const RE_SOURCE = /^source: (".+")$/m
const RE_LINES = /:\d+(?:-\d+)?$/

/**
 * A slide's `source` without its lines:
 * a new line in an article would change the front matter of all slides below, and a page would fetch each.
 */
export function withoutLines(source: unknown): unknown {
  return typeof source === 'string' ? source.replace(RE_LINES, '') : source
}

/** Tells the pages of a talk, which get front matter without them, on which lines of the article each slide stands. */
export function articleLines({ data }: ResolvedSlidevOptions): Plugin {
  const sources = () =>
    data.slides.map(
      ({ frontmatterRaw }) => JSON.parse(RE_SOURCE.exec(frontmatterRaw ?? '')?.[1] ?? 'null') as string | null,
    )
  return {
    name: 'podium:article-lines',
    apply: 'serve',
    enforce: 'post',
    configureServer(server) {
      server.ws.on('podium:lines?', (_, client) => client.send('podium:lines', sources()))
    },
    // Slidev has read the deck again by now.
    handleHotUpdate({ file, server }) {
      if (data.watchFiles[file])
        server.ws.send('podium:lines', sources())
    },
  }
}

/** Gives the slides of a page their lines, whenever they come. */
export function takeLines(slides: Ref<SlideRoute[]>): void {
  let sources: (string | null)[] = []
  const give = () => slides.value.forEach(({ meta }, index) => {
    if (sources[index])
      (meta.slide as SlideInfo).frontmatter.source = sources[index]
  })
  import.meta.hot?.on('podium:lines', (sent: typeof sources) => {
    sources = sent
    give()
  })
  // A slide that was fetched again has lost them.
  import.meta.hot?.on('vite:afterUpdate', give)
  import.meta.hot?.send('podium:lines?')
}
