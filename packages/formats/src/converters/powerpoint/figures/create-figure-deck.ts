/** Builds the file that LibreOffice gets. It has only listed kinds of parts, and no external relationship. */
import type { OfficeArchive } from '../../office/open-archive.ts'
import type { Presentation } from '../types.ts'
import type { Figure } from './types.ts'
import { XMLSerializer } from '@xmldom/xmldom'
import { parseXml } from '#base/xml'
import { encodeLatin1, readLatin1 } from '../../../images/bytes.ts'
import { addPart, NAMESPACES, zipPackage } from '../../../pptx/pptx-package.ts'
import { addCopy, copyPart, createCopyContext } from '../../../pptx/template/copy-masters.ts'
import { findChild } from '../../office/xml.ts'
import { findTarget } from '../read-presentation.ts'
import { EMU_PER_POINT } from '../read-shapes.ts'
import { preparePart } from './prepare-part.ts'

export interface FigurePages {
  figure: Figure
  /** The numbers of its page, and of the same page without it. */
  page: number
  backdrop: number
  lacksImage: boolean
}

interface FigureDeck {
  bytes: Uint8Array
  pages: FigurePages[]
  pageCount: number
}

const MAIN_PATH = 'ppt/presentation.xml'
const FIRST_SLIDE_ID = 256
/** PNG, JPEG, GIF, BMP, TIFF, EMF and WMF. LibreOffice goes by content, and would load what an SVG image links to. */
// eslint-disable-next-line no-control-regex
const RE_SELF_CONTAINED = /^(?:\x89PNG|\xFF\xD8\xFF|GIF8|BM|II\*\0|MM\0\*|\x01\0\0\0|\xD7\xCD\xC6\x9A|[\x01\x02]\0\t\0)/
/** Stands in for an image that can't be drawn, so that what it covers stays covered. */
const GREY_PIXEL = encodeLatin1('GIF89a\x01\0\x01\0\x80\0\0\xCC\xCC\xCC\0\0\0,\0\0\0\0\x01\0\x01\0\0\x02\x02D\x01\0;')

function writePresentation(presentation: Presentation, masterList: string, slideList: string): string {
  const { width, height } = presentation.box
  const textStyle = findChild(presentation.root, 'defaultTextStyle')
  return [
    `<p:presentation ${NAMESPACES}><p:sldMasterIdLst>${masterList}</p:sldMasterIdLst><p:sldIdLst>${slideList}</p:sldIdLst>`,
    `<p:sldSz cx="${Math.round(width * EMU_PER_POINT)}" cy="${Math.round(height * EMU_PER_POINT)}"/>`,
    textStyle ? new XMLSerializer().serializeToString(textStyle) : '',
    '</p:presentation>',
  ].join('')
}

/**
 * @param presentation the original
 * @param figures in any order
 * @param convertToPng is given images in other formats, such as SVG, and may throw
 */
export function createFigureDeck(
  presentation: Presentation,
  figures: Figure[],
  convertToPng: (bytes: Uint8Array) => Uint8Array,
): FigureDeck {
  const { archive, box } = presentation
  let missingImages = 0

  function getImage(path: string): ReturnType<OfficeArchive['getImage']> {
    try {
      const image = archive.getImage(path)
      if (image && RE_SELF_CONTAINED.test(readLatin1(image.bytes, 0, 4))) return image
      if (image) return { format: 'png', bytes: convertToPng(image.bytes) }
    } catch {
      // It is damaged, and counts as missing.
    }
    missingImages++
    return { format: 'gif', bytes: GREY_PIXEL }
  }

  const context = createCopyContext({ get: archive.get, getImage }, root => preparePart(root, box))
  const slidePaths: string[] = []

  function addSlide(xml: string, sourcePath: string): number {
    const path = `ppt/slides/slide${slidePaths.length + 1}.xml`
    addCopy({ path, sourcePath, root: parseXml(xml), related: new Map() }, 'slide', context)
    return slidePaths.push(path)
  }

  const backdrops = new Map<string, number>()
  const pages = figures.map(figure => {
    const { xml, backdropXml, slidePath } = figure
    let backdrop = addSlide(backdropXml, slidePath)
    // Most figures have the same one, and each page takes time.
    const key = JSON.stringify(context.target.xml.get(slidePaths.at(-1)!))
    if (backdrops.has(key)) context.target.xml.delete(slidePaths.pop()!)
    backdrop = backdrops.getOrInsert(key, backdrop)

    missingImages = 0
    const page = addSlide(xml, slidePath)
    return { figure, page, backdrop, lacksImage: missingImages > 0 }
  })

  const tableStyles = copyPart(findTarget(presentation, 'tableStyles') ?? '', 'tableStyles', context)
  addPart(context.target, MAIN_PATH, 'officeDocument', relate => {
    if (tableStyles) relate('tableStyles', tableStyles.path)
    const masters = [...context.copies.values()]
      .filter(({ kind }) => kind === 'slideMaster')
      .map(({ path }) => `<p:sldMasterId id="${context.createId()}" r:id="${relate('slideMaster', path)}"/>`)
    const slides = slidePaths.map((path, i) => `<p:sldId id="${FIRST_SLIDE_ID + i}" r:id="${relate('slide', path)}"/>`)
    return writePresentation(presentation, masters.join(''), slides.join(''))
  })

  return { bytes: zipPackage(context.target, [MAIN_PATH]), pages, pageCount: slidePaths.length }
}
