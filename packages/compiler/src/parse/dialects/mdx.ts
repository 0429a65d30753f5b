import type { Dialect, LineContext } from './dialect.ts'
import { directives } from './colon-directives.ts'
import { github } from './github.ts'

/** The first line of an ESM block, which extends to the next blank line. A sentence doesn't end like this. */
const RE_SCRIPT =
  /^(?:import\s+\{[\w\s,]*$|export\s+(?:(?:const|let|var)\s+\w+\s*=|default\s.*[({]|(?:async\s+)?function\s*\w*\(|class\s.*\{))/
const RE_IMPORT_LINE = /^(?:import\s(?:.+\sfrom\s+)?|export\s.+\sfrom\s+)(['"])[^'"]+\1;?\s*$/

function removeScript({ line, lines, at }: LineContext): string | undefined {
  const isImport = RE_IMPORT_LINE.test(line)
  const startsBlock = (lines[at - 1] ?? '').trim() === '' && (isImport ? /[{*]/.test(line) : RE_SCRIPT.test(line))
  if (!startsBlock) return isImport ? '' : undefined

  for (let i = at + 1; i < lines.length && lines[i]!.trim() !== ''; i++) lines[i] = ''
  return ''
}

/** MDX, and Markdown with Vue components. Their tags are handled in `components.ts`. */
export const mdx: Dialect = {
  name: 'mdx',
  selectors: {
    fileName: /\.mdx$/i,
    markup: [
      // A component, or a file of the site.
      /(?<=^|\n\n)import (?:\{\s*)?[A-Z][\w\s,{}]{0,500} from ["'][^"'\n]+["'];?[ \t]*(?:\n(?:\n|import |$)|$)/,
      /(?<=^|\n\n)import [^\n"']{0,200}["'](?:@site|@theme|[.@~]{1,2})\/[^"'\n]+["'];?[ \t]*(?:\n(?:\n|import |$)|$)/,
      /(?<=^|\n\n)export const \w+ = ["'`({[]/,
    ],
  },
  extends: [directives, github],
  line: removeScript,
  inline: [
    // JSX fragments.
    { pattern: /(?<!\S)<>(?=[^\s<>])|(?<=[^\s<>])<\/>/g, replace: () => '' },
  ],
}
