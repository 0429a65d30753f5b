import type { Nodes as Hast } from 'hast'
import type * as MarkdownExit from 'markdown-exit'
import { createRequire } from 'node:module'
import { raw } from 'hast-util-raw'
import { parse } from 'vue/compiler-sfc'
import { toSubscript, toSuperscript } from '../../src/model/superscripts-and-subscripts.ts'
import { renderFormula } from '../../src/text/math/render-formula.ts'

const requireFromSlidev = createRequire(import.meta.resolve('@slidev/cli'))
/** Slidev renders slides with this plugin, which has its own versions of the parser and of the component rules. */
const requireFromPlugin = createRequire(requireFromSlidev.resolve('unplugin-vue-markdown'))

/** Slidev's own Markdown parsers and settings for slides and for notes. */
const slideMarkdown = (requireFromPlugin('markdown-exit') as typeof MarkdownExit).createMarkdownExit({
  html: true,
  xhtmlOut: true,
  linkify: true,
  typographer: true,
  quotes: '""\'\'',
})
slideMarkdown.use(requireFromPlugin('@mdit-vue/plugin-component').componentPlugin)
slideMarkdown.linkify.set({ fuzzyLink: true })

const noteMarkdown = (requireFromSlidev('markdown-exit') as typeof MarkdownExit).createMarkdownExit({ html: true })

const RE_SLOT = /^::\s*([\w.\-:]+)\s*::\s*$/

/** Slidev's slot syntax: a line of its own, wherever a block can start. */
slideMarkdown.block.ruler.before(
  'fence',
  'slot',
  (state, line, _, silent) => {
    if (state.sCount[line]! - state.blkIndent > 0) return false
    const match = RE_SLOT.exec(state.src.slice(state.bMarks[line]! + state.tShift[line]!, state.eMarks[line]))
    if (!match) return false
    if (!silent) {
      state.env.slots.push(match[1])
      state.line = line + 1
    }
    return true
  },
  { alt: ['paragraph', 'reference', 'blockquote', 'list'] },
)

/**
 * Renders Slidev's math as plain text: inline between dollars without inner whitespace, or on its own line between
 * `$$`.
 */
for (const markdown of [slideMarkdown, noteMarkdown]) {
  markdown.inline.ruler.after('escape', 'formula', (state, silent) => {
    const match = /^\$(?=\S)((?:\\.|[^\\$])*)(?<=\S)\$(?!\d)/.exec(state.src.slice(state.pos))
    if (!match) return false
    if (!silent) state.push('formula', '', 0).content = match[1]!
    state.pos += match[0].length
    return true
  })
  markdown.block.ruler.after(
    'blockquote',
    'formula',
    (state, line, _, silent) => {
      const match = /^\$\$ (.*) \$\$$/.exec(
        state.src.slice(state.bMarks[line]! + state.tShift[line]!, state.eMarks[line]),
      )
      if (match && !silent) {
        state.push('formula', '', 0).content = match[1]!
        state.line = line + 1
      }
      return match !== null
    },
    { alt: ['paragraph', 'reference', 'blockquote', 'list'] },
  )
  markdown.renderer.rules.formula = (tokens, i) => {
    const { words } = renderFormula({ tex: tokens[i]!.content, isDisplay: false, source: '' }, new Map())!
    return `<span>${words.replace(/[&<>{}]/g, char => `&#${char.charCodeAt(0)};`)}</span>`
  }
}

const ELEMENTS = new Set([
  'p',
  'h1',
  'h2',
  'ul',
  'ol',
  'li',
  'blockquote',
  'pre',
  'code',
  'table',
  'thead',
  'tbody',
  'tr',
  'th',
  'td',
  'em',
  'strong',
  'del',
  's',
  'a',
  'br',
  'sup',
  'sub',
  'ruby',
  'rt',
  'rp',
  'img',
  'span',
])
const ATTRIBUTES = new Set(['href', 'src', 'alt', 'width', 'height', 'class', 'style', 'start', 'colspan', 'rowspan'])

interface VueNode {
  type: number
  tag?: string
  content?: unknown
  children?: VueNode[]
  props?: { type: number; name: string; value?: { content: string } }[]
  loc: { source: string }
}

/** Returns the HTML that Slidev passes to Vue, and adds the names of the slide's slots to `slots`. */
export function renderSlideHtml(content: string, slots: string[] = []): Promise<string> {
  return slideMarkdown.renderAsync(content, { slots })
}

