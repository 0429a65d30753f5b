import type { Dialect } from './dialect.ts'
import { isInHeading } from './dialect.ts'

/** Heading IDs of javascript.info. Its admonitions are handled in `admonition-fences.ts`. */
export const javascriptInfo: Dialect = {
  inline: [
    {
      pattern: /\[#([\w-]+)\](?=[ \t]*$)/gm,
      replace: found => (isInHeading(found) ? `{#${found.match[1]}}` : undefined),
    },
  ],
}
