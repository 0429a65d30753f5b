/** Reads the list of slides, and each slide with the parts that it inherits from. */
import type { Element } from '@xmldom/xmldom'
import type { OfficeArchive } from '../office/open-archive.ts'
import type { Presentation, SourceShape, SourceSlide, XmlPart } from './types.ts'
import { UserError } from '#base/errors'
import { openArchive } from '../office/open-archive.ts'
import { readSchemeColors } from '../office/read-colors.ts'
import { readRelationships, readXmlPart } from '../office/read-parts.ts'
import { findChild, findDescendants, getAttribute, getChildren } from '../office/xml.ts'
import { EMU_PER_POINT, listLeaves, readFlag, readShapes } from './read-shapes.ts'

const MAX_SLIDES = 2000
/** An image is repeated if it is on so many slides, and on this share of them. */
const MIN_REPEATS = 4
const MIN_REPEAT_SHARE = 1 / 3
/** Parsed XML takes many times its size in memory. */
const MAX_PART_BYTES = 20_000_000
const ARCHIVE_OPTIONS = { maxXmlBytes: 500_000_000, maxImageBytes: 1_000_000_000, keepsParts: false }

function readPart(archive: OfficeArchive, path: string | undefined): XmlPart | undefined {
  const root = readXmlPart(archive, path)
  return root && path ? { path, root, relationships: readRelationships(archive, path).entries } : undefined
}

export function findTarget(part: Pick<XmlPart, 'relationships'> | undefined, type: string): string | undefined {
  return part?.relationships.find(entry => entry.type === type)?.target
}

export function getTarget(part: XmlPart, id: string | undefined): string | undefined {
  return part.relationships.find(entry => entry.id === id)?.target
}

/** `image`: an `a:blip`. */
export function getImagePath(part: XmlPart, image: Element | undefined): string {
  return getTarget(part, getAttribute(image, 'r:embed')?.value) ?? ''
}

function findRepeatedImages(archive: OfficeArchive, slidePaths: string[]): Set<string> {
  const uses = slidePaths
    .flatMap(path => readRelationships(archive, path).entries)
    .filter(({ type }) => type === 'image')
  const threshold = Math.max(MIN_REPEATS, MIN_REPEAT_SHARE * slidePaths.length)
  const repeated = [...Map.groupBy(uses, ({ target }) => target)].filter(([, { length }]) => length >= threshold)
  return new Set(repeated.map(([path]) => path))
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
  const slidePaths = slideIds.map(id => getTarget(main, getAttribute(id, 'r:id')?.value) ?? '')
  const sharedParts = new Map<string | undefined, XmlPart | undefined>()

  return {
    ...main,
    archive,
    box: { x: 0, y: 0, width, height },
    slidePaths,
    repeatedImages: findRepeatedImages(archive, slidePaths),
    readSharedPart(path) {
      if (!sharedParts.has(path)) sharedParts.set(path, readPart(archive, path))
      return sharedParts.get(path)
    },
  }
}

/** Reads SmartArt's stored drawing, because its data may hold more than the layout shows. */
function readSmartArt(frame: SourceShape, slide: XmlPart, archive: OfficeArchive): SourceShape[] {
  const readTarget = (id?: string | null) => readPart(archive, getTarget(slide, id ?? undefined))
  const data = readTarget(getAttribute(findDescendants(frame.element, ['relIds'])[0], 'r:dm')?.value)
  const drawing = data && readTarget(findDescendants(data.root, ['dataModelExt'])[0]?.getAttribute('relId'))

  return (drawing ? listLeaves(readShapes(drawing)) : []).map((shape, index, { length }) => ({
    ...shape,
    box: { ...shape.box, x: frame.box.x + shape.box.x, y: frame.box.y + shape.box.y },
    zIndex: frame.zIndex + (index + 1) / (length + 1),
  }))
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

  const shapes = readShapes(part, layout, master)
  for (const shape of listLeaves(shapes))
    if (shape.kind === 'smartart') shape.children = readSmartArt(shape, part, presentation.archive)

  return {
    ...part,
    number,
    isHidden: readFlag(part.root, 'show') === false,
    presentation,
    layout,
    master,
    theme,
    notes: readPart(presentation.archive, findTarget(part, 'notesSlide')),
    colors: readSchemeColors(findChild(theme?.root, 'a:themeElements', 'a:clrScheme'), colorMap),
    shapes,
  }
}
