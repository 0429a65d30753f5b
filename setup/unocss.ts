import { defineUnoSetup } from '@slidev/types'
import { otherPackage, slideModule, writtenForUnocss } from '../src/slidev/private.ts'

/**
 * UnoCSS' way out of its typography, which no slide takes.
 * It makes a browser look at every element of the page when any class changes.
 */
const notProse = ':not(:where([class~="not-prose"],[class~="not-prose"] *))'

/**
 * Slides are an article's text, not markup written for UnoCSS: words such as `bg-[url(…)]` or `a:(b c)` in it must
 * neither become styles nor be rewritten. Our sources aren't either: in `(?:(a b)` it would find a group of classes.
 */
export default defineUnoSetup(() => ({
  // What UnoCSS' own classes begin with, some fifty variables, is for elements that have a class:
  // otherwise each shape of a drawing gets them all.
  theme: { preflightRoot: ['[class],[class]::before,[class]::after', '::backdrop'] },
  content: { pipeline: { exclude: [slideModule, otherPackage] } },
  configResolved: ({ transformers = [] }) => transformers.forEach((transformer) => {
    const { idFilter = () => true } = transformer
    transformer.idFilter = id => writtenForUnocss.test(id) && idFilter(id)
  }),
  postprocess: ({ entries }) => entries.forEach((entry) => {
    if (typeof entry[1] === 'string')
      entry[1] = entry[1].replaceAll(notProse, '')
  }),
}))
