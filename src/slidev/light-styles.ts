import type { Plugin } from 'vite'

/**
 * Leaves out the theme's colours for Prism, a highlighter that no slide uses:
 * one of its rules makes a browser look at every element of the page when any class changes, as some do on each click.
 */
export function lightStyles(): Plugin {
  return {
    name: 'podium:light-styles',
    enforce: 'pre',
    load: {
      filter: { id: /\/theme-default\/styles\/prism\.css$/ },
      handler: () => '',
    },
  }
}
