/** Edits the markup as text, so everything that is kept stays byte for byte the same. */

const RE_TOKEN = new RegExp(
  [
    /<!--[\s\S]*?(?:-->|$)/,
    /<!\[CDATA\[[\s\S]*?(?:\]\]>|$)/,
    /<\?[\s\S]*?(?:\?>|$)/,
    /<!(?:"[^"]*"|'[^']*'|[^<>"'])*/,
    /<(\/?)([^\s<>/!?]+)(?=[\s/>])(?:"[^"<]*"|'[^'<]*'|[^<>"'])*>/,
    /[^<]+|</,
  ]
    .map(pattern => pattern.source)
    .join('|'),
  'g',
)
const RE_ATTRIBUTE = /(?<!\s)\s+([^\s=]+)\s*=\s*(?:"([^"]*)"|'([^']*)')/g
const RE_RENDERED_NAMESPACE = /^http:\/\/www\.w3\.org\/(?:2000\/svg|1999\/xlink|1999\/xhtml|1998\/Math\/MathML)$/
const RE_DISPLAY = /(?:^|[;\s])display\s*:\s*([\w-]+)/
/** Elements that take effect even inside a hidden group. */
const GLOBAL_ELEMENTS = new Set(['style', 'font', 'font-face'])
/** Root attributes in which draw.io stores the diagram's source, with all its pages. */
const SOURCE_ATTRIBUTES = new Set(['content', 'host', 'agent'])

export interface Token {
  text: string
  /** Set for start tags and self-closing tags, like the next two. */
  name?: string
  attributes?: Map<string, string>
  parentName?: string
  /** Index of the matching end tag, or the token's own index. */
  end: number
}

export function tokenize(svg: string): Token[] {
  const tokens: Token[] = []
  const open: Token[] = []
  for (const [text, slash, name] of svg.matchAll(RE_TOKEN)) {
    const token: Token = { text, end: tokens.length }
    const parent = open.at(-1)
    if (slash && parent && parent.name === name) {
      parent.end = tokens.length
      open.pop()
    } else if (name && !slash) {
      const attributes = [...text.matchAll(RE_ATTRIBUTE)].map(([, key = '', double, single]): [string, string] => [
        key,
        double ?? single ?? '',
      ])
      Object.assign(token, { name, attributes: new Map(attributes), parentName: parent?.name })
      if (!text.endsWith('/>')) open.push(token)
    }
    tokens.push(token)
  }
  return tokens
}

/** Returns a test for names in a namespace that browsers don't render, such as `inkscape:export-filename`. */
function createEditorNameTest(tokens: Token[]): (name: string) => boolean {
  const rendered = new Set(['xml', 'xlink', 'svg'])
  for (const [name, value] of tokens.flatMap(token => [...(token.attributes ?? [])])) {
    if (name.startsWith('xmlns:') && RE_RENDERED_NAMESPACE.test(value)) rendered.add(name.slice('xmlns:'.length))
  }
  return name => name.includes(':') && !rendered.has(name.replace(/^xmlns:|:.*/, ''))
}

/** Classes that only ever mean `display: none`. Undefined if the style sheet may show an element conditionally. */
function findHiddenClasses(css: string): Set<string> | undefined {
  const rules = css
    .replaceAll(/<!\[CDATA\[|\]\]>/g, '')
    .split('}')
    .flatMap(rule => {
      const [selectors = '', ...body] = rule.split('{')
      const display = RE_DISPLAY.exec(body.at(-1) ?? '')?.[1]
      return display ? selectors.split(',').map(selector => ({ selector: selector.trim(), display })) : []
    })
  if (rules.length > 0 && (/@(?!font-face)/.test(css) || rules.some(rule => !/^\.[\w-]+$/.test(rule.selector))))
    return undefined
  const shown = new Set(rules.filter(rule => rule.display !== 'none').map(rule => rule.selector))
  return new Set(rules.filter(rule => !shown.has(rule.selector)).map(rule => rule.selector.slice(1)))
}

/** Returns a test for hidden layers: elements with `display: none` that nothing shows or references. */
function createHiddenLayerTest(svg: string, tokens: Token[]): (token: Token, index: number) => boolean {
  const css = tokens
    .flatMap((token, index) => (token.name === 'style' ? tokens.slice(index + 1, token.end) : []))
    .map(token => token.text)
    .join('')
  const hiddenClasses = findHiddenClasses(css)
  const isDynamic = /<script\b|attributeName\s*=\s*["']display|display\s*:\s*[\w-]+\s*!important/.test(svg)
  const references = new Set([...svg.matchAll(/#([^\s"'()&;#]+)/g)].map(match => match[1]))
  // Prefix sums: neededBefore[i] counts the tokens before index i that the rest of the image depends on.
  const neededBefore = [0]
  for (const { name = '', attributes } of tokens) {
    const id = attributes?.get('id')
    const isNeeded = GLOBAL_ELEMENTS.has(name) || (id !== undefined && references.has(id))
    neededBefore.push((neededBefore.at(-1) ?? 0) + Number(isNeeded))
  }
  return ({ attributes, parentName, end }, index) => {
    if (isDynamic || !attributes || !parentName || parentName === 'switch') return false
    const inline = RE_DISPLAY.exec(attributes.get('style') ?? '')?.[1]
    const classes = attributes.get('class')?.split(/\s+/) ?? []
    const isHidden = inline
      ? inline === 'none'
      : hiddenClasses && (attributes.get('display') === 'none' || classes.some(name => hiddenClasses.has(name)))
    return !!isHidden && neededBefore[end + 1] === neededBefore[index]
  }
}

/** Removes comments, `<metadata>`, editor namespaces, embedded source files and hidden layers. */
export function stripSvg(svg: string): string {
  const tokens = tokenize(svg)
  const isEditorName = createEditorNameTest(tokens)
  const isHiddenLayer = createHiddenLayerTest(svg, tokens)
  let result = ''
  let removedUntil = -1
  for (const [index, token] of tokens.entries()) {
    const { text, name, parentName } = token
    if (index <= removedUntil || /^<(?:!--|\?(?!xml[\s-]))/.test(text)) continue
    if (!name) {
      result += text
    } else if (/^(?:\w+:)?metadata$/.test(name) || isEditorName(name) || isHiddenLayer(token, index)) {
      removedUntil = token.end
    } else {
      result += text.replaceAll(RE_ATTRIBUTE, (attribute, key: string) =>
        isEditorName(key) || (!parentName && SOURCE_ATTRIBUTES.has(key)) ? '' : attribute,
      )
    }
  }
  return result
}