/** Compiles a slide's body with Vue. Returns its text, and in `live` anything other than text and allowed elements. */
export async function renderSlideContent(content: string): Promise<{ text: string; live: string[]; slots: string[] }> {
  const slots: string[] = []
  const html = escapeCode(await renderSlideHtml(content, slots))
  const { descriptor, errors } = parse(`<template>${html}</template>`, { ignoreEmpty: false, sourceMap: false })
  const live = errors.map(error => `error: ${error.message}`)
  if (descriptor.scriptSetup || descriptor.script || descriptor.styles.length > 0 || descriptor.customBlocks.length > 0)
    live.push('a block outside the template')
  let text = ''
  const walk = (node: VueNode) => {
    if (node.type === 2) text += node.content as string
    else if (node.type === 5) live.push(`interpolation: ${node.loc.source}`)
    else if (node.type === 3) live.push(`comment: ${node.loc.source}`)
    if (node.type !== 1) {
      return
    }
    const isFootnoteList = node.loc.source.startsWith('<div class="slide-footnotes">')
    if (!ELEMENTS.has(node.tag!) && !isFootnoteList) live.push(`element: ${node.loc.source.slice(0, 80)}`)
    for (const prop of node.props ?? []) {
      if (prop.type === 7 && prop.name !== 'pre') live.push(`directive: ${prop.name}`)
      if (prop.type === 6 && !ATTRIBUTES.has(prop.name) && prop.name !== 'v-pre') live.push(`attribute: ${prop.name}`)
      if (prop.name === 'href' && !/^(?:https?:|mailto:|tel:|\/)/i.test(prop.value?.content ?? ''))
        live.push(`address: ${prop.value?.content}`)
      if (prop.name === 'src' && !prop.value?.content.startsWith('./images/'))
        live.push(`source: ${prop.value?.content}`)
    }
    if (node.tag === 'br') text += ' '
    const isFootnote = node.props?.some(({ value }) => value?.content === 'footnote')
    // A footnote's number is not part of the article's text.
    if (isFootnote) return
    if (node.tag === 'sup' || node.tag === 'sub') {
      const before = text
      text = ''
      node.children?.forEach(walk)
      text = before + (node.tag === 'sup' ? toSuperscript : toSubscript)(text)
      return
    }
    node.children?.forEach(walk)
  }
  ;(descriptor.template?.ast?.children as unknown as VueNode[] | undefined)?.forEach(walk)
  return { text, live, slots }
}

/** Escapes code as Slidev does before passing it to Vue. */
function escapeCode(html: string): string {
  return html
    .replace(/<code(?: class="[^"]*")?>[\s\S]*?<\/code>/g, code => code.replace(/\{\{/g, '&lbrace;&lbrace;'))
    .replace(/<code>/g, '<code v-pre>')
}

/** Renders speaker notes. Returns their text, and in `live` anything other than text and allowed elements. */
export function renderNotesContent(note: string): { text: string; live: string[] } {
  const tree = raw({
    type: 'root',
    children: [{ type: 'raw', value: noteMarkdown.render(note.replace(/\[click(?::\d+)?\]/gi, '')) }],
  } as unknown as Hast)
  return { text: getVisibleText(tree), live: findActiveContent(tree) }
}

function findActiveContent(node: Hast): string[] {
  if (node.type === 'comment' || node.type === 'doctype') return [node.type]
  const found: string[] = []
  if (node.type === 'element') {
    if (!ELEMENTS.has(node.tagName) || node.tagName === 'img') found.push(`element: ${node.tagName}`)
    for (const [name, value] of Object.entries(node.properties)) {
      if (!ATTRIBUTES.has(name === 'className' ? 'class' : name)) found.push(`attribute: ${name}`)
      if (name === 'href' && !/^(?:https?:|mailto:|tel:|\/)/i.test(String(value))) found.push(`address: ${value}`)
    }
  }
  return [...found, ...('children' in node ? node.children.flatMap(child => findActiveContent(child as Hast)) : [])]
}

/** Returns the text that a browser would show for an HTML tree. */
export function getVisibleText(node: Hast): string {
  if (node.type === 'element' && ['script', 'style'].includes(node.tagName)) return ''
  if (node.type === 'text') return node.value
  if (node.type === 'element' && node.tagName === 'br') return ' '
  if (node.type === 'element' && node.properties.className?.toString() === 'footnote') return ''
  if (node.type === 'element' && (node.tagName === 'sup' || node.tagName === 'sub'))
    return (node.tagName === 'sup' ? toSuperscript : toSubscript)(
      node.children.map(child => getVisibleText(child as Hast)).join(''),
    )
  return 'children' in node ? node.children.map(child => getVisibleText(child as Hast)).join('') : ''
}

/** Removes whitespace and control characters, and undoes typographic replacements. */
export function normalizeText(text: string): string {
  return text
    // oxlint-disable-next-line no-control-regex
    .replace(/[\s\u0000-\u001F\u007F]+/g, '')
    .replace(/–/g, '--')
    .replace(/—/g, '---')
    .replace(/…/g, '...')
    .replace(/’/g, "'")
    .replace(/©/g, '(c)')
    .replace(/™/g, '(tm)')
    .replace(/®/g, '(r)')
}
