import type { Element, MIME_TYPE, Node, Text } from '@xmldom/xmldom'
import { DOMParser, NAMESPACE } from '@xmldom/xmldom'
import { escapeHtml } from './escape-html.ts'

// xmldom declares these for any node, where they may be null.
declare module '@xmldom/xmldom' {
  interface Element {
    localName: string
    readonly ownerDocument: Document
  }
  interface Attr {
    localName: string
  }
}

/** What xmldom passes to `onError`. */
interface ParserState {
  locator: { lineNumber: number }
  currentElement?: Node | null
}

const MAX_REASON_LENGTH = 120
/** An unclosed one matches to the end without its group, so that the search stays linear. */
const RE_SECTION = /<!--(?:(.*?)-->|.*)|<!\[CDATA\[(?:(.*?)\]\]>|.*)|<\?xml\s[^<>]*\?>/gs
const RE_FORBIDDEN_HYPHEN = /-(?=-|$)/g
const RE_LINE_TEXT = /.+/g
/** Those of XML 1.1. xmldom would replace the paragraph separator too. */
const RE_LINE_ENDING = /\r[\n\u0085]?|[\u0085\u2028]/g
const RE_PREFIX = /(?<=[<\s])[\w-]+(?=:)/g
/** U+FFFD and the `&` of `R&D` stay as they are. Text around the root, such as a BOM, is left out. */
const RE_HARMLESS = /^(?:Unicode replacement character|EntityRef: expecting ;|Unexpected content outside|Extra content)/
const RE_MESSAGE_NOISE = /^element parse error: Error: | (?:starting )?at position \d+|\n.*/gs

export class XmlError extends Error {
  /** In the parser's words. */
  reason: string
  /** Where the last text or start tag before the fault begins. */
  line: number
  /** The innermost element that was still open. */
  element?: Element

  constructor(message: string, { locator, currentElement }: ParserState) {
    const reason = message.replace(RE_MESSAGE_NOISE, '').slice(0, MAX_REASON_LENGTH)
    super(`invalid XML: ${reason}`)
    this.reason = reason
    this.line = locator.lineNumber || 1
    this.element = currentElement && isElement(currentElement) ? currentElement : undefined
  }
}

export function isElement(node: Node): node is Element {
  return node.nodeType === node.ELEMENT_NODE
}

export function isText(node: Node): node is Text {
  return node.nodeType === node.TEXT_NODE || node.nodeType === node.CDATA_SECTION_NODE
}

/** Rewrites what xmldom would refuse, and keeps the line numbers. */
function repairSection(section: string, comment?: string, cdata?: string): string {
  // XML forbids even a blank line before the declaration.
  if (section.startsWith('<?')) return `<!--${section.replace(RE_LINE_TEXT, '')}-->`
  if (comment !== undefined) return `<!--${comment.replace(RE_FORBIDDEN_HYPHEN, '- ')}-->`
  // Illustrator stores megabytes of CDATA, which overflow the stack of xmldom's pattern.
  return cdata === undefined ? section : escapeHtml(cdata)
}

/** Markup that is pasted from another file comes without the declarations of its prefixes. */
function guessNamespaces(source: string): Record<string, string> {
  const guessed = Array.from(new Set(source.match(RE_PREFIX)), prefix => [prefix, `urn:${prefix}`])
  return { ...Object.fromEntries(guessed), xlink: 'http://www.w3.org/1999/xlink', xml: NAMESPACE.XML }
}

/**
 * Returns the root element. It accepts the slips that leave no doubt about the content, and never expands the entities
 * of a DOCTYPE. The type `image/svg+xml` makes SVG the default namespace.
 * @throws {XmlError} for any other fault
 */
export function parseXml(source: string, type: MIME_TYPE = 'text/xml'): Element {
  let firstError: XmlError | undefined
  const parser = new DOMParser({
    xmlns: guessNamespaces(source),
    normalizeLineEndings: text => text.replace(RE_LINE_ENDING, '\n'),
    onError(_level, message, state: ParserState) {
      if (!RE_HARMLESS.test(message)) throw (firstError ??= new XmlError(message, state))
    },
  })

  try {
    return parser.parseFromString(source.replace(RE_SECTION, repairSection), type).documentElement!
  } catch (error) {
    // xmldom replaces the error that `onError` throws with its own.
    throw firstError ?? error
  }
}
