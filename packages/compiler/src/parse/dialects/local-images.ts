import type { Syntax } from './dialect.ts'
import { LOCAL_PATH } from '../../model/local-path.ts'

/** A path from any other root may be a site's, which can have template tags. Only its spaces need a change. */
const OTHER_PATH = String.raw`/[^<>"(){}\s]{1,250} [^<>"(){}\n]{0,250}?`
const RE_LOCAL_IMAGE = new RegExp(
  String.raw`(!\[[^[\]\n]*\]\()<?((?:${LOCAL_PATH}[^<>"\n]{1,500}?|(?!//)${OTHER_PATH})\.[a-z\d]{2,4})>?(?=(?: "[^"\n]*")?\))`,
  'gi',
)

/**
 * Typora and other editors write a pasted image's absolute path, with spaces and backslashes. Markdown would read it as
 * text, and publish the author's folders.
 */
export const localImages: Syntax = {
  tags: ({ text, codeAt }) =>
    [...text.matchAll(RE_LOCAL_IMAGE)]
      .filter(({ index }) => codeAt(index) === undefined)
      .map(({ 0: { length }, 1: opening, 2: path = '', index: start }) => ({
        start,
        end: start + length,
        replacement: `${opening}<${path.replaceAll('\\', '/').replace(/^\/\//, 'file://')}>`,
      })),
}
