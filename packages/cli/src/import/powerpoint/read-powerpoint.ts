/** Converts a PowerPoint file one slide at a time, so that only one slide's XML and pictures are unpacked. */
import type { ImportTarget } from '#formats/documents'
import type { ConvertedSlide } from '#formats/powerpoint'
import { UserError } from '#base/errors'
import { SizeLimitError } from '#formats/documents'
import { convertSlide, listFigures, readPresentation, readSlide, writeMarkdown } from '#formats/powerpoint'
import { canDrawPdf } from '../../export/pdf/load-pdfjs.ts'
import { yieldToProgress } from '../../log/progress.ts'
import { cropImage } from '../crop-image.ts'
import { findLibreOffice } from './libreoffice.ts'
import { createThumbnailReader } from './read-thumbnails.ts'
import { renderFigures } from './render-figures.ts'

/** Both an encrypted file and the format before 2007 start with it. */
const COMPOUND_FILE_SIGNATURE = 'd0cf11e0'

/** Whatever fails in unpacking or parsing is a fault of the file. */
function readOrExplain<T>(what: string, read: () => T): T {
  try {
    return read()
  } catch (error) {
    if (error instanceof UserError) throw error
    if (error instanceof SizeLimitError)
      throw new UserError(`${what} is too large: it unpacks to more than ${error.limit / 1e6} MB. Split or simplify it`)
    throw new UserError(`${what} is damaged or not from PowerPoint. Open it there, and save it again as .pptx`)
  }
}

export async function readPowerPoint(bytes: Uint8Array, target: ImportTarget): Promise<string> {
  if (bytes.subarray(0, 4).toHex() === COMPOUND_FILE_SIGNATURE)
    throw new UserError('this file has a password or is in the old .ppt format. Save it as .pptx without a password')

  const presentation = readOrExplain('this file', () => readPresentation(bytes))
  const services = {
    cropImage,
    saveImage: target.saveImage,
    readThumbnail: createThumbnailReader(presentation),
    canDrawFigures: findLibreOffice() !== undefined && (await canDrawPdf()),
  }
  const total = presentation.slidePaths.length
  const slides: ConvertedSlide[] = []

  for (let number = 1; number <= total; number++) {
    const report = (description: string) => target.reportOmission(description, number)
    const slide = readOrExplain(`slide ${number}`, () => readSlide(presentation, number))
    if (slide) slides.push(await convertSlide(slide, { ...services, report }))
    else report('slide that is missing from the file')

    target.reportProgress(number, total)
    await yieldToProgress()
  }

  const figures = await renderFigures(presentation, listFigures(slides), target)
  return writeMarkdown(slides, figures, target.reportOmission)
}
