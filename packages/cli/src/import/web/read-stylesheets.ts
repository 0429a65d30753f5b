/** Lists the style rules that apply to a page on a desktop screen, before any interaction. */
import type { AtRule, Container } from 'postcss'
import type { Page } from './load-page.ts'
import { Buffer } from 'node:buffer'
import { readFileSync, statSync } from 'node:fs'
import { Features, transform } from 'lightningcss'
import { parse } from 'postcss'
import { decodeForSearch } from '#compiler/utils'
import { findLocalFile } from './resolve-urls.ts'

export interface Declaration {
  name: string
  value: string
  isImportant: boolean
}

export interface StyleRule {
  selectors: string[]
  declarations: Declaration[]
  isLayered: boolean
}

export interface Stylesheets {
  rules: StyleRule[]
  /** False if one is remote, missing or unreadable. */
  isComplete: boolean
}

const SCREEN_WIDTH = 1280
const MAX_STYLESHEET_BYTES = 20_000_000
const RE_OTHER_MEDIUM =
  /print|speech|dark|portrait|forced-colors|reduce\b|prefers-contrast|hover: ?none|coarse|max-height|scripting: ?none/
const RE_WIDTH = /(not )?\((min|max)-(?:device-)?width: ?([\d.]+)(r?em)?/g
const RE_IMPORT = /^(?:url\()?"([^"]*)"\)?(.*)/
/** Other properties don't decide whether text is visible, or what it means. Each of these includes its longhands. */
const PROPERTIES = [
  'display visibility content-visibility opacity filter animation transition z-index',
  'color background font text-fill-color text-indent text-shadow text-decoration vertical-align',
  'position float inset left right top bottom margin transform translate scale',
  'width height max-width max-height overflow clip aspect-ratio object backface-visibility',
].join(' ')
const RE_VISIBILITY_PROPERTY = new RegExp(`^(?:--|(?:-webkit-)?(?:${PROPERTIES.replaceAll(' ', '|')})\\b)`)

function matchesQuery(query: string): boolean {
  const fitsWidth = [...query.matchAll(RE_WIDTH)].every(([, negation, bound, size, em]) => {
    const width = Number(size) * (em ? 16 : 1)
    return (bound === 'min' ? SCREEN_WIDTH >= width : SCREEN_WIDTH <= width) !== Boolean(negation)
  })
  const isNegated = /^\s*not (?!\((?:min|max)-width)/.test(query)
  return (fitsWidth && !RE_OTHER_MEDIUM.test(query)) !== isNegated
}

function matchesScreen(media: string): boolean {
  return media.toLowerCase().split(',').some(matchesQuery)
}

/** Lightning CSS skips errors as a browser does, flattens nested rules, and gives each value one spelling. */
function parseCss(css: string): Container {
  const include = Features.Nesting | Features.MediaQueries
  const { code } = transform({ filename: 'page.css', code: Buffer.from(css), errorRecovery: true, include })
  return parse(code.toString(), { map: false })
}

function listDeclarations({ nodes = [] }: Container): Declaration[] {
  return nodes.flatMap(node =>
    node.type === 'decl' && RE_VISIBILITY_PROPERTY.test(node.prop)
      ? [{ name: node.prop.replace(/^-webkit-/, ''), value: node.value, isImportant: Boolean(node.important) }]
      : [],
  )
}

export function parseStyleAttribute(style: string): Declaration[] {
  try {
    const rule = parseCss(`a{${style}}`).first
    return rule?.type === 'rule' ? listDeclarations(rule) : []
  } catch {
    // Neither parser has a common error type. What the style does is unknown, like an element behind the page.
    return [{ name: 'z-index', value: '-1', isImportant: true }]
  }
}

function isActive({ name, params }: AtRule): boolean {
  return name === 'layer' || (['media', 'supports', 'container'].includes(name) && matchesScreen(params))
}

/** A stylesheet only decides what is left out, so it may be outside the page's folder. */
export function readStylesheets({ document, file }: Page): Stylesheets {
  const sheets: Stylesheets = { rules: [], isComplete: true }
  const visited = new Set<string>()

  function addRules({ nodes = [] }: Container, referrer?: string, isLayered = false): void {
    for (const node of nodes) {
      if (node.type === 'rule')
        sheets.rules.push({ selectors: node.selectors, declarations: listDeclarations(node), isLayered })
      if (node.type !== 'atrule') continue

      const [, url, media = ''] = (node.name === 'import' && RE_IMPORT.exec(node.params)) || []
      if (url && matchesScreen(media)) addFile(url, referrer)
      if (isActive(node)) addRules(node, referrer, isLayered || node.name === 'layer')
    }
  }

  function addSheet(readCss: () => string, referrer?: string): void {
    try {
      addRules(parseCss(readCss()), referrer)
    } catch {
      sheets.isComplete = false
    }
  }

  function addFile(url: string, referrer?: string): void {
    const path = referrer && findLocalFile(url, referrer)
    if (!path || statSync(path).size > MAX_STYLESHEET_BYTES) {
      sheets.isComplete &&= /^(?:https:)?\/\/fonts\.googleapis\.com\//.test(url)
    } else if (!visited.has(path)) {
      visited.add(path)
      addSheet(() => decodeForSearch(readFileSync(path)), path)
    }
  }

  for (const element of document.querySelectorAll('style, link[rel~="stylesheet" i]:not([rel~="alternate" i])')) {
    // A page that loads a stylesheet lazily switches it from print to screen.
    const media = element.hasAttribute('onload') ? '' : (element.getAttribute('media') ?? '')
    if (element.closest('noscript, template') || !matchesScreen(media)) continue

    if (element.localName === 'style') addSheet(() => element.textContent, file)
    else addFile(element.getAttribute('href') ?? '', file)
  }
  return sheets
}
