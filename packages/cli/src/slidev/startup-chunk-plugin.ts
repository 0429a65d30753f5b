import type { Plugin } from 'vite'

/** Slidev's entry, and the page that shows a slide. */
const RE_STARTUP_MODULE = /\/@slidev\/client\/(?:main\.ts|pages\/play\.vue)$/

/**
 * Bundles what every visit loads in one chunk. Otherwise each module that the entry shares with a slide is a request of
 * its own. Slidev's groups come first, so Vue keeps its chunk.
 */
export function createStartupChunkPlugin(): Plugin {
  const groups = [{ name: 'slidev/startup', test: RE_STARTUP_MODULE, includeDependenciesRecursively: true }]

  return {
    name: 'podium:startup-chunk',
    apply: 'build',
    config: {
      order: 'post',
      handler: () => ({ build: { rolldownOptions: { output: { codeSplitting: { groups } } } } }),
    },
  }
}
