import type { HiddenSpan, Span } from '../scanner/spans.ts'
import { createSearch, RE_BLANK_LINE, RE_NEXT_HEADING } from '../scanner/spans.ts'
import { hasHidingAttribute } from './hiding-attributes.ts'

/** Captures the slash of an end tag, the name and the attributes. */
const RE_TAG = /<(\/?)([a-z][\w.-]*)(?=[\s/>])((?:"[^"]*"|'[^']*'|[^<>"'])*)>/gi
const RE_VUE_DIRECTIVE = /\s(?:#|v-)/
const VOID_ELEMENTS = new Set(['img', 'br', 'hr', 'input', 'source', 'embed'])
/** Elements whose end tag HTML allows you to omit. */
const OPTIONAL_END = new Set(['p', 'li', 'dt', 'dd', 'tr', 'td', 'th'])
const PARENT_END_TAG = '</(?:[uod]l|table|div)>'
const CONTAINERS = new Set(['div', 'span', 'section', 'article', 'aside', 'details', 'figure', 'table', 'ul', 'ol'])

interface StartTag extends Span {
  isHidden: boolean
}

/** Finds the HTML elements that a browser wouldn't show, in a text with its code and comments masked. */
export function findHiddenElements(text: string): HiddenSpan[] {
  const spans: HiddenSpan[] = []
  const openByName = new Map<string, StartTag[]>()

  for (const { 0: tag, 1: slash, 2: tagName = '', 3: attributes = '', index: start } of text.matchAll(RE_TAG)) {
    const name = tagName.toLowerCase()
    const end = start + tag.length
    const open = openByName.get(name) ?? []
    openByName.set(name, open)

    if (slash) {
      const element = open.pop()
      if (element?.isHidden) spans.push({ start: element.start, end, marker: `<${name}>` })
      continue
    }

    const isEscaped = text[start - 1] === '\\'
    if (isEscaped) continue

    const isHidden = isHiddenElement(name, attributes)
    const hasEndTag = !VOID_ELEMENTS.has(name) && !tag.endsWith('/>')
    if (hasEndTag) open.push({ start, end, isHidden })
    else if (isHidden) spans.push({ start, end })
  }

  const unclosed = [...openByName].flatMap(([name, open]) => closeHiddenElements(text, name, open))
  return [...spans, ...unclosed]
}

function isHiddenElement(name: string, attributes: string): boolean {
  if (hasHidingAttribute(attributes)) return true

  // `<template #slot>` and `<template v-if>` are Vue wrappers around visible content.
  return name === 'template' && !RE_VUE_DIRECTIVE.test(attributes)
}

/** Finds where the hidden elements without an end tag end. */
function closeHiddenElements(text: string, name: string, open: StartTag[]): HiddenSpan[] {
  const hidden = open.filter(({ isHidden }) => isHidden)

  if (OPTIONAL_END.has(name)) {
    const sibling = `<${name}[\\s>]`
    const findEnd = createSearch(text, new RegExp(`${sibling}|${PARENT_END_TAG}|${RE_BLANK_LINE.source}`, 'im'))
    return hidden.map(({ start, end }) => ({ start, end: findEnd(end)?.start ?? text.length }))
  }

  // Any other tag is probably a placeholder in a sentence, such as `<your hidden token>`.
  if (!CONTAINERS.has(name)) return []

  const findHeading = createSearch(text, RE_NEXT_HEADING)
  return hidden.map(({ start, end }) => ({ start, end: findHeading(end)?.start ?? text.length, unclosed: `<${name}>` }))
}
