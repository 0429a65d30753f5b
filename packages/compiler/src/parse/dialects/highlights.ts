import type { Dialect } from './dialect.ts'
import { wrapInElement } from './dialect.ts'

export const RE_HIGHLIGHT: RegExp =
  /(?<![=\p{L}\p{N}])==(?=[^\s=])((?:(?!==|\n[ \t]*\n)[\s\S]){1,400}?)(?<=[^\s=])==(?![=\p{L}\p{N}])/gu

/** `==text==`, which only other dialects select, because it may be a comparison. */
export const highlights: Dialect = {
  name: 'highlights',
  selectors: {},
  inline: [{ pattern: RE_HIGHLIGHT, replace: () => wrapInElement('strong', 2) }],
}
