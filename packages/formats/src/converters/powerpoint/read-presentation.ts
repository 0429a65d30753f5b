/** Reads the list of slides, and each slide with the parts that it inherits from. */
import type { OfficeArchive } from '../office/open-archive.ts'
import type { Presentation, SourceSlide, XmlPart } from './types.ts'
import { UserError } from '#base/errors'
import { openArchive } from '../office/open-archive.ts'
import { readSchemeColors } from '../office/read-colors.ts'
import { readRelationships, readXmlPart } from '../office/read-parts.ts'
import { findChild, getAttribute, getChildren } from '../office/xml.ts'
import { EMU_PER_POINT, readFlag, readShapes } from './read-shapes.ts'

const MAX_SLIDES = 2000
/** Parsed XML takes many times its size in memory. */
const MAX_PART_BYTES = 20_000_000
const ARCHIVE_OPTIONS = { maxXmlBytes: 500_000_000, maxImageBytes: 1_000_000_000, keepsParts: false }

export function readPart(archive: OfficeArchive, path: string | undefined): XmlPart | undefined {
  const root = readXmlPart(archive, path)
  return root && path ? { path, root, relationships: readRelationships(archive, path).entries } : undefined
}

export function findTarget(part: Pick<XmlPart, 'relationships'> | undefined, type: string): string | undefined {
  return part?.relationships.find(entry => entry.type === type)?.target
}

export function getTarget(part: XmlPart, id: string | undefined): string | undefined {
  return part.relationships.find(entry => entry.id === id)?.target
}

export function readPresentation(bytes: Uint8Array): Presentation {
  const archive = openArchive(bytes, { ...ARCHIVE_OPTIONS, maxXmlPartBytes: MAX_PART_BYTES })
  const main = readPart(
    archive,
    findTarget({ relationships: readRelationships(archive, '').entries }, 'officeDocument'),
  )
  if (main?.root.localName !== 'presentation') throw new Error('not a presentation')

  const slideIds = getChildren(findChild(main.root, 'sldIdLst'))
  if (slideIds.length === 0) throw new UserError('the presentation has no slides. Add one, or import another file')
  if (slideIds.length > MAX_SLIDES)
    throw new UserError(`it has ${slideIds.length} slides, and the limit is ${MAX_SLIDES}. Split it in PowerPoint`)

  const size = findChild(main.root, 'sldSz')
  const width = Number(size?.getAttribute('cx')) / EMU_PER_POINT || 720
  const height = Number(size?.getAttribute('cy')) / EMU_PER_POINT || 540
  const sharedParts = new Map<string | undefined, XmlPart | undefined>()

  return {
    ...main,
    archive,
    box: { x: 0, y: 0, width, height },
    slidePaths: slideIds.map(id => getTarget(main, getAttribute(id, 'r:id')?.value) ?? ''),
    readSharedPart(path) {
      if (!sharedParts.has(path)) sharedParts.set(path, readPart(archive, path))
      return sharedParts.get(path)
    },
  }
}

/** Returns undefined if the slide's part is missing. */
export function readSlide(presentation: Presentation, number: number): SourceSlide | undefined {
  const part = readPart(presentation.archive, presentation.slidePaths[number - 1])
  if (!part) return undefined

  const layout = presentation.readSharedPart(findTarget(part, 'slideLayout'))
  const master = presentation.readSharedPart(findTarget(layout, 'slideMaster'))
  const theme = presentation.readSharedPart(findTarget(master, 'theme'))
  const colorMap =
    findChild(part.root, 'clrMapOvr', 'a:overrideClrMapping') ??
    findChild(layout?.root, 'clrMapOvr', 'a:overrideClrMapping') ??
    findChild(master?.root, 'clrMap')

  return {
    ...part,
    number,
    isHidden: readFlag(part.root, 'show') === false,
    presentation,
    layout,
    master,
    theme,
    colors: readSchemeColors(findChild(theme?.root, 'a:themeElements', 'a:clrScheme'), colorMap),
    shapes: readShapes(part, layout, master),
  }
}
