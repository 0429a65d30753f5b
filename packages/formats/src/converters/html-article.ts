import type { Element, Nodes as HtmlNodes, Root as HtmlRoot, Text } from 'hast'
import type { Handle, State } from 'hast-util-to-mdast'
import type { Html, Nodes, Parents, PhrasingContent, RootContent } from 'mdast'
import type { Formula } from './html-marks.ts'
import { defaultHandlers } from 'hast-util-to-mdast'
import { createText, resolveCodeLanguage } from '#compiler/source'
import { isLocalPath } from '#compiler/utils'
import { RE_FORMULA_MARK, RE_MARK, UNKNOWN_MARK } from './html-marks.ts'
import { convertTable, flattenBlocks } from './html-tables.ts'
import { convertHtmlTree, createInlineHtml, parseHtmlFragment } from './html-to-mdast.ts'
import { formatFrontmatter, serializeShown } from './serialize-markdown.ts'

const CONTAINERS = ['list', 'listItem', 'blockquote', 'footnoteDefinition']
const HIDE_START: Html = { type: 'html', value: '<!-- slide: hide start -->' }
const HIDE_END: Html = { type: 'html', value: '<!-- slide: hide end -->' }

function visitElements(node: HtmlNodes, visit: (element: Element, parent: Element) => void): void {
  for (const child of 'children' in node ? node.children : []) {
    if (child.type === 'element') visit(child, node as Element)
    visitElements(child, visit)
  }
}

function mayBeFootnote({ tagName, properties }: Element): boolean {
  return tagName === 'li' || (/^(?:div|aside|p)$/.test(tagName) && /^(?:fn|foot)\D*\d/i.test(String(properties.id)))
}

/** A footnote is a block to which a superscript links, or a sidenote. */
function markListedFootnotes(root: HtmlRoot): void {
  const items = new Map<unknown, Element>()
  visitElements(root, element => mayBeFootnote(element) && items.set(`#${element.properties.id}`, element))

  const notes = new Map<Element, Element>()
  visitElements(root, (link, parent) => {
    const isSidenote = link.tagName === 'span' && String(link.properties.className) === 'sidenote'
    const item = isSidenote ? link : link.tagName === 'a' && items.get(link.properties.href)
    const isRaised = parent.tagName === 'sup' || (link.children[0] as Element | undefined)?.tagName === 'sup'
    if (!item || !(isRaised || isSidenote)) return

    const note = notes.get(item) ?? { ...item, tagName: 'note-text', properties: { label: String(notes.size + 1) } }
    notes.set(item, note)
    Object.assign(item, { children: [] })
    Object.assign(link, { tagName: 'note-sign', properties: note.properties, children: [] })
  })
  root.children = [...root.children, ...notes.values()]
}

