import type { Dialect, LineContext } from './dialect.ts'
import { PANES_END } from '../../model/sentinel-characters.ts'
import { omitTag } from './shared/collected-content.ts'
import { formatPaneStart, formatTitleLine, isBelowPane } from './shared/format-markdown.ts'
import { getTextBelow } from './shared/lines.ts'
import { getTagTitle, parseTagArguments } from './shared/tag-arguments.ts'
import { convertTagToMarkdown } from './site-templates.ts'

/** A remark-directive leaf on its own line: `::name[label]{file="a.yaml" #id}`. */
const RE_LEAF = /^([ \t>]*)::([a-z][\w-]*)(?:\[([^\]]*)\])?(?:\{([^{}]*)\})?[ \t]*$/i
/** A container fence in Docusaurus, Pandoc, VitePress and Quarto: `:::tip Title`. */
const RE_COLONS = /^([ \t>]*):{3,}(?!:)(.*)$/
/** Names of tab or column groups, and of their panes. */
const RE_PANE_GROUP = /^\W*(?:columns|cols|tabs|code-tabs|tab-set|panel-tabset|code-group|cards|grid|row)\b/i
const RE_PANE = /^\W*(?:column|col|tab-item|tab|card|grid-item-card)\b/i

/** The `:::` containers of Docusaurus, VitePress, Pandoc and Quarto. */
export const containers: Dialect = {
  name: 'containers',
  selectors: {
    markup: [
      /^[ \t>]*:{3,}[ \t]*(?:[{a-z][^\n]*\n[\s\S]{0,20000}?^[ \t>]*:{3,}[ \t]*$|\{|(?:note|tip|info|warning)\b)/im,
    ],
  },
  line: convertContainerDirective,
}

/** The leaf and text directives of remark-directive. */
export const directives: Dialect = {
  name: 'remark-directive',
  selectors: {
    markup: [
      /^[ \t>]*::[a-z][\w-]*(?:\[[^[\]\n]*\]|\{[^{}\n]*\}){1,2}[ \t]*$/im,
      /(?<!\S):(?:[a-z][\w-]*\[[^[\]\n]+\]\{[^{}\n]*\}|(?:abbr|badge|kbd)\[)/,
    ],
  },
  extends: [containers],
  line: convertLeafDirective,
  inline: [
    {
      pattern: /(?<![\p{L}\p{N}:\]]):[a-z][\w-]*\[(?!\d*\])([^[\]\n]+)\](?:\{[^{}\n]*\})?(?!\()/gu,
      replace: ({ match }) => match[1],
    },
  ],
}

/** Converts a leaf to an image, video, include or its label. Reports leaves that only the site can render. */
function convertLeafDirective({ line, at, collected }: LineContext): string | undefined {
  const [whole, indent = '', name = '', label = '', attributes = ''] = RE_LEAF.exec(line) ?? []
  if (whole === undefined || !/[[{]/.test(line)) return undefined
  const args = parseTagArguments(attributes.replace(/(?<!\S)[#.][\w-]+/g, ''))
  const id = /(?<!\S)#([\w-]+)/.exec(attributes)?.[1]
  if (id !== undefined && !args.named.has('id')) args.named.set('id', id)

  const tag = line.trim()
  const markdown = convertTagToMarkdown({ name, args, tag, line: at, isAlone: true }, collected)
  if (!markdown && !label) omitTag(collected, { tag, line: at, isBlock: true })

  const url = /^<(https?:.*)>$/.exec(markdown ?? '')?.[1]
  return indent + (label && url ? `[${label}](<${url}>)` : markdown || label)
}

/** Unwraps a container and puts its title above the content. Tabs and columns become panes. */
function convertContainerDirective({ line, lines, at }: LineContext): string | undefined {
  const [, indent = '', args] = RE_COLONS.exec(line) ?? []
  if (args === undefined) return undefined
  const info = args.replace(/:+$/, '').trim()
  const title = getContainerTitle(info)
  if (RE_PANE_GROUP.test(info)) return ''
  if (RE_PANE.test(info)) return `${indent}${formatPaneStart(title ?? '')}`
  if (info === '' && closesLastPane(lines, at)) return `${indent}${PANES_END}`
  return title ? `${indent}${formatTitleLine(title, lines[at + 1])}` : indent
}

/** Whether neither another pane nor a closing fence follows. */
function closesLastPane(lines: string[], at: number): boolean {
  const [, , next] = RE_COLONS.exec(getTextBelow(lines, at)) ?? []
  const isFollowed = next !== undefined && (RE_PANE.test(next) || /^[ \t]*$/.test(next))
  return !isFollowed && isBelowPane(lines, at)
}

/** `tip Title`, `tip[Title]` or `{.callout title="Title"}` → `Title`. */
function getContainerTitle(info: string): string | undefined {
  const [, bracketed] = /^[\w-]*\[([^\]]*)\](?:\{[^{}]*\})?$/.exec(info) ?? []
  if (bracketed !== undefined) return bracketed
  if (info.includes('{'))
    return getTagTitle(parseTagArguments(info.replace(/^[\w-]+/, '').replace(/[{}]|[.#][\w-]+/g, '')))
  const rest = info.split(/\s+/).slice(1).join(' ')
  // In `:::message alert`, the second word is the type and not a title.
  if (/^(?:alert|warn|warning|info|tip|note|danger)$/.test(rest)) return undefined
  return (/^[\w-]+="/.test(rest) ? getTagTitle(parseTagArguments(rest)) : rest) || undefined
}
