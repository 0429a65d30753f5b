import type { Element } from '@xmldom/xmldom'
import type { SizeBudget } from '../../converters/size-budget.ts'
import type { PartReader } from '../../converters/word/read-docx-parts.ts'
import type { MediaFormat } from '../pptx-package.ts'
import { listZipEntries } from '../../converters/read-zip.ts'
import { createSizeBudget } from '../../converters/size-budget.ts'
import { readXmlPart } from '../../converters/word/read-docx-parts.ts'
import { getChildren } from '../../converters/word/xml.ts'

/** Of the file, and of the images that are copied from it. */
export const MAX_TEMPLATE_BYTES = 200_000_000
const MAX_XML_BYTES = 20_000_000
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

export interface TemplateArchive extends PartReader {
  /** Returns undefined if the part is missing, or not an image in a format that every viewer shows. */
  getImage: (path: string) => { format: MediaFormat; bytes: Uint8Array } | undefined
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

/** Unpacks a part only when it is needed, so the template's slides and videos never are. */
export function openArchive(archive: Uint8Array): TemplateArchive {
  const entries = new Map(listZipEntries(archive).map(entry => [normalize(entry.name), entry]))
  const spendOnXml = createSizeBudget(MAX_XML_BYTES)
  const spendOnImages = createSizeBudget(MAX_TEMPLATE_BYTES)
  const unpacked = new Map<string, Uint8Array>()

  function unpack(path: string, spend: SizeBudget): Uint8Array | undefined {
    const entry = entries.get(normalize(path))
    if (entry && !unpacked.has(entry.name)) {
      spend(entry.size)
      unpacked.set(entry.name, entry.read())
    }
    return entry && unpacked.get(entry.name)
  }

  const get = (path: string) => unpack(path, spendOnXml)
  const types = readContentTypes({ get })

  /** PowerPoint stores a screen clipping as `image1.tmp`, so the content type comes before the extension. */
  function getImage(path: string): ReturnType<TemplateArchive['getImage']> {
    const name = normalize(path)
    const type = types.get(`/${name}`) ?? types.get(name.slice(name.lastIndexOf('.') + 1))
    const format = findImageFormat(type ?? '') ?? findImageFormat(name)
    const bytes = format && unpack(path, spendOnImages)
    return bytes && { format, bytes }
  }

  return { get, getImage }
}
