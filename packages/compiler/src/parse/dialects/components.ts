import type { TextEdit } from '../../text/apply-edits.ts'
import type { SpanLookup } from '../scanner/spans.ts'
import type { Syntax, TagContext } from './dialect.ts'
import { defaultSchema } from 'hast-util-sanitize'
import { isInHtmlComment } from '../../model/html-comments.ts'
import { PANES_END } from '../../model/sentinel-characters.ts'
import { listTagOptions } from '../includes/parse-include.ts'
import { createCodeLookup } from '../scanner/find-code.ts'
import { collectInclude } from './shared/collected-content.ts'
import { formatBoldTitle, formatPaneStart } from './shared/format-markdown.ts'
import { findLineStart, getLinePrefix, getTextBelow, isAloneOnLine } from './shared/lines.ts'
import { describePodiumTag } from './shared/podium-tags.ts'
import {
  getTabNames,
  getTagImage,
  getTagInlineText,
  getTagSentences,
  getTagTitle,
  parseTagArguments,
} from './shared/tag-arguments.ts'

const VALUE = '"[^"]*"|\'[^\']*\'|\\{(?:[^{}]|\\{(?:[^{}]|\\{[^{}]*\\})*\\})*\\}|[^\\s"\'=<>`{}]+'
/** An MDX or Vue component tag, possibly spanning several lines. */
const RE_COMPONENT = new RegExp(
  `<(/?)([A-Z][\\w.]*|[a-z][a-z0-9]*(?:-[a-z0-9]+)+)((?:\\s+(?:\\{\\.\\.\\.[^{}]*\\}|[@:#]?[\\w.:-]+(?:=(?:${VALUE}))?))*)\\s*(/?)>`,
  'g',
)
/** Docusaurus imports of other pages as components. */
const RE_IMPORT = /^import[ \t]+(\w+)[ \t]+from[ \t]+["']([^"'\n]+\.mdx?)["']/gm
/** The first child of a player such as `<SlidevVideo>`. Those of a picture have a `srcset`. */
const RE_MEDIA_SOURCE = /^\s*<source\s(?:[^<>]*\s)?src=/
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
  const line = findLineStart(text, start)
  const above = findLineStart(text, line - 1)
  return /^(?: {4,}|\t+)$/.test(text.slice(line, start)) && /^[ \t]*<\/?[A-Z]/.test(text.slice(above, line))
    ? line
    : start
}

/**
 * Removes component tags, keeping their children and any title or text prop. `Vec<String>` and `<your-token>` stay
 * text, because they have no closing tag and no props.
 */
