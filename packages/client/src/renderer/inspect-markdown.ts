/** Lists the Markdown and HTML that the renderer draws as Slidev does. Anything that isn't listed needs Slidev. */
import type { Token } from 'markdown-exit'
import { parseMarkdown } from './render-markdown.ts'

export interface ComponentTag {
  name: string
  /** The names of its attributes, without the `:` of a binding. */
  props: string[]
  source: string
}

/** What a slide's Markdown needs from outside. */
export interface MarkdownNeeds {
  components: ComponentTag[]
  /** The URLs of its images and videos. */
  urls: string[]
  /** The languages of its code. */
  languages: string[]
}

interface Inspection extends MarkdownNeeds {
  openElements: string[]
}

const toSet = (names: string) => new Set(names.split(/\s+/))

/** Without `_open` and `_close`. These tokens have nothing to check. */
const PLAIN_TOKENS = toSet(`blockquote bullet_list code_inline display_formula em formula hardbreak heading hr link
  list_item ordered_list paragraph s softbreak strong table tbody td th thead tr`)
const INLINE_ELEMENTS = toSet('a b br code del em i img mark rp rt ruby s small span strong sub sup u video')
/** A browser would move them out of a paragraph, but Vue doesn't. */
const BLOCK_ELEMENTS = toSet('div p pre table tbody td th thead tr')
const VOID_ELEMENTS = toSet('br img')
const ATTRIBUTES = toSet(`alt aria-label colspan controls data-autoplay data-muted download height href loop muted
  playsinline poster preload rowspan src style v-pre width`)
/** Those in Podium's style sheets. Any other may be a UnoCSS utility. */
const CLASSES = toSet(`audio cell-image code-title footnote later-column light-ink list-marker missing-image plain
  slide-footnotes slidev-code tick`)

const RE_TOKEN_SUFFIX = /_(?:open|close)$/
/** `ts {1|4-6}{lines:true,startLine:12} podium-diff` */
const RE_FENCE_INFO = /^([\w-]*)(?: \{(?:[\d,|*-]|all)+\}(?:\{lines:true,startLine:\d+\})?)?(?: podium-diff)?$/
const RE_TAG = /<(\/?)([A-Z]\w*)((?:\s+[:\w-]+(?:="[^"]*"|='[^']*')?)*)\s*(\/?)>/gi
const RE_ATTRIBUTE = /([:\w-]+)(?:="([^"]*)"|='([^']*)')?/g
const RE_COMPONENT_NAME = /^[A-Z]/
const RE_TEMPLATE_SYNTAX = /<|\{\{/

function parseAttributes(source: string): [name: string, value: string][] {
  return Array.from(source.matchAll(RE_ATTRIBUTE), match => [match[1]!, match[2] ?? match[3] ?? ''])
}

function isJson(text: string): boolean {
  try {
    JSON.parse(text)
    return true
  } catch {
    return false
  }
}

function inspectComponent([source, , name, attributes, selfClosing]: RegExpExecArray, found: Inspection): boolean {
  const props = parseAttributes(attributes!)
  found.components.push({ name: name!, props: props.map(([prop]) => prop.replace(':', '')), source })

  // The renderer evaluates no expression.
  return selfClosing === '/' && props.every(([prop, value]) => !prop.startsWith(':') || isJson(value))
}

function inspectAttribute([name, value]: [string, string], found: Inspection): boolean {
  if (name === 'class') return value.split(' ').every(className => CLASSES.has(className))
  if (name === 'src' || name === 'poster') found.urls.push(value)

  const loadsFile = name === 'style' && value.includes('url(')
  return ATTRIBUTES.has(name) && !loadsFile
}

function inspectTag(tag: RegExpExecArray, isBlock: boolean, found: Inspection): boolean {
  const [, closing, name = '', attributes = '', selfClosing] = tag
  if (closing) return found.openElements.pop() === name
  if (RE_COMPONENT_NAME.test(name)) return inspectComponent(tag, found)
  if (!INLINE_ELEMENTS.has(name) && !(isBlock && BLOCK_ELEMENTS.has(name))) return false

  // Unlike Vue, a browser adds a missing `<tbody>`, and leaves `<div />` open.
  if (name === 'tr' && found.openElements.at(-1) === 'table') return false
  if (selfClosing && !VOID_ELEMENTS.has(name)) return false

  if (!VOID_ELEMENTS.has(name)) found.openElements.push(name)
  return parseAttributes(attributes).every(attribute => inspectAttribute(attribute, found))
}

function inspectHtml({ content, block }: Token, found: Inspection): boolean {
  if (RE_TEMPLATE_SYNTAX.test(content.replace(RE_TAG, ' '))) return false
  return [...content.matchAll(RE_TAG)].every(tag => inspectTag(tag, block, found))
}

function inspectFence({ info }: Token, found: Inspection): boolean {
  const match = RE_FENCE_INFO.exec(info.trim())
  if (match?.[1]) found.languages.push(match[1])
  return match !== null
}

function inspectToken(token: Token, previous: Token | undefined, found: Inspection): boolean {
  switch (token.type) {
    case 'inline':
      return inspectTokens(token.children ?? [], found)
    case 'text':
      return !token.content.includes('{{') || previous?.content.endsWith(' v-pre>') === true
    case 'html_block':
    case 'html_inline':
      return inspectHtml(token, found)
    case 'fence':
      return inspectFence(token, found)
    case 'image':
      return inspectAttribute(['src', String(token.attrGet('src'))], found)
    case 'slot':
      return token.level === 0 && found.openElements.length === 0
    default:
      return PLAIN_TOKENS.has(token.type.replace(RE_TOKEN_SUFFIX, ''))
  }
}

function inspectTokens(tokens: Token[], found: Inspection): boolean {
  return tokens.every((token, index) => inspectToken(token, tokens[index - 1], found))
}

/** Returns undefined if a slide's Markdown has anything that only Slidev draws. */
export function inspectMarkdown(content: string): MarkdownNeeds | undefined {
  const { tokens, hasUnknownSyntax } = parseMarkdown(content)
  const found: Inspection = { components: [], urls: [], languages: [], openElements: [] }
  if (hasUnknownSyntax || !inspectTokens(tokens, found)) return undefined

  const { openElements, ...needs } = found
  return openElements.length === 0 ? needs : undefined
}
