/** Documentation sites with little syntax of their own. */
import type { Dialect, LineContext } from './dialect.ts'
import { hasHighlightDelimiters } from '../code/read-code-marks.ts'
import { admonitionFences } from './admonition-fences.ts'
import { containers } from './colon-directives.ts'
import { isInHeading } from './dialect.ts'
import { github } from './github.ts'
import { formatPaneStart } from './shared/format-markdown.ts'
import { parseTagArguments } from './shared/tag-arguments.ts'
import { tableOfContents } from './table-of-contents.ts'

/** Callouts in Docsify (`!> Mind this`) and Terraform's docs (`-> **Note:** …`). */
const RE_ARROW = /^(?:!>|\?>|->|~>)[ \t]+(?=\S)/

/** Docsify callouts. */
export const docsify: Dialect = {
  name: 'docsify',
  selectors: {
    markup: [/(?<=^|\n\n)[!?]>[ \t]+[^\sa-z]/, /(?<=^|\n\n)[-~]>[ \t]+\*\*(?:note|tip|warning|important)/i],
  },
  extends: [github],
  line({ line, lines, at }) {
    const arrow = RE_ARROW.exec(line)
    return arrow && (lines[at - 1] ?? '').trim() === '' ? line.slice(arrow[0].length) : undefined
  },
}

const RE_TAB = /^@tab(?::\w+)?[ \t]+(\S.*)$/

/** VuePress tabs. Its containers are handled in `colon-directives.ts`. */
export const vuepress: Dialect = {
  name: 'vuepress',
  selectors: { projectFiles: ['.vuepress'], markup: [/^:{3,} ?(?:code-)?tabs\b[^\n]*\n+@tab\b/m] },
  extends: [containers, github, tableOfContents],
  line({ line }) {
    const tab = RE_TAB.exec(line)?.[1]
    return tab && formatPaneStart(tab)
  },
}

/** Heading IDs of javascript.info. Its admonitions are handled in `admonition-fences.ts`. */
export const javascriptInfo: Dialect = {
  name: 'javascript-info',
  selectors: {
    fence: /^`+(?:smart|warn) header=/,
    markup: [/^#{1,6} [^[\n]+\[#[a-z]+(?:-[a-z]+)+\]$/m, hasHighlightDelimiters],
  },
  extends: [admonitionFences],
  inline: [
    {
      pattern: /\[#([a-z][\w-]*)\](?=[ \t]*$)/gm,
      replace: found => (isInHeading(found) ? `{#${found.match[1]}}` : undefined),
    },
  ],
}

/** Microsoft Learn extensions: `:::image source="a.png" alt-text="A":::`, `[!VIDEO https://…]`. */
const RE_IMAGE = /^([ \t]*):{3}image[ \t]([^\n]*?):{3}[ \t]*$/
const RE_VIDEO = /^([ \t]*)\[!VIDEO[ \t]+(https?:[^\s\]]+)\][ \t]*$/i
const RE_IGNORED = /^[ \t]*(?:>[ \t]*\[!div\b[^\]\n]*\]|:{3}(?:image|zone|moniker|row)-end(?::{3})?)[ \t]*$/
const RE_COLUMN = /^[ \t]*:{3}column(?:[ \t][^\n]*)?:{3}[ \t]*$/
const MAX_COLUMN_LINES = 200
const RE_COLUMN_END = /^[ \t]*:{3}column-end:{3}[ \t]*$/

/**
 * Converts a Microsoft Learn line, or returns undefined. Outdents a column's content in `lines`, so that it isn't
 * parsed as code.
 */
function convertLearnLine({ line, lines, at, outdented }: LineContext): string | undefined {
  const [, indent = '', attributes] = RE_IMAGE.exec(line) ?? []
  if (attributes !== undefined) {
    const { named } = parseTagArguments(attributes)
    return `${indent}![${(named.get('alt-text') ?? '').replace(/[[\]]/g, '')}](<${named.get('source') ?? ''}>)`
  }
  const [, before, url] = RE_VIDEO.exec(line) ?? []
  if (url !== undefined) return `${before}<${url}>`
  if (RE_COLUMN.test(line)) {
    for (let i = at + 1; i < Math.min(lines.length, at + MAX_COLUMN_LINES) && !RE_COLUMN_END.test(lines[i]!); i++) {
      lines[i] = lines[i]!.replace(/^ {1,6}/, '')
      outdented.add(i)
    }
  }
  return RE_IGNORED.test(line) || RE_COLUMN_END.test(line) ? '' : undefined
}

/** Microsoft Learn pages. */
export const microsoftLearn: Dialect = {
  name: 'microsoft-learn',
  selectors: {
    projectFiles: ['docfx.json'],
    frontmatter: /^ms\.\w+:/m,
    markup: [/:::(?:image |column\b|(?:zone|moniker|row)-end)|\[!(?:VIDEO http|div )/],
  },
  extends: [containers, github],
  line: convertLearnLine,
}