function getComponentEdits({ text, codeAt, lineAt, collected, findComponent }: TagContext): TextEdit[] {
  const codeWithoutTagsAt = createCodeLookupWithoutTags(text, codeAt)
  const files = new Map([...text.matchAll(RE_IMPORT)].map(([, name, path]) => [name!, path!.replace(/^@site\//, '/')]))
  const closed = new Set([...text.matchAll(/<\/([A-Z][\w.-]*)\s*>/gi)].map(([, name]) => name!))
  const opened = new Set([...text.matchAll(/<([A-Z][\w.-]*)/gi)].map(([, name]) => name!))
  let tabNames: string[] = []
  let openPlayer: string | undefined

  return [...text.matchAll(RE_COMPONENT)].flatMap((match): TextEdit[] => {
    const [tag, slash, name = '', attributes = '', isSelfClosing] = match
    const isUsed = slash ? opened.has(name) : isSelfClosing || /=/.test(attributes) || closed.has(name)
    if (isElement(name) || !isUsed || codeWithoutTagsAt(match.index) !== undefined) return []

    const start = findStartWithIndent(text, match.index)
    const end = match.index + tag.length
    const isAlone = isAloneOnLine(text, start, end)
    const replaceWith = (replacement: string): TextEdit[] => [{ start, end, replacement }]
    if (slash && name === openPlayer) {
      openPlayer = undefined
      return replaceWith('</video>')
    }
    if (slash) return replaceWith(isAlone && RE_PANE_GROUP.test(name) ? PANES_END : '')

    if (!isSelfClosing && RE_MEDIA_SOURCE.test(text.slice(end, end + 200))) {
      openPlayer = name
      return replaceWith(`<video${attributes}>`)
    }

    const line = lineAt(start)
    const args = parseTagArguments(attributes)
    const address = files.get(name)
    if (address !== undefined && isSelfClosing && isAlone)
      return replaceWith(collectInclude(collected, { address, options: listTagOptions(args, address), tag, line }))

    const message = describePodiumTag(name, args, findComponent)
    if (message && !isInHtmlComment(text, match.index)) collected.componentProblems.push({ line, message })

    const image = getTagImage(args)
    if (image !== undefined) return replaceWith(image)
    if (isSelfClosing)
      return replaceWith((isAlone ? getTagSentences(args).join(' ') : '') || (getTagInlineText(name, args) ?? ''))

    if (RE_PANE_GROUP.test(name)) tabNames = getTabNames(args)
    if (RE_PANE.test(name) && isAlone)
      return replaceWith(formatPaneStart(getTagTitle(args) ?? args.named.get('value') ?? tabNames.shift() ?? ''))

    const opensLine = getLinePrefix(text, start).trim() === ''
    const title = opensLine && !RE_PANE_GROUP.test(name) ? getTagTitle(args) : undefined
    if (title === undefined) return replaceWith('')
    return replaceWith(isAlone ? formatBoldTitle(title, text.slice(end, end + 200)) : `**${title}** `)
  })
}

/** All-uppercase names are old-style HTML. */
function isElement(name: string): boolean {
  const isUppercase = /^[A-Z][A-Z0-9]*$/.test(name)
  return elements.has(name) || (isUppercase && (name.length === 1 || elements.has(name.toLowerCase())))
}

const RE_LONE_TAG = /^[ \t]*<\/?[A-Z][^<>\n]*>[ \t]*$/gm

/**
 * Creates a code lookup that ignores component tags: `<Steps>` directly above a list would make the list HTML and its
 * nested content code.
 * @param body Markdown
 * @param inCode the code lookup for the text with its tags
 */
function createCodeLookupWithoutTags(body: string, inCode: SpanLookup): SpanLookup {
  const bare = body.replace(RE_LONE_TAG, tag => ' '.repeat(tag.length))
  const inBare = bare === body ? inCode : createCodeLookup(bare, 'parsed')
  return offset => (inBare(offset) === undefined ? undefined : inCode(offset))
}

const RE_FENCE = /^[ \t]*(`{3,}|~{3,})/
const RE_OPENING = /^([ \t]*)<([A-Z][\w.]*)(?:\s[^<>\n]*)?(?<!\/)>[ \t]*$/
/** Detects components with indented content. */
const RE_INDENTED_COMPONENT = /^[ \t]*<[A-Z][^<>\n]*>[ \t]*\n[ \t]+\S/m

/**
 * Outdents a component's content to the level of its tag. Indentation is insignificant in MDX, but creates code blocks
 * in Markdown.
 */
function outdentComponentContent(text: string): string {
  const lines = text.split('\n')
  const remainingClosings = new Map<string, number>()
  lines.forEach(line => countClosing(line, remainingClosings, 1))
  const open: { name: string; strip: number }[] = []
  let strip = 0
  let fence = ''
  return lines
    .map((line, at) => {
      countClosing(line, remainingClosings, -1)
      const closed = open.at(-1)
      if (fence === '' && closed && line.trim() === `</${closed.name}>`) {
        open.pop()
        strip -= closed.strip
        return outdent(line, strip)
      }
      const marker = RE_FENCE.exec(line)?.[1]
      if (marker !== undefined) fence = fence === '' ? marker : line.trim() === fence ? '' : fence
      const [, indent = '', name] = fence === '' ? (RE_OPENING.exec(line) ?? []) : []
      const moved = outdent(line, strip)
      if (name !== undefined && (remainingClosings.get(name) ?? 0) > 0) {
        const next = getTextBelow(lines, at, 9)
        const extraIndent = Math.max(0, /^[ \t]*/.exec(next)![0].length - indent.length)
        open.push({ name, strip: extraIndent })
        strip += extraIndent
      }
      return moved
    })
    .join('\n')
}

function countClosing(line: string, remainingClosings: Map<string, number>, delta: number): void {
  const name = /^[ \t]*<\/([A-Z][\w.]*)>[ \t]*$/.exec(line)?.[1]
  if (name !== undefined) remainingClosings.set(name, (remainingClosings.get(name) ?? 0) + delta)
}

function outdent(line: string, strip: number): string {
  return strip === 0 ? line : line.slice(Math.min(strip, /^[ \t]*/.exec(line)![0].length))
}

/** Components of MDX and Vue. To CommonMark they are HTML, whose tags it doesn't show either. */
export const components: Syntax = {
  blocks: [{ detect: RE_INDENTED_COMPONENT, rewrite: outdentComponentContent }],
  tags: getComponentEdits,
}
