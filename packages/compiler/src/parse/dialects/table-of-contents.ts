import type { Dialect } from './dialect.ts'

const RE_MARKER = /^[ \t]*(?:\[\[?toc\]?\]|\{\{?toc\}?\}|\[\[_toc_\]\]|\{:toc\})[ \t]*$/im

/** Markers for a generated table of contents. A deck has its own overview. */
export const tableOfContents: Dialect = {
  name: 'toc',
  selectors: { markup: [RE_MARKER] },
  line: ({ line }) => (RE_MARKER.test(line) ? '' : undefined),
}
