import { DOMParser } from '@xmldom/xmldom'

const MAX_LENGTH = 200_000
const MAX_COORDINATE = 1e6
const RE_PARSER_PREFIX = /^\[xmldom \w+\]\s*(?:element parse error: Error: )?/
const RE_LENGTH = /^([-+\d.e]+)(px|em)?$/i

/** A fault that leaves nothing to show. */
export class DrawingError extends Error {
  line: number

  constructor(line: number, message: string) {
    super(message)
    this.line = line
  }
}

export function getLine(node: Node): number {
  return (node as Node & { lineNumber?: number }).lineNumber ?? 1
}

export function isElement(node: Node): node is Element {
  return node.nodeType === node.ELEMENT_NODE
}

export function isText(node: Node): node is Text {
  return node.nodeType === node.TEXT_NODE || node.nodeType === node.CDATA_SECTION_NODE
}

export function isInRange(value: number): boolean {
  return Math.abs(value) <= MAX_COORDINATE
}

/** Quotes the author's text for a one-line message. */
export function quote(text: string): string {
  return JSON.stringify(text.length > 40 ? `${text.slice(0, 40)}…` : text)
}

export function readAttribute(element: Element, name: string): string | undefined {
  return element.getAttribute(name)?.trim() || undefined
}

export function readHref(element: Element): string {
  return readAttribute(element, 'href') ?? readAttribute(element, 'xlink:href') ?? ''
}

/** Reads a presentation attribute, which editors write in `style`. */
export function readProperty(element: Element, name: string): string | undefined {
  const declarations = readAttribute(element, 'style')
    ?.split(';')
    .map(declaration => declaration.split(':'))
  return declarations?.findLast(([key]) => key!.trim() === name)?.[1]?.trim() ?? readAttribute(element, name)
}

export function rejectAttribute(element: Element, name: string, fix: string): never {
  throw new DrawingError(getLine(element), `${name}=${quote(readProperty(element, name) ?? '')} is not valid. ${fix}`)
}

export function readLength(element: Element, name: string, fallback = 0, fontSize = 22): number {
  const value = readAttribute(element, name)
  if (value === undefined) return fallback

  const [, digits, unit] = RE_LENGTH.exec(value) ?? []
  const length = Number(digits) * (unit === 'em' ? fontSize : 1)
  return isInRange(length) ? length : rejectAttribute(element, name, "Write one number, in the viewBox's units")
}

function explainParserMessage(message: string): string {
  const cause = message.replace(RE_PARSER_PREFIX, '').split('\n')[0]!.slice(0, 80)
  if (cause === 'unclosed xml attribute') return 'an element is not closed. Add its end tag, or write < in text as &lt;'
  if (cause.startsWith('entity')) return `${cause} Write the character itself`
  return `${cause}. Quote each attribute, and write < in text as &lt;`
}

/** Returns the root element. Entities of a DOCTYPE are never expanded. */
export function parseSvg(source: string): Element {
  if (source.length > MAX_LENGTH) throw new DrawingError(1, `the drawing is over ${MAX_LENGTH / 1000} kB. Simplify it`)

  const locator = { lineNumber: 1 }
  let firstError: DrawingError | undefined
  function errorHandler(_level: string, message: string): never {
    // xmldom catches this error and reports it again.
    firstError ??= new DrawingError(locator.lineNumber || 1, `not valid XML: ${explainParserMessage(message)}`)
    throw firstError
  }

  // xmldom accepts some missing end tags. The comment then ends up inside the open element.
  const document = new DOMParser({ locator, errorHandler }).parseFromString(`${source}<!-- -->`, 'image/svg+xml')
  const root: Element | null = document.documentElement
  if (root?.localName !== 'svg') throw new DrawingError(1, 'not an SVG. Start with <svg viewBox="0 0 868 330">')

  let open: Node = document
  while (open.lastChild && isElement(open.lastChild)) open = open.lastChild
  if (isElement(open))
    throw new DrawingError(getLine(open), `not valid XML: <${open.tagName}> is not closed. Add </${open.tagName}>`)
  return root
}
