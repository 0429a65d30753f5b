import type { Document, Element } from '@xmldom/xmldom'
import type { DrawingSource, PartLookup } from '#compiler'
import type { UseTarget } from './index-targets.ts'
import { getDrawingKey } from '#compiler/photos'
import { indexTargets } from './index-targets.ts'
import { parsePartHref } from './parse-part-href.ts'
import { DrawingError, getLine, MAX_LENGTH, parseSvg, quote, readHref } from './parse-svg.ts'

/** Each shared drawing has its own range of line numbers, so that a number tells the file too. */
const LINES_PER_FILE = 1_000_000
const RE_STYLE_SHEET = /<(?:svg:)?style\b/

type ParseDrawing = (drawing: DrawingSource, lineOffset: number) => Element

/** Resolves the `<use>` elements of one drawing, and of the drawings that it takes parts from. */
export class PartLibrary {
  /** The other drawings that were read. */
  readonly shared: DrawingSource[] = []
  /** A `<use>` named another drawing, whether or not that was found. */
  isUsed = false
  readonly #drawing: Pick<DrawingSource, 'url' | 'source'>
  readonly #findPart: PartLookup | undefined
  readonly #parse: ParseDrawing
  readonly #documents = new Map<string, Document>()
  readonly #urls = new Map<Document, string>()
  readonly #targets = new Map<Document, Map<string, UseTarget>>()
  #length: number

  constructor(
    drawing: Pick<DrawingSource, 'url' | 'source'> = { url: '', source: '' },
    findPart?: PartLookup,
    parse: ParseDrawing = ({ source }, lineOffset) => parseSvg(source, lineOffset),
  ) {
    this.#drawing = drawing
    this.#findPart = findPart
    this.#parse = parse
    this.#length = drawing.source.length
  }

  /** Returns the URL of the shared drawing that has an element. */
  getSharedUrl(element: Element): string | undefined {
    return this.#urls.get(element.ownerDocument)
  }

  /** Gives a label or a problem of a shared drawing its own file and line. */
  locate<T extends { line: number }>(item: T): T & { file?: string } {
    const drawing = this.shared[Math.floor(item.line / LINES_PER_FILE) - 1]
    if (!drawing) return item

    return { ...item, file: drawing.file, line: (item.line % LINES_PER_FILE) + (drawing.lineOffset ?? 0) }
  }

  /** Returns undefined if the `href` names neither another drawing nor an element of its own. */
  findTarget(use: Element): UseTarget | { problem: string } | undefined {
    const href = readHref(use)
    const part = parsePartHref(href, this.getSharedUrl(use) ?? this.#drawing.url)
    if (!part) return this.#findById(use.ownerDocument, href)

    this.isUsed = true
    const drawing = part.urls.reduce<ReturnType<PartLookup>>((found, url) => found ?? this.#findPart?.(url), undefined)
    const name = quote(part.urls.at(-1)!)
    if (!drawing) return { problem: `can't find ${name} in the project. Add the file, or fix the path` }
    if ('problem' in drawing) return drawing
    if (!part.id) return { problem: `names no part of ${name}. Add "#" and the id of one of its elements` }

    const target = this.#findById(this.#open(drawing, use), `#${part.id}`)
    if (RE_STYLE_SHEET.test(drawing.source))
      return { problem: `can't use ${name}, whose <style> may hide parts. Remove that element` }
    return target ?? { problem: `can't find ${quote(`#${part.id}`)} in ${name}. Name the id of one of its elements` }
  }

  #findById(document: Document, href: string): UseTarget | undefined {
    const targets = this.#targets.get(document) ?? indexTargets(document.documentElement!)
    this.#targets.set(document, targets)
    return targets.get(href)
  }

  #open(drawing: DrawingSource, use: Element): Document {
    const key = getDrawingKey(drawing)
    const opened = this.#documents.get(key)
    if (opened) return opened

    this.shared.push(drawing)
    const document = this.#parse(drawing, this.shared.length * LINES_PER_FILE).ownerDocument
    this.#documents.set(key, document)
    this.#urls.set(document, drawing.url)

    this.#length += drawing.source.length
    if (this.#length <= MAX_LENGTH) return document

    const problem = `the drawing is over ${MAX_LENGTH / 1000} kB, with the drawings whose parts it uses`
    throw new DrawingError(getLine(use), `${problem}. Simplify them`)
  }
}
