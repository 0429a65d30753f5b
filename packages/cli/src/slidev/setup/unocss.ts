import { defineUnoSetup } from '@slidev/types'
import { RE_COMPILED_SLIDE_MODULE, RE_NON_SLIDEV_PACKAGE, RE_UNOCSS_MODULE } from '#client/slidev'

/**
 * UnoCSS's typography opt-out, which no slide uses. It makes the browser restyle every element whenever any class
 * changes.
 */
const NOT_PROSE_SELECTOR = ':not(:where([class~="not-prose"],[class~="not-prose"] *))'

/**
 * Slides contain article text, not UnoCSS markup: text such as `bg-[url(…)]` or `a:(b c)` must not generate styles or
 * be rewritten. The same goes for Podium's sources, where `(?:(a b)` would parse as a variant group.
 * scan-edited-deck.ts adds the markup of a hand-edited deck.
 */
export default defineUnoSetup(() => ({
  // Limits UnoCSS's preflight (about 50 variables) to elements with a class. Otherwise every SVG shape gets them all.
  theme: { preflightRoot: ['[class],[class]::before,[class]::after', '::backdrop'] },
  content: { pipeline: { exclude: [RE_COMPILED_SLIDE_MODULE, RE_NON_SLIDEV_PACKAGE] } },
  configResolved: ({ transformers = [] }) =>
    transformers.forEach(transformer => {
      // Directives such as `@apply` work in all of the user's CSS. Only the branding has values from the article.
      const isDirectives = transformer.name === '@unocss/transformer-directives'
      const isIncluded = (id: string) =>
        isDirectives ? !id.includes('/src/styles/branding.css') : RE_UNOCSS_MODULE.test(id)
      const { idFilter = () => true } = transformer
      transformer.idFilter = id => isIncluded(id) && idFilter(id)
    }),
  postprocess: ({ entries }) =>
    entries.forEach(entry => {
      if (typeof entry[1] === 'string') entry[1] = entry[1].replaceAll(NOT_PROSE_SELECTOR, '')
    }),
}))
