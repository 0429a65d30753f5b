import type { Paragraph, RootContent } from 'mdast'
import type { TextEdit } from '../../text/apply-edits.ts'
import type { TreeContext } from '../context.ts'
import type { Dialect, LineContext, TagContext } from './dialect.ts'
import { createText, withData } from '../../model/nodes.ts'
import { rewriteTree } from '../../model/tree.ts'

const CALLOUT_START = String.raw`^[ \t]*<aside>\n[ \t]*`
/** An icon's alt text repeats its URL. */
const IMAGE_ICON = String.raw`<img src="(?<url>[^"\n]+)" alt="\k<url>" width="40px" />`
const EMOJI_ICON = String.raw`\p{Extended_Pictographic}[\p{Extended_Pictographic}\p{Emoji_Component}]{0,10}`

const RE_IMAGE_ICON = new RegExp(`(${CALLOUT_START})${IMAGE_ICON} ?`, 'gm')
/** Captures the indentation of the text that follows, unless it is a list or another block. */
const RE_LONE_EMOJI = new RegExp(
  String.raw`(${CALLOUT_START})(${EMOJI_ICON}) ?$(\n[ \t]*\n[ \t]*(?=\*{0,3}\p{L}))?`,
  'gmu',
)
const RE_CALLOUT_TAG = /^[ \t]*<\/?aside>[ \t]*$/

const RE_PROPERTY = /^[^\s:][^:]{0,49}: \S/
/** One such line is a property. Any other may be a sentence, such as "Note: bring a net". */
const RE_USUAL_PROPERTY =
  /^(?:(?:created|last edited)(?: time| by)?|updated|date|due(?: date)?|tags?|status|owner|assignee|type|category|priority): |: .{0,20}\d{4}.{0,20} \d{1,2}:\d\d(?: [AP]M)?$/i

/** Removes a callout's icon. An emoji alone on its line moves in front of the text. */
function removeIcons({ text, codeAt }: TagContext): TextEdit[] {
  const images = [...text.matchAll(RE_IMAGE_ICON)].map(match => ({ match, replacement: match[1]! }))
  const emojis = [...text.matchAll(RE_LONE_EMOJI)].map(match => {
    const [, opening, emoji, gap] = match
    return { match, replacement: gap ? `${opening}${gap}${emoji} ` : opening! }
  })

  return [...images, ...emojis]
    .filter(({ match }) => codeAt(match.index + match[0].indexOf('<')) === undefined)
    .map(({ match, replacement }) => ({ start: match.index, end: match.index + match[0].length, replacement }))
}

/** A callout has Markdown from its first line on, also where it is indented in a list. */
function unwrapCallout({ line }: LineContext): string | undefined {
  return RE_CALLOUT_TAG.test(line) ? '' : undefined
}

/** A value can have several lines. */
function hasProperties({ position }: Paragraph, text: string): boolean {
  const lines = text.slice(position?.start.offset, position?.end.offset).split('\n')
  const properties = lines.filter(line => RE_PROPERTY.test(line))

  if (properties[0] !== lines[0]) return false
  return properties.length > Math.max(1, lines.length / 2) || properties.some(line => RE_USUAL_PROPERTY.test(line))
}

function keepLineBreaks(paragraph: Paragraph): Paragraph {
  return rewriteTree(paragraph, {
    exit(node) {
      if (node.type !== 'text' || !node.value.includes('\n')) return undefined

      const lines = node.value.split('\n').map(line => createText(line))
      return lines.flatMap((line, index) => (index === 0 ? [line] : [{ type: 'break' as const }, line]))
    },
  })
}

/** Keeps the properties below a page's title off the slides, unless they are all that it has. */
function skipProperties(blocks: RootContent[], { text }: TreeContext): RootContent[] {
  const [title, properties, content] = blocks
  const isBelowTitle = title?.type === 'heading' && title.depth === 1 && properties?.type === 'paragraph'
  if (!isBelowTitle || !content || !hasProperties(properties, text)) return blocks

  return [
    withData(title, { isTitle: true }),
    withData(keepLineBreaks(properties), { skipped: true }),
    ...blocks.slice(2),
  ]
}

/** Pages that Notion exported. */
export const notion: Dialect = {
  name: 'notion',
  selectors: {
    fileName: / [\da-f]{32}\.md$/,
    markup: [
      new RegExp(`${CALLOUT_START}(?:${IMAGE_ICON}|${EMOJI_ICON})`, 'mu'),
      /^(?:Last edited (?:time|by): \S|(?:Created|Updated|Last edited)(?: time)?: [a-z]{3,9} \d\d?, \d{4} \d\d?:\d\d [AP]M$)/im,
      // A link to another exported page, or to a page's image.
      /%20[\da-f]{32}(?:\/|\.(?:md|csv)\))/,
    ],
  },
  tags: removeIcons,
  line: unwrapCallout,
  tree: skipProperties,
}
