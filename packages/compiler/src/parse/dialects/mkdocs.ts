import type { Dialect, LineContext } from './dialect.ts'
import { PANES_END } from '../../model/sentinel-characters.ts'
import { criticMarkup } from './critic-markup.ts'
import { isInHeading } from './dialect.ts'
import { github } from './github.ts'
import { highlights } from './highlights.ts'
import { kramdown } from './kramdown.ts'
import { superscripts } from './pandoc/superscripts.ts'
import { formatPaneStart, formatTitleLine, isBelowPane } from './shared/format-markdown.ts'
import { getTextBelow } from './shared/lines.ts'

/** `!!! note "Title"` or `=== "Tab"`, followed by indented content. */
const RE_INDENTED = /^([ \t]*)(!!!|\?\?\?\+?|===[!+]?)(?![=!?])(.*)$/
/** The newer block syntax: `/// note | Title`. */
const RE_SLASHES = /^[ \t]*\/{3,}[ \t]*(?:([\w-]+)[ \t]*(?:\|(.*))?)?$/
/** A quoted admonition title. */
const RE_QUOTED = /^[\p{L}\p{N}\s_-]*["“„«](.*)["”“»]$/u
const RE_ICON = /:(?:material|octicons|fontawesome|simple)-[\w-]+:/g
const RE_ABBREVIATION = /^\*\[([^\]\n]+)\]:[ \t]*/gm
/** The link to a heading, at its end. */
const RE_PERMALINK = /\[[¶#§🔗]\]\(#[^()\n]*\)(?=[ \t]*$)/gmu

/** MkDocs and Python-Markdown extensions: admonitions, tabs, keys, icons and abbreviations. */
export const mkdocs: Dialect = {
  name: 'mkdocs',
  unwrapsCode: true,
  selectors: {
    projectFiles: ['mkdocs.yml', 'mkdocs.yaml', 'zensical.toml'],
    markup: [
      // An admonition or a tab, with its indented content.
      /^([ \t]*)(?:(?:!!!|\?\?\?\+?) ?[\p{L}"][^\n]*|===[!+]? "[^\n]*)\n\s*?^\1(?: {4}|\t)\s*\S/mu,
      /^[ \t]*!!! ?(?:note|tip|info|warning|danger|example|important)(?: "[^\n]*")?[ \t]*$/im,
      /^[ \t]*\/{3,} ?(?:note|tip|info|warning|danger|caption|details)(?: \| \S|[ \t]*$)/m,
      /^[ \t]*\/{3,} ?(?:tab|admonition|success|question|example|important|caution|hint) \| \S/m,
      // A block with another name must be closed, because `///` also starts a documentation comment.
      /^[ \t]*\/{3,} ?[\w-]+ \| \S[\s\S]{1,20000}?^[ \t]*\/{3,}[ \t]*$/m,
      /\+\+(?:(?:ctrl|alt|shift|cmd)\+[a-z\d+-]{1,40}|enter|esc|tab)\+\+/,
      // Inline code with a language.
      /[ (](?=`#!(?:python|py|js|css|html|yaml|json) [^-])/,
      RE_ICON,
      RE_ABBREVIATION,
      RE_PERMALINK,
    ],
  },
  extends: [criticMarkup, github, highlights, kramdown, superscripts],
  line: line => convertIndentedBlock(line) ?? convertSlashBlock(line),
  inline: [
    { pattern: /(?<!\S)\^\^(?=[^\s^])([^^\n]+)(?<=\S)\^\^(?!\^)/g, replace: ({ match }) => match[1] },
    {
      pattern: /(?<![+\w])\+\+([a-z0-9"-]+(?:\+[a-z0-9"-]+)*)\+\+(?![+\w])/g,
      replace: ({ match }) =>
        match[1]!
          .split('+')
          .map(key => key.replace(/"/g, '').replace(/^./, first => first.toUpperCase()))
          .join('+'),
    },
    { pattern: RE_ICON, replace: () => '' },
    // Abbreviation definitions become footnotes.
    { pattern: RE_ABBREVIATION, replace: ({ match }) => `[^${match[1]!.trim().replace(/\s+/g, '-')}]: ` },
    { pattern: RE_PERMALINK, replace: found => (isInHeading(found) ? '' : undefined) },
  ],
}

function convertIndentedBlock({ line, lines, at, outdented }: LineContext): string | undefined {
  const [, indent = '', marker = '', rest = ''] = RE_INDENTED.exec(line) ?? []
  const quoted = RE_QUOTED.exec(rest.trim())?.[1]?.trim()
  const isAdmonition = quoted !== undefined || (/^[!?]/.test(marker) && /^ ?[\p{L}\p{N}][\p{L}\p{N} _-]*$/u.test(rest))
  if (!isAdmonition) return undefined

  const isSentence = quoted === undefined && /\S\s+\S/.test(rest)
  if (isSentence && !getTextBelow(lines, at).replaceAll('\t', '    ').startsWith(`${indent}    `)) return undefined

  const end = outdent(lines, at + 1, indent, outdented)
  if (!marker.startsWith('=')) return quoted ? `${indent}${formatTitleLine(quoted, lines[at + 1])}` : ''
  // Put the end marker on the blank line after the last tab.
  if (lines[end - 1] === '' && !/^[ \t]*===/.test(lines[end] ?? '')) lines[end - 1] = `${indent}${PANES_END}`
  return `${indent}${formatPaneStart(quoted ?? '')}`
}

function convertSlashBlock({ line, lines, at }: LineContext): string | undefined {
  const found = RE_SLASHES.exec(line)
  if (!found) return undefined
  // The indented lines that follow are block options.
  for (let i = at + 1; /^ {4}[\w-]+:(?: |$)/.test(lines[i] ?? ''); i++) lines[i] = ''
  const [, name, title = ''] = found
  if (name === 'tab') return formatPaneStart(title)
  if (title.trim()) return formatTitleLine(title, lines[at + 1])
  return name === undefined && isLastSlash(lines, at) ? PANES_END : ''
}

/** Whether a `///` line closes the last tab of a group. */
function isLastSlash(lines: string[], at: number): boolean {
  return !/^[ \t]*\/{3,}[ \t]*tab\b/.test(getTextBelow(lines, at)) && isBelowPane(lines, at)
}

/** Outdents a block's content to the block's own level. Returns the index of the first line after it. */
function outdent(lines: string[], from: number, indent: string, outdented: Set<number>): number {
  const inner = `${indent}    `
  let i = from
  for (; i < lines.length; i++) {
    const line = lines[i]!.replace(/\t/g, '    ')
    if (line.trim() !== '' && !line.startsWith(inner)) break
    lines[i] = line.trim() === '' ? '' : indent + line.slice(inner.length)
    outdented.add(i)
  }
  return i
}