/** TeX is written as it is, so it must have no comment, and nothing that could end it or start other markup. */
function formatTex({ tex, isDisplay }: Formula, isInTable: boolean): string {
  const safe = tex
    .replace(/\\.|%.*/g, match => (match.startsWith('%') ? '' : match))
    .replace(/(?<!\\)\$([^$]*)\$/g, String.raw`\($1\)`)
    .replace(/(?<!\\)\$|`/g, '')
    .replace(/<(?=\S)|\{(?=[{#/])/g, '$& ')
    .replace(/\s+/g, ' ')
    .trim()
  if (isInTable) return `$${safe.replaceAll('\\|', '\\Vert ').replaceAll('|', '\\vert ').trim()}$`
  return isDisplay ? `$$${safe}$$` : `$${safe}$`
}

function convertText({ inTable }: State, { value }: Text, formulas: Formula[]): PhrasingContent[] {
  return value.split(RE_FORMULA_MARK).map((part, index) => {
    const formula = index % 2 === 1 && formulas[Number(part)]
    return formula ? createInlineHtml(formatTex(formula, inTable)) : createText(part)
  })
}

function convertLink(state: State, link: Element): RootContent[] {
  const url = String(link.properties.href ?? '')
  const children = state.all(link) as PhrasingContent[]
  const text = children.map(child => (child.type === 'text' ? child.value : '')).join('')

  // Links from a footnote back to the text, from a heading to itself, and to the top of the page.
  if (url.startsWith('#') && /^(?:[#¶§^↑⇡↓⇣]|↩\p{Variation_Selector}?)$/u.test(text.trim())) return []
  const isImageOnly = !text.trim() && children.every(({ type }) => type === 'image' || type === 'text')
  return !url || url.startsWith('#') || isImageOnly ? children : [{ type: 'link', url, children }]
}

function convertImage(_: State, { properties: { src, alt = '' } }: Element): RootContent {
  const text = String(alt).replace(/\s+/g, ' ').trim()
  const mark = text.includes(UNKNOWN_MARK) ? UNKNOWN_MARK : ''
  // Word processors write an image's path as its alt text.
  return { type: 'image', url: String(src), alt: isLocalPath(text.replace(mark, '')) ? mark : text }
}

function convertCode(state: State, pre: Element): RootContent {
  const code = defaultHandlers.pre(state, pre)
  if (state.inTable) return { type: 'inlineCode', value: code.value.replace(/\s+/g, ' ') }

  const names = [...pre.children.filter(node => (node as Element).tagName === 'code'), pre].flatMap(node => {
    const { dataLang = [], className = [] } = (node as Element).properties ?? {}
    return [dataLang, className].flat()
  })
  // A name such as `exercise` would make it something other than code.
  const languages = names.map(name => resolveCodeLanguage(String(name)))
  return { ...code, lang: languages.find(language => language && language !== 'text') }
}

/** An italic line below an image is its caption. */
function convertCaption(state: State, caption: Element): RootContent[] {
  const children = flattenBlocks(state.toFlow(state.all(caption)))
  return children.length > 0 ? [{ type: 'paragraph', children: [{ type: 'emphasis', children }] }] : []
}

const HANDLERS = {
  a: convertLink,
  img: convertImage,
  pre: convertCode,
  table: convertTable,
  figcaption: convertCaption,
}

function isBlank(node: Nodes): boolean {
  if (node.type === 'text') return node.value.trim() === ''
  return 'children' in node ? (node.children as Nodes[]).every(isBlank) : node.type === 'break'
}

/** Removes the lists and headings whose content was left out or moved, and rules that then separate nothing. */
function removeEmptyBlocks(parent: Parents): void {
  const children = (parent.children as Nodes[]).filter(node => {
    if (CONTAINERS.includes(node.type)) removeEmptyBlocks(node as Parents)
    return !isBlank(node)
  })

  const isText = ({ type }: Nodes) => type !== 'thematicBreak' && type !== 'footnoteDefinition'
  const first = children.findIndex(isText)
  const last = children.findLastIndex(isText)
  const separates = (index: number) => index > first && index < last && children[index - 1]!.type !== 'thematicBreak'
  Object.assign(parent, {
    children: children.filter(({ type }, index) => type !== 'thematicBreak' || separates(index)),
  })
}

/** Removes the marks from a block, and returns whether it had one for content that may be hidden. */
function removeMarks(node: Nodes): boolean {
  if ('children' in node) return (node.children as Nodes[]).map(removeMarks).includes(true)

  const field = node.type === 'image' ? 'alt' : 'value'
  const text = (node as { alt?: string; value?: string })[field] ?? ''
  if (text) Object.assign(node, { [field]: text.replace(RE_MARK, '') })
  return text.includes(UNKNOWN_MARK)
}

function isAllUnknown(node: Nodes): boolean {
  return CONTAINERS.includes(node.type)
    ? (node as Parents).children.every(isAllUnknown)
    : JSON.stringify(node).includes(UNKNOWN_MARK)
}

/** Puts a hidden range around each run of blocks that the page may not show. */
function hideUnknownBlocks(parent: Parents): void {
  const children: Nodes[] = []

  for (const node of parent.children) {
    const canWrap = node.type !== 'listItem' && node.type !== 'footnoteDefinition'
    if (CONTAINERS.includes(node.type) && !(canWrap && isAllUnknown(node))) {
      hideUnknownBlocks(node as Parents)
      children.push(node)
    } else if (!removeMarks(node)) {
      children.push(node)
    } else {
      if (children.at(-1) === HIDE_END) children.pop()
      else children.push(HIDE_START)
      children.push(node, HIDE_END)
    }
  }

  Object.assign(parent, { children })
  if (parent.type === 'listItem' && children.includes(HIDE_END)) parent.spread = true
}

/** In a paragraph with text, `$$…$$` would be shown inline. */
function separateDisplayFormulas(parent: Parents): void {
  const isFormula = (node?: Nodes) => node?.type === 'html' && node.value.startsWith('$$')

  const children = (parent.children as Nodes[]).flatMap((node): Nodes[] => {
    if (CONTAINERS.includes(node.type)) separateDisplayFormulas(node as Parents)
    if (node.type !== 'paragraph' || !node.children.some(isFormula)) return [node]

    const runs: PhrasingContent[][] = []
    for (const [index, child] of node.children.entries()) {
      const followsFormula = isFormula(node.children[index - 1])
      if (index === 0 || followsFormula || isFormula(child)) runs.push([])
      if (child.type === 'text' && followsFormula) child.value = child.value.trimStart()
      if (child.type === 'text' && isFormula(node.children[index + 1])) child.value = child.value.trimEnd()
      runs.at(-1)!.push(child)
    }
    return runs.map((run): Nodes => ({ type: 'paragraph', children: run })).filter(run => !isBlank(run))
  })
  Object.assign(parent, { children })
}

/** @param html has the marks of `html-marks.ts`, and only URLs that may be published */
export function convertWebArticle(
  html: string,
  formulas: Formula[],
  frontmatter: Record<string, string | undefined>,
): string {
  const page = parseHtmlFragment(html)
  markListedFootnotes(page)

  const tree = convertHtmlTree(page, {
    handlers: HANDLERS as Record<string, Handle>,
    nodeHandlers: { text: (state, text) => convertText(state, text as Text, formulas), comment: () => undefined },
  })
  removeEmptyBlocks(tree)
  hideUnknownBlocks(tree)
  separateDisplayFormulas(tree)
  return formatFrontmatter(frontmatter) + serializeShown(tree.children)
}
