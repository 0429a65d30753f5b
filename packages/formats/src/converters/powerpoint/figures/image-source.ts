/** Provides the images for LibreOffice's copy, in formats that refer to no other file. */
import type { Element } from '@xmldom/xmldom'
import type { CropJob } from '../../../images/crop-image.ts'
import type { OfficeArchive } from '../../office/open-archive.ts'
import type { Relationships } from '../../office/read-parts.ts'
import type { Crop } from '../../types.ts'
import { encodeLatin1, readLatin1 } from '../../../images/bytes.ts'
import { createCropJob } from '../../../images/crop-image.ts'
import { isJpeg } from '../../../images/strip-jpeg.ts'
import { NO_CROP } from '../../word/images.ts'
import { applyCrops } from './apply-crops.ts'
import { MISSING_IMAGE_ID } from './prepare-part.ts'

/** It also converts other formats, such as SVG, and throws if it can't. */
export type CropImage = (bytes: Uint8Array, crop: Crop, type: CropJob['type']) => Uint8Array

type StoredImage = ReturnType<OfficeArchive['getImage']>

interface ImageSource {
  get: OfficeArchive['getImage']
  /** Adds the relationships that a prepared part needs. */
  relate: (root: Element, relationships: Relationships['entries']) => void
  /** How often the stand-in was used so far. */
  countMissing: () => number
}

/** PNG, JPEG, GIF, BMP, TIFF, EMF and WMF. LibreOffice goes by content, and would load what an SVG image links to. */
// oxlint-disable-next-line no-control-regex
const RE_SELF_CONTAINED = /^(?:\x89PNG|\xFF\xD8\xFF|GIF8|BM|II\*\0|MM\0\*|\x01\0\0\0|\xD7\xCD\xC6\x9A|[\x01\x02]\0\t\0)/
const RE_EMF_NAME = /\.emf$/i
const EMF_SIGNATURE = '\x01\0\0\0'
/** Replaces an image that can't be drawn or cropped, so that what it covers stays covered. */
const GREY_PIXEL = encodeLatin1('GIF89a\x01\0\x01\0\x80\0\0\xCC\xCC\xCC\0\0\0,\0\0\0\0\x01\0\x01\0\0\x02\x02D\x01\0;')

export function createImageSource(archive: OfficeArchive, cropImage: CropImage): ImageSource {
  const crops = new Map<string, { path: string; crop?: Crop }>()
  const loaded = new Map<string, StoredImage>()
  let missingCount = 0

  function load(key: string): StoredImage {
    const { path, crop } = crops.get(key) ?? { path: key }
    const image = archive.getImage(path)
    if (!image || (!crop && RE_SELF_CONTAINED.test(readLatin1(image.bytes, 0, 4)))) return image

    try {
      const job = createCropJob(image.bytes, crop ?? NO_CROP)
      const bytes = job.finish(cropImage(job.bytes, job.crop, job.type))
      return { format: isJpeg(bytes) ? 'jpeg' : 'png', bytes }
    } catch {
      return undefined
    }
  }

  function get(key: string): StoredImage {
    const image = loaded.getOrInsertComputed(key, load)
    if (!image) missingCount++
    return image ?? { format: 'gif', bytes: GREY_PIXEL }
  }

  function relate(root: Element, relationships: Relationships['entries']): void {
    const paths = new Map(relationships.map(({ id, target }) => [id, target]))
    relationships.push({ id: MISSING_IMAGE_ID, type: 'image', target: '' })

    function addCropped(originalId: string, crop: Crop): string {
      const request = { path: paths.get(originalId) ?? '', crop }
      const target = JSON.stringify(request)
      const id = `cropped${relationships.length}`
      crops.set(target, request)
      relationships.push({ id, type: 'image', target })
      return id
    }

    function isEmf(id: string): boolean {
      const path = paths.get(id) ?? ''
      const image = RE_EMF_NAME.test(path) ? loaded.getOrInsertComputed(path, load) : undefined
      return image !== undefined && readLatin1(image.bytes, 0, 4) === EMF_SIGNATURE
    }

    applyCrops(root, { isEmf, addCropped })
  }

  return { get, relate, countMissing: () => missingCount }
}
