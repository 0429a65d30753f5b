/** Reads a user's .potx or .pptx file as a template. */
import type { PartReader } from '../../converters/word/read-docx-parts.ts'
import type { SlideKind } from '../types.ts'
import type { UserLayout } from './read-layouts.ts'
import type { Template } from './types.ts'
import { XMLSerializer } from '@xmldom/xmldom'
import { listZipEntries } from '../../converters/read-zip.ts'
import { createSizeBudget, SizeLimitError } from '../../converters/size-budget.ts'
import { readRelationships, readXmlPart } from '../../converters/word/read-docx-parts.ts'
import { findChild, getAttribute, getChildren } from '../../converters/word/xml.ts'
import { PRESENTATION_NAMESPACE } from '../pptx-package.ts'
import { EMU_PER_PIXEL } from '../xml/text-xml.ts'
import { chooseLayouts } from './choose-layouts.ts'
import { copyMasters } from './copy-masters.ts'
import { fitSlides } from './fit-slides.ts'
import { readLayouts } from './read-layouts.ts'

/** Of the file, and of the images that are copied from it. */
export const MAX_TEMPLATE_BYTES = 200_000_000
const MAX_XML_BYTES = 20_000_000
/** In EMU, as the format allows. */
const SLIDE_SIZES = { min: 914_400, max: 51_206_400 }
/** The start of an encrypted Office file, and of one in the formats before 2007. */
const COMPOUND_FILE_SIGNATURE = [0xd0, 0xcf, 0x11, 0xe0]
const RESAVE = 'Open it in PowerPoint, and save a copy as .potx or .pptx'

/** Its message says what is wrong with the file, and what to do. */
export class TemplateError extends Error {
  override name = 'TemplateError'
}

/** The colours that slides are rendered in, as `RRGGBB`. */
export interface TemplateColors {
  /** Undefined for an image. */
  background?: string
  text?: string
  accents: string[]
}

export interface UserTemplate extends Template {
  looks: Record<SlideKind, TemplateColors & { layoutName: string }>
}

/** Unpacks a part only when it is needed, so the template's slides and videos never are. */
function openArchive(bytes: Uint8Array): PartReader {
  // Names ignore case, and references to them are URLs.
  const normalize = (name: string) => name.replaceAll('\\', '/').replaceAll('%20', ' ').toLowerCase()
  const entries = new Map(listZipEntries(bytes).map(entry => [normalize(entry.name), entry]))
  const spendOnXml = createSizeBudget(MAX_XML_BYTES)
  const spendOnImages = createSizeBudget(MAX_TEMPLATE_BYTES)
  const unpacked = new Map<string, Uint8Array>()

  return {
    get(path) {
      const entry = entries.get(normalize(path))
      if (entry && !unpacked.has(entry.name)) {
        const spend = /\.(?:png|jpe?g|jfif|gif|svg|bmp|tiff?|[ew]mf)$/i.test(path) ? spendOnImages : spendOnXml
        spend(entry.size)
        unpacked.set(entry.name, entry.read())
      }
      return entry && unpacked.get(entry.name)
    },
  }
}

function readLook({ name, background, bodies, title, masterBody, schemeColors }: UserLayout, hasBody: boolean) {
  const accents = [1, 2, 3, 4, 5, 6].flatMap(number => schemeColors[`accent${number}`] ?? [])
  const placeholder = bodies[0] ?? (hasBody ? masterBody : title)
  return { layoutName: name, background, text: placeholder?.color ?? schemeColors.tx1, accents }
}

function readArchive(source: PartReader): UserTemplate {
  const path = readRelationships(source, '').entries.find(({ type }) => type === 'officeDocument')?.target
  const presentation = readXmlPart(source, path)
  if (presentation?.localName !== 'presentation')
    throw new TemplateError('this is not a PowerPoint presentation or template. Pass a .potx or .pptx file')
  if (presentation.namespaceURI !== PRESENTATION_NAMESPACE)
    throw new TemplateError(`the Strict Open XML format isn't supported. ${RESAVE}`)

  const [width = 0, height = 0] = ['cx', 'cy'].map(name => Number(findChild(presentation, 'sldSz')?.getAttribute(name)))
  if (![width, height].every(length => length >= SLIDE_SIZES.min && length <= SLIDE_SIZES.max))
    throw new TemplateError(`the template has no valid slide size. ${RESAVE}`)

  const targets = new Map(readRelationships(source, path!).entries.map(({ id, target }) => [id, target]))
  const masterIds = getChildren(findChild(presentation, 'sldMasterIdLst')).map(entry => getAttribute(entry, 'r:id'))
  const { parts, masters } = copyMasters(
    source,
    masterIds.flatMap(id => targets.get(id?.value ?? '') ?? []),
  )
  if (
    masters.length === 0 ||
    !masters.every(({ related }) => [...related.values()].some(({ kind }) => kind === 'theme'))
  )
    throw new Error('a master or a theme is missing')

  const page = { x: 0, y: 0, width: width / EMU_PER_PIXEL, height: height / EMU_PER_PIXEL }
  const layouts = chooseLayouts(masters.flatMap(readLayouts), page)
  if (!layouts)
    throw new TemplateError(
      'no layout has a title and room for content. Add one in PowerPoint, under View > Slide Master',
    )

  const textStyle = findChild(presentation, 'defaultTextStyle')
  return {
    parts,
    masters,
    size: { width, height },
    defaultTextStyle: textStyle && new XMLSerializer().serializeToString(textStyle),
    looks: {
      cover: readLook(layouts.title, false),
      section: readLook(layouts.secHead, false),
      content: readLook(layouts.obj, true),
    },
    arrange: slides => fitSlides(slides, layouts, page),
  }
}

/** @throws {TemplateError} if the file can't be used */
export function readTemplate(bytes: Uint8Array): UserTemplate {
  if (COMPOUND_FILE_SIGNATURE.every((byte, index) => bytes[index] === byte))
    throw new TemplateError(`the template is encrypted, or in the old .ppt format. ${RESAVE}, without a password`)

  try {
    return readArchive(openArchive(bytes))
  } catch (error) {
    if (error instanceof TemplateError) throw error
    if (error instanceof SizeLimitError)
      throw new TemplateError(
        `its layouts unpack to more than ${error.limit / 1e6} MB. Delete those that you don't need`,
      )
    throw new TemplateError(`the template is damaged, or not a PowerPoint file. ${RESAVE}`, { cause: error })
  }
}
