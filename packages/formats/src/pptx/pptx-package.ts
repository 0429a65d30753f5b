/** Collects the parts of a PPTX file, with their content types and relationships. */
import type { PackageParts } from './checksum.ts'
import type { RelationshipType } from './xml/part-context.ts'
import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex } from '@noble/hashes/utils.js'
import { strToU8, zipSync } from 'fflate'
import { stripMediaMetadata } from '../images/strip-metadata.ts'
import { addChecksum } from './checksum.ts'
import { escapeXml } from './xml/text-xml.ts'

const SCHEMAS = 'http://schemas.openxmlformats.org'
const OFFICE_TYPE = 'application/vnd.openxmlformats-officedocument'
const XML_DECLARATION = '<?xml version="1.0" encoding="UTF-8" standalone="yes"?>\n'

/** The lowest that the format allows. Masters and layouts share one range of IDs. */
export const FIRST_MASTER_ID = 2 ** 31

const RELATIONSHIPS_NAMESPACE = `${SCHEMAS}/officeDocument/2006/relationships`
export const PRESENTATION_NAMESPACE = `${SCHEMAS}/presentationml/2006/main`
export const DRAWING_NAMESPACE = `${SCHEMAS}/drawingml/2006/main`
export const NAMESPACES = `xmlns:a="${DRAWING_NAMESPACE}" xmlns:r="${RELATIONSHIPS_NAMESPACE}" xmlns:p="${PRESENTATION_NAMESPACE}"`

/** A part's type is also that of a relationship to it. */
export type PartType = RelationshipType | 'officeDocument' | 'core-properties' | 'extended-properties'

/** Every other part is `presentationml.TYPE+xml`. */
const CONTENT_TYPES: Partial<Record<PartType, string>> = {
  'officeDocument': `${OFFICE_TYPE}.presentationml.presentation.main+xml`,
  'theme': `${OFFICE_TYPE}.theme+xml`,
  'themeOverride': `${OFFICE_TYPE}.themeOverride+xml`,
  'extended-properties': `${OFFICE_TYPE}.extended-properties+xml`,
  'core-properties': 'application/vnd.openxmlformats-package.core-properties+xml',
}

const RELATIONSHIP_URIS: Partial<Record<PartType, string>> = {
  'media': 'http://schemas.microsoft.com/office/2007/relationships/media',
  'core-properties': `${SCHEMAS}/package/2006/relationships/metadata/core-properties`,
}

const MEDIA_TYPES = {
  png: 'image/png',
  jpeg: 'image/jpeg',
  gif: 'image/gif',
  svg: 'image/svg+xml',
  bmp: 'image/bmp',
  tiff: 'image/tiff',
  emf: 'image/x-emf',
  wmf: 'image/x-wmf',
  mp4: 'video/mp4',
  webm: 'video/webm',
}

export type MediaFormat = keyof typeof MEDIA_TYPES

export interface Relationship {
  id: string
  type: PartType
  /** A part's path, or a hyperlink's URL. */
  target: string
}

export interface XmlPart {
  type: PartType
  xml: string
  relationships?: Relationship[]
}

/** Parts by path. */
export interface PptxPackage {
  xml: Map<string, XmlPart>
  media: Map<string, Uint8Array>
}

export function createPackage(source?: PptxPackage): PptxPackage {
  return { xml: new Map(source?.xml), media: new Map(source?.media) }
}

/** Stores a file without its metadata, and returns its path. Identical files are stored once. */
export function addMedia(
  { media }: PptxPackage,
  { format, bytes }: { format: MediaFormat; bytes: Uint8Array },
): string {
  const stripped = stripMediaMetadata(bytes)
  const path = `ppt/media/${bytesToHex(sha256(stripped)).slice(0, 16)}.${format}`
  media.set(path, stripped)
  return path
}

/** Adds a part whose content registers its own relationships. */
export function addPart(
  { xml }: PptxPackage,
  path: string,
  type: PartType,
  render: (addRelationship: (type: PartType, target: string) => string) => string,
): void {
  const relationships: Relationship[] = []
  const content = render((type, target) => {
    const id = `rId${relationships.length + 1}`
    relationships.push({ id, type, target })
    return id
  })
  xml.set(path, { type, xml: content, relationships })
}

function getRelativePath(source: string, target: string): string {
  const folders = source.split('/').slice(0, -1)
  const segments = target.split('/')
  while (folders.length > 0 && folders[0] === segments[0]) {
    folders.shift()
    segments.shift()
  }
  return [...folders.map(() => '..'), ...segments].join('/')
}

function renderRelationships(source: string, relationships: Relationship[]): string {
  const entries = relationships.map(({ id, type, target }) => {
    const uri = RELATIONSHIP_URIS[type] ?? `${RELATIONSHIPS_NAMESPACE}/${type}`
    const location =
      type === 'hyperlink'
        ? `Target="${escapeXml(target)}" TargetMode="External"`
        : `Target="${getRelativePath(source, target)}"`
    return `<Relationship Id="${escapeXml(id)}" Type="${uri}" ${location}/>`
  })
  return `<Relationships xmlns="${SCHEMAS}/package/2006/relationships">${entries.join('')}</Relationships>`
}

function renderContentTypes({ xml, media }: PptxPackage): string {
  const formats = new Set(Array.from(media.keys(), path => path.split('.').at(-1) as MediaFormat))
  const defaults = [
    ['rels', 'application/vnd.openxmlformats-package.relationships+xml'],
    ['xml', 'application/xml'],
    ...Array.from(formats, format => [format, MEDIA_TYPES[format]]),
  ].map(([extension, type]) => `<Default Extension="${extension}" ContentType="${type}"/>`)

  const overrides = Array.from(xml, ([path, { type }]) => {
    const contentType = CONTENT_TYPES[type] ?? `${OFFICE_TYPE}.presentationml.${type}+xml`
    return `<Override PartName="/${path}" ContentType="${contentType}"/>`
  })
  return `<Types xmlns="${SCHEMAS}/package/2006/content-types">${[...defaults, ...overrides].join('')}</Types>`
}

/** `roots` are the paths of the parts that the package itself refers to. */
export function zipPackage(pptx: PptxPackage, roots: string[]): Uint8Array {
  const parts: PackageParts = {}
  const addXml = (path: string, xml: string) => (parts[path] = strToU8(XML_DECLARATION + xml))

  const rootRelationships = roots.map((target, i) => ({ id: `rId${i + 1}`, type: pptx.xml.get(target)!.type, target }))
  addXml('[Content_Types].xml', renderContentTypes(pptx))
  addXml('_rels/.rels', renderRelationships('', rootRelationships))
  for (const [path, { xml, relationships }] of pptx.xml) {
    addXml(path, xml)
    if (relationships?.length) addXml(path.replace(/[^/]+$/, '_rels/$&.rels'), renderRelationships(path, relationships))
  }

  // Images and videos are already compressed.
  const entries = Object.entries(addChecksum({ ...parts, ...Object.fromEntries(pptx.media) })).map(([path, bytes]) => [
    path,
    [bytes, { level: pptx.media.has(path) ? 0 : 6 }],
  ])
  return zipSync(Object.fromEntries(entries))
}
