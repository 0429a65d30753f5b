/** Saves the pixels of a picture that the slide shows, without the file's metadata. */
import type { Element } from '@xmldom/xmldom'
import type { Image } from 'mdast'
import type { Box } from '../../pptx/types.ts'
import type { Crop } from '../types.ts'
import type { SlideServices, SourceSlide } from './types.ts'
import { createCropJob } from '../../images/crop-image.ts'
import { isJpeg } from '../../images/strip-jpeg.ts'
import { stripImageMetadata } from '../../images/strip-metadata.ts'
import { findChild, getAttribute, getChildren } from '../office/xml.ts'
import { readCrop } from '../word/images.ts'
import { getImagePath } from './read-presentation.ts'

const WEB_FORMATS = ['png', 'jpeg', 'gif', 'svg']
const RE_PATH = /[a-z]:[\\/]|\\|(?:^|\s)[~.]{0,2}\/\S|\.(?:png|jpe?g|gif|bmp|tiff?|svg|[ew]mf|webp|heic|pdf|eps)\b/i
/** Office's own disclaimers, in several languages. */
const RE_GENERATED =
  /automatically generated|generated with (?:very )?\w+ confidence|AI-generated|automatisch (?:generiert|gegenereerd)|KI-generiert|générée? (?:automatiquement|par l.IA)|gener[a-z]+ autom[aá]ticamente|gerada automaticamente|generado por IA|自動的に生成|自动生成/i

export function readAltText(shape: Element): string {
  const description = findChild(getChildren(shape)[0], 'cNvPr')?.getAttribute('descr') ?? ''
  return RE_PATH.test(description) || RE_GENERATED.test(description) ? '' : description.replaceAll(/\s+/g, ' ').trim()
}

/** Adds what lies beyond the slide's edges to a crop. */
function cropToSlide(crop: Crop | undefined, box: Box, slideBox: Box): Crop {
  const { left = 0, top = 0, right = 0, bottom = 0, radius } = crop ?? {}
  const toWidth = (length: number) => (length > 1 ? (length / box.width) * (1 - left - right) : 0)
  const toHeight = (length: number) => (length > 1 ? (length / box.height) * (1 - top - bottom) : 0)

  return {
    left: left + toWidth(-box.x),
    top: top + toHeight(-box.y),
    right: right + toWidth(box.x + box.width - slideBox.width),
    bottom: bottom + toHeight(box.y + box.height - slideBox.height),
    radius,
  }
}

/**
 * Reports a picture that can't be saved, and returns undefined.
 * @param image an `a:blip`
 */
export async function convertPicture(
  image: Element | undefined,
  box: Box,
  slide: SourceSlide,
  { cropImage, saveImage, report }: SlideServices,
): Promise<Image | undefined> {
  const { archive, box: slideBox } = slide.presentation
  const path = getImagePath(slide, image)
  const stored = archive.getImage(path)
  if (!image || !stored) {
    report(getAttribute(image, 'r:link') ? 'linked picture' : 'picture that is missing or in an unknown format')
    return undefined
  }

  const crop = cropToSlide(readCrop(image), box, slideBox)
  const isCropped = Object.values(crop).some(Boolean)
  const isReady = !isCropped && WEB_FORMATS.includes(stored.format)
  let visible: Uint8Array
  try {
    const job = isReady ? undefined : createCropJob(stored.bytes, crop)
    visible = stripImageMetadata(job ? job.finish(await cropImage(job.bytes, job.crop, job.type)) : stored.bytes)
  } catch {
    report(isCropped ? "picture that can't be cropped" : "picture that can't be read")
    return undefined
  }

  const extension = isJpeg(visible) ? 'jpg' : isReady ? stored.format : 'png'
  return { type: 'image', url: saveImage(visible, extension), alt: '' }
}
