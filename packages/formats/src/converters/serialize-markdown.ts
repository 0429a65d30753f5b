import type { Code, Emphasis, Html, Parents, Root, RootContent, Text } from 'mdast'
import type { Handle, Info, Options, State, Unsafe } from 'mdast-util-to-markdown'
import { defaultHandlers, toMarkdown } from 'mdast-util-to-markdown'
import remarkGfm from 'remark-gfm'
import { unified } from 'unified'
import { hasMergedCells, RE_SPEAKER_LINE, separateNestedList, toPlainText } from '#compiler/source'
/** Serializes imported content so that its text stays text in every Markdown dialect that the compiler reads. */
import { serializeMergedTable } from './serialize-merged-table.ts'

/** Text that would be read as math, a comment, a template tag, an emoji code or another tool's markup. */
const DIALECT_SYNTAX: Unsafe[] = [
  ...[...'$\\{^~|'].map(character => ({ character })),
  { character: '%', after: '[%>]' },
  { character: '=', after: '=' },
  { character: '+', after: '\\+' },
  { character: ':', after: '[\\w+-]*:' },
  { character: '@', after: '[a-z]+\\b(?!\\.)' },
  { character: '-', after: '-' },
  { character: '-', after: '>', atBreak: true },
  ...[...'?!%:./'].map(character => ({ character, atBreak: true })),
].map(pattern => ({ ...pattern, inConstruct: 'phrasing' }))

/** Dialect rules ignore backslash escapes, and `\[` and `\(` open a formula, so these become character references. */
const ENCODED = [...'$\\{^~%=+:@-?!/[]()<`']
/** The bracket of `[12]` or `[3, 4]`, unless a link or attributes could follow. */
const RE_CITATION = /&#x5B;(?=\d[\d, –]*\](?![([:{]))/g
const RE_INCLUDE = /\{\{#|-8<-|[!*]\}\s*?$/m
const RE_MARKER = /\bslide: ?(?:hide|skip)\b|<!-- ?(?:note|script):|%% [^\n]{1,500} %%/i
const PUBLIC_DIRECTIVE: Html = { type: 'html', value: '<!-- slide: public -->' }

function serializeText(node: Text, _: Parents | undefined, state: State, info: Info): string {
  const text = state.safe(node.value, { ...info, encode: ENCODED })
  return `${text}${info.after}`.replace(RE_CITATION, '[').slice(0, -info.after.length || undefined)
}

/** Also escapes the colon of "Note:" and "Speaker notes:", which may follow the label's bold. */
function serializePublicText(node: Text, parent: Parents | undefined, state: State, info: Info): string {
  const text = serializeText(node, parent, state, info)
  const [first, second] = parent?.children ?? []
  const line = node === second && first?.type === 'strong' ? toPlainText(first) + text : text
  const isLabel = RE_SPEAKER_LINE.test(line) || /^\s*notes?\s?:/i.test(text)
  return isLabel ? text.replace(':', '\\:') : text
}

/** Without `literal`, a line that looks like an include would publish one of the author's files. */
function serializeCode(node: Code, parent: Parents | undefined, state: State, info: Info): string {
  const meta = node.meta ?? (RE_INCLUDE.test(node.value) ? 'literal' : undefined)
  return defaultHandlers.code({ ...node, meta, lang: node.lang || (meta && 'text') }, parent, state, info)
}

/** Uses the Markdown delimiter between spaces, where it is unambiguous, and otherwise the HTML element. */
function createMarkHandler(defaultElement: string, delimiter?: string): Handle {
  const handle = (node: Emphasis, _: Parents | undefined, state: State, info: Info) => {
    const content = state.containerPhrasing(node, { ...info, before: '>', after: '<' })
    const element = node.data?.hName ?? defaultElement
    const isUnambiguous =
      /^[\p{L}\p{N}](?:[^*]*[\p{L}\p{N}.:?!])?$/u.test(content) &&
      /(?:^|\s)$/.test(info.before) &&
      /^(?:$|[\s.,;])/.test(info.after)
    return delimiter && element === defaultElement && isUnambiguous
      ? `${delimiter}${content}${delimiter}`
      : `<${element}>${content}</${element}>`
  }
  return Object.assign(handle, { peek: () => '<' })
}

/** `$…$` isn't a formula next to a word or another formula, and may be a price if a digit follows. GitHub's form always is. */
function serializeHtml({ value }: Html, _: Parents | undefined, __: State, { before, after }: Info): string {
  const [, tex] = /^\$([^$`].*)\$$/s.exec(value) ?? []
  const isAmbiguous = /[\p{L}\p{N}$]$/u.test(before) || /^[\p{L}\p{N}$]/u.test(after) || /^\d.*\s/.test(tex ?? '')
  return tex && isAmbiguous ? `$\`${tex}\`$` : value
}

/** With `hasNoteLabels`, a line such as "Speaker notes:" starts the author's notes. */
export function serializeImported(children: RootContent[], { hasNoteLabels = false } = {}): string {
  const gfm = unified().use(remarkGfm, { tablePipeAlign: false }).freeze().data('toMarkdownExtensions')
  const root: Root = {
    type: 'root',
    children: children.map(block =>
      block.type === 'table' && hasMergedCells(block) ? { type: 'html', value: serializeMergedTable(block) } : block,
    ),
  }
  return toMarkdown(root, {
    bullet: '-',
    extensions: gfm?.flat() as Options[],
    unsafe: DIALECT_SYNTAX,
    join: [separateNestedList],
    handlers: {
      text: hasNoteLabels ? serializeText : serializePublicText,
      html: Object.assign(serializeHtml, { peek: ({ value }: Html) => value.charAt(0) }),
      code: serializeCode,
      break: () => '<br>',
      strong: createMarkHandler('strong', '**'),
      emphasis: createMarkHandler('em', '*'),
      delete: createMarkHandler('del'),
    },
  })
}

/**
 * Serializes what its original showed to everyone. A marker in that text is an example, so its block gets
 * `slide: public`. A title such as "Instructor notes" still stops the outputs.
 */
export function serializeShown(children: RootContent[]): string {
  const hasMarker = (block: RootContent) =>
    block.type !== 'html' && RE_MARKER.test(block.type === 'code' ? block.value : toPlainText(block))
  return serializeImported(children.flatMap(block => (hasMarker(block) ? [PUBLIC_DIRECTIVE, block] : block)))
}

/** Returns '' if no field has a value. */
export function formatFrontmatter(fields: Record<string, string | undefined>): string {
  const lines = Object.entries(fields).flatMap(([key, value]) => (value ? `${key}: ${JSON.stringify(value)}\n` : []))
  return lines.length > 0 ? `---\n${lines.join('')}---\n\n` : ''
}
