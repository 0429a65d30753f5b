import type { Buffer } from 'node:buffer'
/** Reads a page from a file or a URL, and parses it as a browser does, without running or requesting anything in it. */
import type { ImportTarget } from '#formats/documents'
import type { FetchedResource, ResourceType } from '../../remote-images/fetch-url.ts'
import { readFileSync, statSync } from 'node:fs'
import { resolve } from 'node:path'
import { parseHTML } from 'linkedom'
import { defaultTreeAdapter, parse, serialize } from 'parse5'
import { UserError } from '#base/errors'
import { isRemoteUrl, normalizeRemoteUrl } from '#compiler/utils'
import { RE_MARK } from '#formats/web-page'
import { fetchUrl } from '../../remote-images/fetch-url.ts'
import { createRetryQueue } from '../../remote-images/retry-queue.ts'

export interface Page {
  document: Document
  /** The absolute path of a local page. */
  file?: string
  /** What its relative URLs refer to on the web. A local page may not say. */
  baseUrl?: string
}

const PAGE: ResourceType = {
  accept: 'text/html, application/xhtml+xml, */*;q=0.1',
  maxBytes: 20_000_000,
  fixIfTooLarge: 'Import one chapter at a time',
  fixIfForbidden: 'Save the page from your browser, and import that file',
}
/** A browser stops nesting at 512. Each later step takes time in proportion to the depth. */
const MAX_DEPTH = 200
/** Each takes about 5 kB of memory. */
const MAX_ELEMENTS = 250_000
const META_SEARCH_BYTES = 65_536
const ENCODINGS_BY_BOM = { efbbbf: 'utf-8', fffe: 'utf-16le', feff: 'utf-16be' }
const RE_CHARSET = /charset\s*=\s*(?:["']\s*)?([\w:.-]+)/i
const RE_HTML_TYPE = /^\s*(?:text\/html|application\/xhtml\+xml)/i
const RE_XML_ENCODING = /^<\?xml[^>]*encoding=["']([\w-]+)/
const RE_SELF_CLOSED = /<(?!br\b)([a-z][\w:-]*)(\s[^<>]*)?\/>/g
/** The comment that browsers put in a saved page. */
const RE_SAVED_FROM = /<!-- saved from url=\(\d+\)(\S{1,2000}) -->/

async function readSource(source: string): Promise<Partial<FetchedResource> & { bytes: Buffer }> {
  if (isRemoteUrl(source)) return createRetryQueue()(() => fetchUrl(source, PAGE))

  if (statSync(source).size > PAGE.maxBytes)
    throw new UserError(`it is larger than ${PAGE.maxBytes / 1e6} MB. ${PAGE.fixIfTooLarge}`)
  return { bytes: readFileSync(source) }
}

function assertIsPage(bytes: Buffer, contentType = 'text/html'): void {
  if (bytes.toString('latin1', 0, 5) === '%PDF-')
    throw new UserError('it is a PDF, not a web page. Save it as a .pdf file, and import that')
  if (RE_HTML_TYPE.test(contentType)) return

  const [type] = contentType.split(';', 1)
  throw new UserError(`it is not a web page, but ${type}. Download the file, and import that`)
}

function findDeclaredCharset(bytes: Buffer, contentType = ''): string | undefined {
  const start = bytes.toString('hex', 0, 3)
  const declared =
    Object.entries(ENCODINGS_BY_BOM).find(([bom]) => start.startsWith(bom))?.[1] ?? RE_CHARSET.exec(contentType)?.[1]
  if (declared) return declared

  const head = bytes.toString('latin1', 0, META_SEARCH_BYTES).toLowerCase()
  const { document } = parseHTML(head)
  const meta = document.querySelector('meta[charset], meta[http-equiv="content-type"][content*="charset"]')
  // A declaration that could be read as ASCII isn't in UTF-16.
  return (RE_CHARSET.exec(meta?.outerHTML ?? '') ?? RE_XML_ENCODING.exec(head))?.[1]?.replace(/^utf-16.*/, 'utf-8')
}

function decodePage(bytes: Buffer, contentType: string | undefined, target: ImportTarget): string {
  const charset = findDeclaredCharset(bytes, contentType)
  try {
    const html = new TextDecoder(charset, { fatal: !charset }).decode(bytes)
    if (html.includes('\uFFFD')) target.reportOmission("characters that aren't valid in the page's charset")
    return html
  } catch {
    const cause = charset ? `its charset "${charset}" is unknown` : "it declares no charset, and isn't UTF-8"
    throw new UserError(`${cause}. Declare the right one in a saved copy, as in <meta charset="windows-1252">`)
  }
}

/** linkedom repairs unclosed and misplaced tags differently from a browser, so it gets HTML that needs no repair. */
function parsePage(html: string): Document {
  let depth = 0
  let count = 0
  const treeAdapter = {
    ...defaultTreeAdapter,
    onItemPop: () => void depth--,
    onItemPush() {
      if (++count > MAX_ELEMENTS)
        throw new UserError(`it has more than ${MAX_ELEMENTS.toLocaleString('en')} elements. ${PAGE.fixIfTooLarge}`)
      if (++depth > MAX_DEPTH)
        throw new UserError(`its elements are nested more than ${MAX_DEPTH} deep. Close its open tags`)
    },
  }

  const options = { treeAdapter, scriptingEnabled: false }
  const { document } = parseHTML(serialize(parse(html, options), options).replace(RE_MARK, ''))
  // linkedom makes a text node of each character reference.
  document.normalize()
  return document
}

function findBaseUrl(document: Document, html: string, url?: string): string | undefined {
  const canonical = document.querySelector('link[rel="canonical"]')?.getAttribute('href')
  const pageUrl = url ?? RE_SAVED_FROM.exec(html)?.[1] ?? canonical ?? ''
  const base = document.querySelector('base[href]')?.getAttribute('href') ?? ''

  const { href = '' } = URL.parse(base, pageUrl) ?? URL.parse(base) ?? {}
  return isRemoteUrl(href) ? normalizeRemoteUrl(href) : undefined
}

export async function loadPage(source: string, target: ImportTarget): Promise<Page> {
  const { bytes, url, contentType } = await readSource(source)
  assertIsPage(bytes, contentType)

  const html = decodePage(bytes, contentType, target)
  // In HTML, `<script/>` would hold the rest of the page.
  const isXhtml = contentType?.includes('xhtml') ?? /\.xhtml$/i.test(source)
  const document = parsePage(isXhtml ? html.replace(RE_SELF_CLOSED, '<$1$2></$1>') : html)
  return { document, file: url ? undefined : resolve(source), baseUrl: findBaseUrl(document, html, url) }
}
