import type { Element } from '@xmldom/xmldom'
import type { MediaFormat } from '../../pptx/pptx-package.ts'
import type { ZipEntry } from '../read-zip.ts'
import type { SizeBudget } from '../size-budget.ts'
import type { PartReader } from './read-parts.ts'
import { listZipEntries } from '../read-zip.ts'
import { createSizeBudget } from '../size-budget.ts'
import { readXmlPart } from './read-parts.ts'
import { getChildren } from './xml.ts'

/** Each matches the end of a content type or of a file name. */
const IMAGE_FORMATS: [MediaFormat, RegExp][] = [
  ['png', /\bpng$/i],
  ['jpeg', /\b(?:p?jpe?g|jfif)$/i],
  ['gif', /\bgif$/i],
  ['svg', /\bsvg(?:\+xml)?$/i],
  ['bmp', /\bbmp$/i],
  ['tiff', /\btiff?$/i],
  ['emf', /\bemf$/i],
  ['wmf', /\bwmf$/i],
]

export interface OfficeArchive extends PartReader {
  /** Returns undefined if the part is missing, or not an image in a format that every viewer shows. */
  getImage: (path: string) => { format: MediaFormat; bytes: Uint8Array } | undefined
}

interface ArchiveOptions {
  /** The limits are on the unpacked size of all parts that are read. */
  maxXmlBytes: number
  maxImageBytes: number
  maxXmlPartBytes?: number
  /** Holds each part in memory once it is read. */
  keepsParts: boolean
}

/** Names ignore case, and references to them are URLs. */
function normalize(name: string): string {
  return name.replaceAll('\\', '/').replaceAll('%20', ' ').toLowerCase()
}

/** Returns the content types by extension, and by a part's path with a leading slash. */
function readContentTypes(source: PartReader): Map<string, string> {
  const entries = getChildren(readXmlPart(source, '[Content_Types].xml'))
  const getKey = (entry: Element) => normalize(entry.getAttribute('PartName') || entry.getAttribute('Extension') || '')
  return new Map(entries.map(entry => [getKey(entry), entry.getAttribute('ContentType') ?? '']))
}

function findImageFormat(name: string): MediaFormat | undefined {
  return IMAGE_FORMATS.find(([, pattern]) => pattern.test(name))?.[0]
}

/** Unpacks a part only when it is needed, so videos never are. */
export function openArchive(archive: Uint8Array, options: ArchiveOptions): OfficeArchive {
  const entries = new Map(listZipEntries(archive).map(entry => [normalize(entry.name), entry]))
  const spendOnAllXml = createSizeBudget(options.maxXmlBytes)
  const spendOnImages = createSizeBudget(options.maxImageBytes)
  const unpacked = new Map<ZipEntry, Uint8Array | undefined>()

  function spendOnXml(size: number): void {
    createSizeBudget(options.maxXmlPartBytes ?? Infinity)(size)
    spendOnAllXml(size)
  }

  function unpack(path: string, spend: SizeBudget): Uint8Array | undefined {
    const entry = entries.get(normalize(path))
    if (!entry) return undefined
    if (!unpacked.has(entry)) spend(entry.size)

    const bytes = unpacked.get(entry) ?? entry.read()
    unpacked.set(entry, options.keepsParts ? bytes : undefined)
    return bytes
  }

  const get = (path: string) => unpack(path, spendOnXml)
  const types = readContentTypes({ get })

  /** PowerPoint stores a screen clipping as `image1.tmp`, so the content type comes before the extension. */
  function getImage(path: string): ReturnType<OfficeArchive['getImage']> {
    const name = normalize(path)
    const type = types.get(`/${name}`) ?? types.get(name.slice(name.lastIndexOf('.') + 1))
    const format = findImageFormat(type ?? '') ?? findImageFormat(name)
    const bytes = format && unpack(path, spendOnImages)
    return bytes && { format, bytes }
  }

  return { get, getImage }
}
