import type { Dialect } from './dialect.ts'
import { isInHeading } from './dialect.ts'
import { FIRST_ATTRIBUTE } from './shared/link-attributes.ts'

/** An ID or a class, or a key with a quoted value. `{n=1}` may be mathematics. */
const CERTAIN_ATTRIBUTE = String.raw`(?:[. ]?\.[a-z]| #[a-z]|[a-z][\w-]+=["']|(?:(?:data|background)-[\w-]+|anchor|class|id)=)`

/** Attribute lists of Pandoc, Python-Markdown and markdown-it after spans, headings and inline code. */
export const attributes: Dialect = {
  name: 'attributes',
  selectors: {
    markup: [
      new RegExp(String.raw`^#{1,6}[ \t][^{}\n]*\{(?:-|-? ?${CERTAIN_ATTRIBUTE}[^{}\n]*)\}[ \t]*$`, 'im'),
      /(?<![\w\]])\[[^[\]\n]{1,500}\]\{[.#][a-z][^{}\n]*\}/i,
      /(?<=`)\{(?:\.[a-z][\w -]*|=\w+)\}/,
    ],
  },
  inline: [
    { pattern: /(?<![\]!\\])\[([^[\]\n]+)\]\{[.#:][^{}\n]*\}/g, replace: ({ match }) => match[1] },
    {
      // The heading's own parser reads a list that starts with `{#`.
      pattern: new RegExp(String.raw`\{(?!#)(?:-|-?${FIRST_ATTRIBUTE}[^{}\n]*)\}(?=[ \t]*$)`, 'gm'),
      replace: found =>
        isInHeading(found) ? (/(?<=[ {])#[\w:.-]+/.exec(found.match[0])?.[0].replace(/^.*$/, '{$&}') ?? '') : undefined,
    },
    { pattern: /(?<=`)\{[.=#][^{}\n]*\}/g, replace: () => '' },
  ],
}
