import type { TextEdit } from '../../text/apply-edits.ts'
import type { Dialect } from './dialect.ts'
import type { CollectedContent } from './shared/collected-content.ts'
import { defaultSchema } from 'hast-util-sanitize'
import { PANES_END } from '../../model/sentinel-characters.ts'
import { createLineLookup } from '../../text/line-lookup.ts'
import { createCodeLookup } from '../scanner/find-code.ts'
import { collectInclude } from './shared/collected-content.ts'
import { outdentComponentContent, RE_INDENTED_COMPONENT } from './shared/indented-components.ts'
import { formatBoldTitle, formatPaneStart } from './shared/pane-markers.ts'
import { describePodiumTag } from './shared/podium-tags.ts'
import {
  getTabNames,
  getTagImage,
  getTagInlineText,
  getTagSentences,
  getTagTitle,
  parseTagArguments,
} from './shared/tag-arguments.ts'
import { isAloneOnLine } from './shared/template-tags.ts'

const VALUE = '"[^"]*"|\'[^\']*\'|\\{(?:[^{}]|\\{(?:[^{}]|\\{[^{}]*\\})*\\})*\\}|[^\\s"\'=<>`{}]+'
/** An MDX or Vue component tag, possibly spanning several lines. */
const RE_COMPONENT = new RegExp(
  `<(/?)([A-Z][\\w.]*|[a-z][a-z0-9]*(?:-[a-z0-9]+)+)((?:\\s+(?:\\{\\.\\.\\.[^{}]*\\}|[@:#]?[\\w.:-]+(?:=(?:${VALUE}))?))*)\\s*(/?)>`,
  'g',
)
/** Docusaurus imports of other pages as components. */
const RE_IMPORT = /^import[ \t]+(\w+)[ \t]+from[ \t]+["']([^"'\n]+\.mdx?)["']/gm
const RE_PANE_GROUP = /^(?:Tabs|TabPane|TabGroup|Columns|Row|CardGroup|CardGrid|Cards|CodeGroup)$/
const RE_PANE = /^(?:Tab|TabItem|CodeGroupItem|Column|Col|Card)$/
const elements = new Set([
  ...(defaultSchema.tagNames ?? []),
  'link',
  'style',
  'script',
  'image',
  'svg',
  'video',
  'audio',
  'source',
  'iframe',
  'font',
  'center',
  'form',
  'button',
  'select',
  'option',
  'textarea',
  'label',
  'nav',
  'header',
  'footer',
  'main',
  'article',
  'aside',
  'body',
  'head',
  'html',
  'meta',
  'title',
  'small',
  'mark',
  'figure',
  'figcaption',
])

/**
 * Extends a nested tag's start to include its indentation, which would otherwise make the content an indented code
 * block.
 */
function findStartWithIndent(text: string, start: number): number {
  const line = text.lastIndexOf('\n', start - 1) + 1
  const above = text.lastIndexOf('\n', line - 2) + 1
  return /^(?: {4,}|\t+)$/.test(text.slice(line, start)) && /^[ \t]*<\/?[A-Z]/.test(text.slice(above, line))
    ? line
    : start
}

function isInComment(text: string, offset: number): boolean {
  return text.lastIndexOf('<!--', offset) > text.lastIndexOf('-->', offset)
}

/**
 * Removes component tags, keeping their children and any title or text prop. `Vec<String>` and `<your-token>` stay
 * text, because they have no closing tag and no props.
 */
