/** Finds the declarations that win for each element. */
import type { Options } from 'css-select'
import type { Declaration, StyleRule } from './read-stylesheets.ts'
import { compile } from 'css-select'
import { parseStyleAttribute } from './read-stylesheets.ts'

/** Values by property, with the winning one last. */
export type Style = Map<string, string>

interface IndexedRule {
  matches: (element: Element) => boolean
  declarations: Declaration[]
  specificity: number
  order: number
}

const UNLAYERED_SPECIFICITY = 1e9
const RE_ESCAPE = /\\(?:[\da-f]{1,6} ?|.)/gi
const RE_ARGUMENTS = /\[[^[\]]*\]|\([^()]*\)/g
/** States that no element has when the page opens. css-select knows only `:hover`. */
const RE_STATE = /(?<!\\):(?:focus(?:-within|-visible)?|target|popover-open)(?![\w-])/g
/** Attributes that act as a style, by property. */
const STYLE_ATTRIBUTES = {
  'color': ['font[color]', 'color'],
  'background-color': ['[bgcolor]', 'bgcolor'],
  'display': ['svg [display]', 'display'],
  'visibility': ['svg [visibility]', 'visibility'],
  'opacity': ['svg [opacity]', 'opacity'],
} as const

function computeSpecificity(selector: string): number {
  const plain = selector
    .replace(RE_ESCAPE, '_')
    .replace(/\[[^[\]]*\]/g, '._')
    .replace(/:where\([^()]*\)|:(?:is|not|has)(?=\()/g, '')
  const count = (pattern: RegExp) => plain.match(pattern)?.length ?? 0
  return count(/#/g) * 1e6 + count(/[.:]/g) * 1e3 + count(/(?:^|[\s(])[a-z]/gi)
}

/** Returns an ID, class or tag that every matching element has, so that no other element is tested. */
function findKey(selector: string): string {
  const plain = selector.replace(RE_ARGUMENTS, '').replace(RE_ARGUMENTS, '').replace(RE_ARGUMENTS, '')
  const subject = plain.split(/(?<!\\) /).at(-1)!
  const [key = '*'] = /[#.](?:[\w-]|\\\W)+(?=$|[#.:])/.exec(subject) ?? /^[a-z][\w-]*(?=$|[#.:])/i.exec(subject) ?? []
  return /[()]|\\[\da-f]/i.test(plain) ? '*' : key.replaceAll('\\', '').toLowerCase()
}

function listKeys(element: Element): string[] {
  const classes = element.getAttribute('class')?.match(/\S+/g) ?? []
  return ['*', element.localName, `#${element.id}`, ...classes.map(name => `.${name}`)].map(key => key.toLowerCase())
}

/** linkedom's own `matches` compiles the selector, and lists the siblings, on each call. */
function createAdapter(): Options<Node, Element>['adapter'] {
  const children = new Map<Node, Node[]>()
  const getChildren = (node: Node) => children.getOrInsertComputed(node, () => [...node.childNodes])
  return {
    getChildren,
    isTag: (node): node is Element => node.nodeType === node.ELEMENT_NODE,
    getAttributeValue: (element, name) => element.getAttribute(name) ?? undefined,
    hasAttrib: (element, name) => element.hasAttribute(name),
    getName: element => element.localName.toLowerCase(),
    getParent: node => node.parentNode,
    getSiblings: node => getChildren(node.parentNode!),
    getText: node => node.textContent ?? '',
    prevElementSibling: node => (node as Element).previousElementSibling,
    removeSubsets: nodes => nodes,
  }
}

function indexRules(rules: StyleRule[]): Map<string, IndexedRule[]> {
  const index = new Map<string, IndexedRule[]>()
  const adapter = createAdapter()

  for (const [order, { selectors, declarations, isLayered }] of rules.entries()) {
    for (const selector of declarations.length > 0 ? selectors : []) {
      try {
        const matches = compile<Node, Element>(selector.replace(RE_STATE, ':hover'), { adapter })
        const specificity = computeSpecificity(selector) + (isLayered ? 0 : UNLAYERED_SPECIFICITY)
        index.getOrInsert(findKey(selector), []).push({ matches, declarations, specificity, order })
      } catch {
        // It selects a pseudo-element, or a state of a form control.
      }
    }
  }
  return index
}

function readStyleAttributes(element: Element): string {
  return Object.entries(STYLE_ATTRIBUTES)
    .filter(([, [selector, attribute]]) => element.hasAttribute(attribute) && element.matches(selector))
    .map(([name, [, attribute]]) => `${name}:${element.getAttribute(attribute)!.replace(/^(?=[\da-f]{6}$)/i, '#')}`)
    .join(';')
}

/** The document must not change while the result is in use. */
export function createCascade(rules: StyleRule[]): (element: Element) => Style {
  const index = indexRules(rules)
  const parsedAttributes = new Map<string, Declaration[]>()
  const parseAttribute = (style: string) => parsedAttributes.getOrInsertComputed(style, parseStyleAttribute)

  return element => {
    const matching = listKeys(element)
      .flatMap(key => index.get(key) ?? [])
      .filter(rule => rule.matches(element))
      .sort((a, b) => a.specificity - b.specificity || a.order - b.order)
    const declarations = [
      ...parseAttribute(readStyleAttributes(element)),
      ...matching.flatMap(rule => rule.declarations),
      ...parseAttribute(element.getAttribute('style') ?? ''),
    ].sort((a, b) => Number(a.isImportant) - Number(b.isImportant))

    const style: Style = new Map()
    for (const { name, value } of declarations) {
      style.delete(name)
      style.set(name, value)
    }
    return style
  }
}
