import type { Crop } from '#formats/files'
import { drawCrop, isDarkImage, JPEG_QUALITY } from '#formats/images'

function createContext(width: number, height: number): OffscreenCanvasRenderingContext2D {
  return new OffscreenCanvas(width, height).getContext('2d')!
}

/** @throws {Error} if the browser can't decode the image */
export async function isDarkPhoto(bytes: Uint8Array): Promise<boolean> {
  const bitmap = await createImageBitmap(new Blob([bytes as BlobPart]))
  try {
    return isDarkImage(bitmap, createContext)
  } finally {
    bitmap.close()
  }
}

/** Crops an image with the browser's codecs. */
export async function cropImage(bytes: Uint8Array, crop: Crop, type: string): Promise<Uint8Array> {
  const bitmap = await createImageBitmap(new Blob([bytes as BlobPart]))
  try {
    const { canvas } = drawCrop(bitmap, crop, createContext)
    return new Uint8Array(await (await canvas.convertToBlob({ type, quality: JPEG_QUALITY })).arrayBuffer())
  } finally {
    bitmap.close()
  }
}
