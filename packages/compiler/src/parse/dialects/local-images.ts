import type { Dialect } from './dialect.ts'

/** The start of an absolute path on Windows, macOS or Linux. */
export const LOCAL_PATH: string = String.raw`(?:[a-z]:[\\/]|\\\\|file:|~/|/(?:Users|home|root|tmp|var|private|mnt|Volumes)/)`
const RE_LOCAL_IMAGE = new RegExp(
  String.raw`(!\[[^[\]\n]*\]\()<?(${LOCAL_PATH}[^<>"\n]{1,500}?\.[a-z\d]{2,4})>?(?=(?: "[^"\n]*")?\))`,
  'gi',
)

/**
 * Typora and other editors write a pasted image's absolute path, with spaces and backslashes. Markdown would read it as
 * text, and publish the author's folders.
 */
export const localImages: Dialect = {
  tags: ({ text, codeAt }) =>
    [...text.matchAll(RE_LOCAL_IMAGE)]
      .filter(({ index }) => codeAt(index) === undefined)
      .map(({ 0: { length }, 1: opening, 2: path = '', index: start }) => ({
        start,
        end: start + length,
        replacement: `${opening}<${path.replaceAll('\\', '/').replace(/^\/\//, 'file://')}>`,
      })),
}
