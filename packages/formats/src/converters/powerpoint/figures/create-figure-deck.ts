/** Builds the file that LibreOffice gets. It has only listed kinds of parts, and no external relationship. */
import type { Presentation } from '../types.ts'
import type { CropImage } from './image-source.ts'
import type { Figure } from './types.ts'
import { XMLSerializer } from '@xmldom/xmldom'
import { parseXml } from '#base/xml'
import { addPart, NAMESPACES, zipPackage } from '../../../pptx/pptx-package.ts'
import { addCopy, copyPart, createCopyContext } from '../../../pptx/template/copy-masters.ts'
import { findChild } from '../../office/xml.ts'
import { findTarget } from '../read-presentation.ts'
import { EMU_PER_POINT } from '../read-shapes.ts'
import { createImageSource } from './image-source.ts'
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

export function createFigureDeck(presentation: Presentation, figures: Figure[], cropImage: CropImage): FigureDeck {
  const { archive, box } = presentation
  const images = createImageSource(archive, cropImage)
  const context = createCopyContext({ get: archive.get, getImage: images.get }, (root, relationships) => {
    preparePart(root, box)
    images.relate(root, relationships)
  })
  const slidePaths: string[] = []

  function addSlide(xml: string, sourcePath: string): number {
    const path = `ppt/slides/slide${slidePaths.length + 1}.xml`
    addCopy({ path, sourcePath, root: parseXml(xml), related: new Map() }, 'slide', context)
    return slidePaths.push(path)
  }

  const backdrops = new Map<string, number>()
  const pages = figures.map(figure => {
    const { xml, backdropXml, slidePath } = figure
    const added = addSlide(backdropXml, slidePath)
    // Most figures have the same one, and each page takes time.
    const key = JSON.stringify(context.target.xml.get(slidePaths.at(-1)!))
    if (backdrops.has(key)) context.target.xml.delete(slidePaths.pop()!)
    const backdrop = backdrops.getOrInsert(key, added)

    const missingBefore = images.countMissing()
    const page = addSlide(xml, slidePath)
    return { figure, page, backdrop, lacksImage: images.countMissing() > missingBefore }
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
