/** CommonMark takes everything up to the next blank line for HTML, but authors write Markdown in and below a figure. */
import type { Html, Nodes, RootContent } from 'mdast'
import { rewriteTree } from '../../model/tree.ts'
import { parseMarkdown } from '../../parse/markdown/parse.ts'

const RE_FIGURE_TAG = /(<figcaption\b[^<>]*>[\s\S]*?<\/figcaption\s*>|<\/?figure\b[^<>]*>)/i
const RE_CAPTION = /^<figcaption\b[^<>]*>([\s\S]*)<\/figcaption\s*>$/i
const RE_CODE_TEXT = /(?<=<(?:code|kbd|samp|tt)\b[^<>]*>)[^<]+/gi
const RE_MARKDOWN_PUNCTUATION = /[\\`*_~[\]]/g

/** Splits a block of sanitized HTML at its figure tags, and parses the text between them. */
export function parseFigureMarkdown(block: Html): RootContent[] {
  const parts = block.value.split(RE_FIGURE_TAG)
  if (parts.length === 1) return [block]

  return parts.flatMap(value => parsePart(value) ?? { type: 'html', value })
}

/** Returns undefined for a part that is HTML. */
function parsePart(part: string): RootContent[] | undefined {
  const caption = RE_CAPTION.exec(part)?.[1]
  const blocks = parseText(caption ?? part)
  const [first] = blocks
  if (caption === undefined) return first?.type === 'html' ? undefined : blocks

  // A caption that starts with "1." is no list.
  return blocks.length === 1 && first?.type === 'paragraph' ? [{ ...first, data: { hName: 'figcaption' } }] : undefined
}

function parseText(text: string): RootContent[] {
  const markdown = text
    .trim()
    .replace(RE_CODE_TEXT, code => code.replace(RE_MARKDOWN_PUNCTUATION, mark => `&#${mark.charCodeAt(0)};`))
  return rewriteTree(parseMarkdown(markdown).children, { enter: unescapeCode })
}

/** The sanitizer has escaped unknown tags, also between backticks. */
function unescapeCode(node: Nodes): Nodes | undefined {
  return node.type === 'inlineCode' ? { ...node, value: node.value.replaceAll('&lt;', '<') } : undefined
}
