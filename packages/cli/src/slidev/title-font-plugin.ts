import type { Plugin } from 'vite'

/** The style sheets of the journal theme's title font. */
export const RE_NEWSREADER_CSS = /\/@fontsource-variable\/newsreader\/[^?]+\.css(?:\?|$)/

/** Newsreader's own metrics would set text higher in its line than Inter, and off centre in a circle. */
export function createTitleFontPlugin(): Plugin {
  return {
    name: 'podium:title-font',
    enforce: 'pre',
    transform: {
      filter: { id: RE_NEWSREADER_CSS },
      handler: code => ({
        code: code.replaceAll('font-display:', 'ascent-override: 90%; descent-override: 24%; font-display:'),
        map: null,
      }),
    },
  }
}
