import type { Plugin } from 'vite'

/**
 * Removes the theme's unused Prism styles. One of their rules makes the browser restyle every element whenever a class
 * changes, which happens on every click.
 */
export function createStripPrismStylesPlugin(): Plugin {
  return {
    name: 'podium:strip-prism-styles',
    enforce: 'pre',
    load: {
      filter: { id: /\/theme-default\/styles\/prism\.css$/ },
      handler: () => '',
    },
  }
}
