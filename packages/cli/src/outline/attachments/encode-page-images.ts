interface PixelSize {
  width: number
  height: number
}

interface EncodeOptions {
  maxSize: PixelSize
  /** Set for an SVG, which may have no natural size. A bitmap's natural size follows its EXIF orientation. */
  vectorSize?: PixelSize
  background: string
}

/**
 * Draws the page's images, which have the same size, below each other. It runs in the page, so it can use nothing outside
 * itself.
 * @returns a PNG or JPEG data URL, or undefined if an image can't be decoded
 */
export async function encodePageImages({
  maxSize,
  vectorSize,
  background,
}: EncodeOptions): Promise<string | undefined> {
  const MAX_VECTOR_SCALE = 2
  /** A larger one is usually a photo. */
  const MAX_PNG_LENGTH = 700_000
  const JPEG_QUALITY = 0.85

  const images = [...document.images]
  const results = await Promise.allSettled(images.map(image => image.decode()))
  if (results.some(({ status }) => status === 'rejected')) return undefined

  const size = vectorSize ?? { width: images[0]!.naturalWidth, height: images[0]!.naturalHeight }
  const maxHeight = Math.floor(maxSize.height / images.length)
  const scale = Math.min(vectorSize ? MAX_VECTOR_SCALE : 1, maxSize.width / size.width, maxHeight / size.height)
  const width = Math.max(1, Math.round(size.width * scale))
  const height = Math.max(1, Math.round(size.height * scale))

  const canvas = Object.assign(document.createElement('canvas'), { width, height: height * images.length })
  const context = canvas.getContext('2d')!
  context.fillStyle = background
  context.fillRect(0, 0, canvas.width, canvas.height)
  context.imageSmoothingQuality = 'high'
  images.forEach((image, index) => context.drawImage(image, 0, index * height, width, height))

  const png = canvas.toDataURL('image/png')
  return png.length <= MAX_PNG_LENGTH ? png : canvas.toDataURL('image/jpeg', JPEG_QUALITY)
}
