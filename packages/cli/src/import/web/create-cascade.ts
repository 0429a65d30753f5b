/** Finds the declarations that win for each element. */
import type { Options } from 'css-select'
import type { Declaration, StyleRule } from './read-stylesheets.ts'
import { compile } from 'css-select'
import nthCheck from 'nth-check'
import { parseStyleAttribute } from './read-stylesheets.ts'

/** Values by property, with the winning one last. */
export type Style = Map<string, string>

interface IndexedRule {
  matches: (element: Element) => boolean
  declarations: Declaration[]
  specificity: number
  order: number
}

/** Rules by the two keys of their selector. */
type RuleIndex = Map<string, Map<string, IndexedRule[]>>

const UNLAYERED_SPECIFICITY = 1e9
const RE_ESCAPE = /\\(?:[\da-f]{1,6} ?|.)/gi
const RE_ARGUMENTS = /\[[^[\]]*\]|\([^()]*\)/g
const RE_ID_OR_CLASS = /[#.](?:[\w-]|\\\W)+(?=$|[#.:])/
const RE_TAG = /^[a-z][\w-]*(?=$|[#.:])/i
/** States that no element has when the page opens. css-select knows only `:hover`. */
const RE_STATE = /(?<!\\):(?:focus(?:-within|-visible)?|target|popover-open)(?![\w-])/g
/** Attributes that act as a style, and their properties. */
const STYLE_ATTRIBUTES = {
  color: 'color',
  text: 'color',
  bgcolor: 'background-color',
  display: 'display',
  visibility: 'visibility',
  opacity: 'opacity',
}
const STYLED_BY_ATTRIBUTES = 'font, body, table, tr, td, th, svg, svg *'

function computeSpecificity(selector: string): number {
  const plain = selector
    .replace(RE_ESCAPE, '_')
    .replace(/\[[^[\]]*\]/g, '._')
    .replace(/:where\([^()]*\)|:(?:is|not|has)(?=\()/g, '')
  const count = (pattern: RegExp) => plain.match(pattern)?.length ?? 0
  return count(/#/g) * 1e6 + count(/[.:]/g) * 1e3 + count(/(?:^|[\s(])[a-z]/gi)
}

/** Returns an ID, class or tag that a selector without combinators requires. */
function findKey(compound = ''): string {
  const [key = '*'] = RE_ID_OR_CLASS.exec(compound) ?? RE_TAG.exec(compound) ?? []
  return key.replaceAll('\\', '').toLowerCase()
}

function removeArguments(selector: string): string {
  return selector.replace(RE_ARGUMENTS, '').replace(RE_ARGUMENTS, '').replace(RE_ARGUMENTS, '')
}

/** Returns a key of some ancestor, and one of the element itself. Only elements with both are tested. */
function findKeys(selector: string): [scope: string, subject: string] {
  const plain = removeArguments(selector)
  if (/[()]|\\[\da-f]/i.test(plain)) return ['*', '*']

  const compounds = plain.split(/(?<!\\) /)
  const subject = compounds.pop()
  const scope = /[+~]/.test(plain) ? undefined : compounds.findLast(compound => RE_ID_OR_CLASS.test(compound))
  return [findKey(scope), findKey(subject)]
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

/** css-select counts the siblings again for each one, which takes minutes for a long table with striped rows. */
function createPositionTest(
  getGroup: (sibling: Element) => string,
  isFromEnd = false,
): (element: Element, formula?: string | null) => boolean {
  const positions = new Map<Element, number>()

  return (element, formula) => {
    if (!positions.has(element)) {
      for (const siblings of Map.groupBy(element.parentNode!.children, getGroup).values())
        siblings.forEach((sibling, position) =>
          positions.set(sibling, isFromEnd ? siblings.length - 1 - position : position),
        )
    }
    // A formula may end in "of SELECTOR", which leaves only some of these elements.
    return nthCheck(formula!.split(' of ')[0]!)(positions.get(element)!)
  }
}

/** For `a ~ b`, css-select searches the earlier siblings again for each element. */
function compileSelector(selector: string, options: Options<Node, Element>): IndexedRule['matches'] {
  const parts = selector.split(' ~ ')
  const [compound = '', ...rest] = parts.pop()!.split(' ')
  const earlier = parts.join(' ~ ')
  const isNested = [earlier, compound].some(part => /[()[\]]/.test(removeArguments(part)))
  if (!earlier || isNested) return compile<Node, Element>(selector, options)

  const matchesEarlier = compileSelector(earlier, options)
  const followersByParent = new Map<ParentNode, Set<Element>>()
  function findFollowers(parent: ParentNode): Set<Element> {
    const siblings = [...parent.children]
    const first = siblings.findIndex(sibling => matchesEarlier(sibling))
    return new Set(first < 0 ? [] : siblings.slice(first + 1))
  }

  const follows = (element: Element) =>
    followersByParent.getOrInsertComputed(element.parentNode!, findFollowers).has(element)
  const pseudos = { ...options.pseudos, follows }
  return compile<Node, Element>([`${compound}:follows`, ...rest].join(' '), { ...options, pseudos })
}

function indexRules(rules: StyleRule[]): RuleIndex {
  const index: RuleIndex = new Map()
  const adapter = createAdapter()
  const pseudos = {
    'nth-child': createPositionTest(() => ''),
    'nth-of-type': createPositionTest(sibling => sibling.localName),
    'nth-last-child': createPositionTest(() => '', true),
    'nth-last-of-type': createPositionTest(sibling => sibling.localName, true),
  }

  for (const [order, { selectors, declarations, isLayered }] of rules.entries()) {
    for (const selector of declarations.length > 0 ? selectors : []) {
      try {
        const matches = compileSelector(selector.replace(RE_STATE, ':hover'), { adapter, pseudos })
        const specificity = computeSpecificity(selector) + (isLayered ? 0 : UNLAYERED_SPECIFICITY)
        const [scope, subject] = findKeys(selector)
        index.getOrInsert(scope, new Map()).getOrInsert(subject, []).push({ matches, declarations, specificity, order })
      } catch {
        // It selects a pseudo-element, or a state of a form control.
      }
    }
  }
  return index
}

function readStyleAttributes(element: Element): string {
  return Object.entries(STYLE_ATTRIBUTES)
    .filter(([attribute]) => element.hasAttribute(attribute) && element.matches(STYLED_BY_ATTRIBUTES))
    .map(([attribute, name]) => `${name}:${element.getAttribute(attribute)!.replace(/^(?=[\da-f]{6}$)/i, '#')}`)
    .join(';')
}

/** Call the result for parents before their children, and don't change the document in between. */
export function createCascade(rules: StyleRule[]): (element: Element) => Style {
  const index = indexRules(rules)
  const scopesByParent = new Map<Element | null, string[]>()
  const parsedAttributes = new Map<string, Declaration[]>()
  const parseAttribute = (style: string) => parsedAttributes.getOrInsertComputed(style, parseStyleAttribute)

  return element => {
    const keys = listKeys(element)
    const scopes = scopesByParent.get(element.parentElement) ?? ['*']
    scopesByParent.set(element, [...new Set([...scopes, ...keys.filter(key => index.has(key))])])

    const matching = scopes
      .flatMap(scope => keys.flatMap(key => index.get(scope)?.get(key) ?? []))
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
