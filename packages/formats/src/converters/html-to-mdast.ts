/** The conversion that pasted HTML and web pages share. */
import type { Element, Root as HtmlRoot } from 'hast'
import type { Options, State } from 'hast-util-to-mdast'
import type { Nodes, PhrasingContent, Root } from 'mdast'
import { raw } from 'hast-util-raw'
import { toMdast } from 'hast-util-to-mdast'
import { toPlainText } from '#compiler/source'

/** Without its tag, an exponent in one of these would merge with a base in the same format. */
const FORMATTING = ['strong', 'emphasis', 'delete', 'inlineCode']

/** Without `hName`, the converter takes HTML for a block, and ends the paragraph. */
export function createInlineHtml(value: string): PhrasingContent {
  return { type: 'html', value, data: { hName: 'span' } }
}

/**
 * Converts subscripts and superscripts to Unicode (H₂O, 10⁹). Text without a Unicode form, such as the "er" of "1er",
 * keeps its tag.
 */
function convertScript(state: State, element: Element): PhrasingContent[] {
  const children = state.all(element) as PhrasingContent[]
  const { tagName } = element
  const text = toPlainText({ type: tagName === 'sup' ? 'superscript' : 'subscript', children })
  if (children.some(({ type }) => type !== 'text' && !FORMATTING.includes(type))) return children

  const hasUnicodeForm = children.every(({ type }) => type === 'text') && !/^[\^_]/.test(text)
  return hasUnicodeForm
    ? [{ type: 'text', value: text }]
    : [createInlineHtml(`<${tagName}>`), ...children, createInlineHtml(`</${tagName}>`)]
}

const getFootnoteLabel = ({ properties }: Element) => ({
  identifier: String(properties.label),
  label: String(properties.label),
})

const HANDLERS = {
  'sup': convertScript,
  'sub': convertScript,
  'note-sign': (_: State, sign: Element): Nodes => ({ type: 'footnoteReference', ...getFootnoteLabel(sign) }),
  'note-text': (state: State, note: Element): Nodes => ({
    type: 'footnoteDefinition',
    ...getFootnoteLabel(note),
    children: state.toFlow(state.all(note)) as never,
  }),
}

export function parseHtmlFragment(value: string): HtmlRoot {
  return raw({ type: 'root', children: [{ type: 'raw', value }] } as never) as HtmlRoot
}

/** `<note-sign>` becomes a footnote reference, and `<note-text>` the footnote with the same `label`. */
export function convertHtmlTree(tree: HtmlRoot, options: Options = {}): Root {
  return toMdast(tree, { ...options, handlers: { ...HANDLERS, ...options.handlers } as never }) as Root
}
