import type { Plugin } from 'vite'
import { RE_COMPILED_SLIDE_MODULE } from '#client/slidev'

const INCLUDE_COMMENT = '// @unocss-include'
/** A key of the front matter's JSON. Text can't match, because its quotes are escaped. */
const RE_CLASS_KEY = /[{,]"(?:class|layoutClass)":/

/**
 * Slidev makes UnoCSS scan each slide's front matter module, whatever the config excludes. That module has the title and
 * notes, where text such as `bg-[url(…)]` must not generate styles. A slide that sets classes is still scanned.
 */
export function createSkipUnocssPlugin(): Plugin {
  return {
    name: 'podium:skip-unocss',
    enforce: 'pre',
    transform: {
      filter: { id: RE_COMPILED_SLIDE_MODULE, code: INCLUDE_COMMENT },
      order: 'pre',
      handler: code => (RE_CLASS_KEY.test(code) ? undefined : { code: code.replace(INCLUDE_COMMENT, ''), map: null }),
    },
  }
}