function getComponentEdits(
  text: string,
  codeAt: (offset: number) => number | undefined,
  collected: CollectedContent,
): TextEdit[] {
  const files = new Map(
    [...text.matchAll(RE_IMPORT)].map(([, name, path]) => [name!, path!.replace(/^@site\//, '/')] as const),
  )
  const lineAt = createLineLookup(text)
  let names: string[] = []
  const closed = new Set([...text.matchAll(/<\/([A-Z][\w.-]*)\s*>/gi)].map(([, name]) => name!))
  const opened = new Set([...text.matchAll(/<([A-Z][\w.-]*)/gi)].map(([, name]) => name!))
  return [...text.matchAll(RE_COMPONENT)].flatMap((match): TextEdit[] => {
    const {
      0: { length },
      1: slash,
      2: name = '',
      3: attributes = '',
      4: isSelfClosing,
      index,
    } = match
    const start = findStartWithIndent(text, index)
    // All-uppercase names are old-style HTML.
    const isElement =
      elements.has(name) || (/^[A-Z][A-Z0-9]*$/.test(name) && (name.length === 1 || elements.has(name.toLowerCase())))
    const isUsed = slash ? opened.has(name) : isSelfClosing || /=/.test(attributes) || closed.has(name)
    if (isElement || !isUsed || codeAt(index) !== undefined) return []
    const end = index + length
    const alone = isAloneOnLine(text, start, end)
    const replaceWith = (replacement: string): TextEdit[] => [{ start, end, replacement }]
    if (slash) return replaceWith(alone && RE_PANE_GROUP.test(name) ? PANES_END : '')
    const file = files.get(name)
    if (file !== undefined && isSelfClosing && alone)
      return replaceWith(collectInclude(collected, { address: file, tag: match[0], line: lineAt(start) }))
    const args = parseTagArguments(attributes)
    const message = describePodiumTag(name, args)
    if (message && !isInComment(text, index)) collected.componentProblems.push({ line: lineAt(start), message })
    const named = { ...args, bare: [] }
    const image = getTagImage(args)
    if (image !== undefined) return replaceWith(image)
    const after = text.slice(end, end + 200)
    if (isSelfClosing)
      return replaceWith((alone ? getTagSentences(named).join(' ') : '') || (getTagInlineText(name, named) ?? ''))
    names = RE_PANE_GROUP.test(name) ? getTabNames(args) : names
    if (RE_PANE.test(name) && alone)
      return replaceWith(formatPaneStart(getTagTitle(named) ?? args.named.get('value') ?? names.shift() ?? ''))
    const opensLine = text.slice(text.lastIndexOf('\n', start - 1) + 1, start).trim() === ''
    const title = opensLine && !RE_PANE_GROUP.test(name) ? getTagTitle(named) : undefined
    if (title === undefined) return replaceWith('')
    return replaceWith(alone ? formatBoldTitle(title, after) : `**${title}** `)
  })
}

const RE_LONE_TAG = /^[ \t]*<\/?[A-Z][^<>\n]*>[ \t]*$/gm

/**
 * Creates a code lookup that ignores component tags: `<Steps>` directly above a list would make the list HTML and its
 * nested content code.
 * @param body Markdown
 * @param inCode the code lookup for the text with its tags
 */
function createCodeLookupWithoutTags(
  body: string,
  inCode: (offset: number) => number | undefined,
): (offset: number) => number | undefined {
  const bare = body.replace(RE_LONE_TAG, tag => ' '.repeat(tag.length))
  const inBare = bare === body ? inCode : createCodeLookup(bare, 'parsed')
  return offset => (inBare(offset) === undefined ? undefined : inCode(offset))
}

/** An ESM block, which extends to the next blank line. */
const RE_SCRIPT = /^(?:import\s+[{*]|export\s+(?:const|let|var|default|(?:async\s+)?function|class)\b.*[={(])/
const RE_IMPORT_LINE = /^(?:import\s(?:.+\sfrom\s+)?|export\s.+\sfrom\s+)(['"])[^'"]+\1;?\s*$/

/** MDX, and Markdown with Vue components. */
export const mdx: Dialect = {
  blocks: [{ detect: RE_INDENTED_COMPONENT, rewrite: outdentComponentContent }],
  tags: (text, codeAt, collected) => getComponentEdits(text, createCodeLookupWithoutTags(text, codeAt), collected),
  line({ line, lines, at }) {
    if (RE_SCRIPT.test(line) && (lines[at - 1] ?? '').trim() === '') {
      for (let i = at + 1; i < lines.length && lines[i]!.trim() !== ''; i++) lines[i] = ''
      return ''
    }
    return RE_IMPORT_LINE.test(line) ? '' : undefined
  },
  inline: [
    // JSX fragments.
    { pattern: /(?<!\S)<>(?=[^\s<>])|(?<=[^\s<>])<\/>/g, replace: () => '' },
  ],
}
