import type { HiddenSpan, Span } from '../scanner/spans.ts'
import { createSearch, RE_BLANK_LINE, RE_NEXT_HEADING } from '../scanner/spans.ts'
import { hasHidingAttribute } from './hiding-attributes.ts'

const RE_TAG = /<(\/?)([a-z][\w.-]*)(?=[\s/>])((?:"[^"]*"|'[^']*'|[^<>"'])*)>/gi
const VOID_ELEMENTS = new Set(['img', 'br', 'hr', 'input', 'source', 'embed'])
/** Elements whose end tag HTML allows you to omit. */
const OPTIONAL_END = new Set(['p', 'li', 'dt', 'dd', 'tr', 'td', 'th'])
/** Any other unclosed tag is probably a placeholder in a sentence, such as `<your hidden token>`. */
const CONTAINERS = new Set(['div', 'span', 'section', 'article', 'aside', 'details', 'figure', 'table', 'ul', 'ol'])

interface OpenElement extends Span {
  name: string
  isHidden: boolean
}

function isHiddenElement(name: string, attributes: string): boolean {
  // `<template #slot>` and `<template v-if>` are Vue wrappers around visible content.
  return hasHidingAttribute(attributes) || (name === 'template' && !/\s(?:#|v-)/.test(attributes))
}

/** Finds the HTML elements that a browser wouldn't show, in a text with its code and comments masked. */
export function findHiddenElements(text: string): HiddenSpan[] {
  const spans: HiddenSpan[] = []
  const stacks = new Map<string, OpenElement[]>()
  for (const { 0: tag, 1: slash, 2: tagName = '', 3: attributes = '', index: start } of text.matchAll(RE_TAG)) {
    const name = tagName.toLowerCase()
    const end = start + tag.length
    const stack = stacks.get(name) ?? []
    stacks.set(name, stack)
    if (slash) {
      const element = stack.pop()
      if (element?.isHidden) spans.push({ start: element.start, end })
    } else if (text[start - 1] !== '\\') {
      const isHidden = isHiddenElement(name, attributes)
      if (!VOID_ELEMENTS.has(name) && !tag.endsWith('/>')) stack.push({ name, start, end, isHidden })
      else if (isHidden) spans.push({ start, end })
    }
  }
  return [...spans, ...[...stacks].flatMap(([name, stack]) => closeElements(text, name, stack))]
}

function closeElements(text: string, name: string, unclosed: OpenElement[]): HiddenSpan[] {
  const hidden = unclosed.filter(({ isHidden }) => isHidden)
  if (OPTIONAL_END.has(name)) {
    const implicitEnd = new RegExp(`<${name}[\\s>]|</(?:[uod]l|table|div)>|${RE_BLANK_LINE.source}`, 'im')
    const findEnd = createSearch(text, implicitEnd)
    return hidden.map(({ start, end }) => ({ start, end: findEnd(end)?.start ?? text.length }))
  }
  const findHeading = createSearch(text, RE_NEXT_HEADING)
  return CONTAINERS.has(name)
    ? hidden.map(({ start, end }) => ({ start, end: findHeading(end)?.start ?? text.length, unclosed: `<${name}>` }))
    : []
}
