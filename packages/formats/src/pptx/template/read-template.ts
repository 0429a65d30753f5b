/** Reads a user's .potx or .pptx file as a template. */
import type { OfficeArchive } from '../../converters/office/open-archive.ts'
import type { PartReader } from '../../converters/office/read-parts.ts'
import type { SlideKind } from '../types.ts'
import type { TitledLayout } from './choose-layouts.ts'
import type { LayoutPlaceholder, Template } from './types.ts'
import { XMLSerializer } from '@xmldom/xmldom'
import { openArchive } from '../../converters/office/open-archive.ts'
import { readRelationships, readXmlPart } from '../../converters/office/read-parts.ts'
import { findChild, getAttribute, getChildren } from '../../converters/office/xml.ts'
import { SizeLimitError } from '../../converters/size-budget.ts'
import { PRESENTATION_NAMESPACE } from '../pptx-package.ts'
import { EMU_PER_PIXEL } from '../xml/text-xml.ts'
import { findBackdrop } from './avoid-artwork.ts'
import { chooseLayouts } from './choose-layouts.ts'
import { copyMasters } from './copy-masters.ts'
import { fitSlides } from './fit-slides.ts'
import { readLayouts } from './read-layouts.ts'

/** Of the file, and of the images that are copied from it. */
export const MAX_TEMPLATE_BYTES = 200_000_000
const ARCHIVE_OPTIONS = { maxXmlBytes: 20_000_000, maxImageBytes: MAX_TEMPLATE_BYTES, keepsParts: true }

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
  /** The content layout's master, if the template has several. */
  masterName?: string
  /** The names of the layouts that lost an image or an object. A master's and a theme's are empty. */
  incompleteLayouts: string[]
}

/** Returns the slides' positions by their layout's path. Only their relationships are read. */
function groupSlidesByLayout(source: PartReader, slidePaths: string[]): Map<string, number[]> {
  const groups = new Map<string, number[]>()
  for (const [position, path] of [...new Set(slidePaths)].entries()) {
    const layout = readRelationships(source, path).entries.find(({ type }) => type === 'slideLayout')?.target ?? ''
    const positions = groups.get(layout) ?? []
    positions.push(position)
    groups.set(layout, positions)
  }
  return groups
}

function readLook(layout: TitledLayout, text: LayoutPlaceholder = layout.bodies[0] ?? layout.title) {
  const { name, schemeColors } = layout
  return {
    layoutName: name,
    background: text.fill ?? findBackdrop(layout, text.box) ?? layout.background,
    text: text.color ?? schemeColors.tx1,
    accents: [1, 2, 3, 4, 5, 6].flatMap(number => schemeColors[`accent${number}`] ?? []),
  }
}

function readArchive(source: OfficeArchive): UserTemplate {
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
  const listPaths = (list: string) =>
    getChildren(findChild(presentation, list)).flatMap(
      entry => targets.get(getAttribute(entry, 'r:id')?.value ?? '') ?? [],
    )
  const { parts, masters, incomplete } = copyMasters(source, listPaths('sldMasterIdLst'))
  if (
    masters.length === 0 ||
    !masters.every(({ related }) => [...related.values()].some(({ kind }) => kind === 'theme'))
  )
    throw new Error('a master or a theme is missing')

  const page = { x: 0, y: 0, width: width / EMU_PER_PIXEL, height: height / EMU_PER_PIXEL }
  const slidesByLayout = groupSlidesByLayout(source, listPaths('sldIdLst'))
  const layouts = chooseLayouts(
    masters.flatMap(master => readLayouts(master, slidesByLayout)),
    page,
  )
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
      cover: readLook(layouts.title),
      section: readLook(layouts.secHead),
      content: readLook(layouts.obj, layouts.content),
    },
    masterName: masters.length > 1 ? layouts.obj.master.name : undefined,
    incompleteLayouts: incomplete.map(({ root }) => findChild(root, 'cSld')?.getAttribute('name') ?? ''),
    arrange: slides => fitSlides(slides, layouts, page),
  }
}

/** @throws {TemplateError} if the file can't be used */
export function readTemplate(bytes: Uint8Array): UserTemplate {
  if (COMPOUND_FILE_SIGNATURE.every((byte, index) => bytes[index] === byte))
    throw new TemplateError(`the template is encrypted, or in the old .ppt format. ${RESAVE}, without a password`)

  try {
    return readArchive(openArchive(bytes, ARCHIVE_OPTIONS))
  } catch (error) {
    if (error instanceof TemplateError) throw error
    if (error instanceof SizeLimitError)
      throw new TemplateError(
        `its layouts unpack to more than ${error.limit / 1e6} MB. Delete those that you don't need`,
      )
    throw new TemplateError(`the template is damaged, or not a PowerPoint file. ${RESAVE}`, { cause: error })
  }
}
