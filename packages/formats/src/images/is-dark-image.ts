/** What the 2D contexts of a browser and of Node have in common. */
interface SampleContext<Source> {
  drawImage: (image: Source, x: number, y: number, width: number, height: number) => void
  getImageData: (x: number, y: number, width: number, height: number) => { data: ArrayLike<number> }
}

const SAMPLES_PER_SIDE = 32
/** A pixel is dark if no channel reaches this. */
const DARK = 100
const MIN_DARK_SHARE = 0.6

/** Whether most of a decoded image is opaque and dark, like a night sky or an X-ray. */
export function isDarkImage<Source>(
  image: Source,
  createContext: (width: number, height: number) => SampleContext<Source>,
): boolean {
  const context = createContext(SAMPLES_PER_SIDE, SAMPLES_PER_SIDE)
  context.drawImage(image, 0, 0, SAMPLES_PER_SIDE, SAMPLES_PER_SIDE)
  const { data } = context.getImageData(0, 0, SAMPLES_PER_SIDE, SAMPLES_PER_SIDE)

  let darkPixels = 0
  for (let offset = 0; offset < data.length; offset += 4) {
    const isOpaque = data[offset + 3] === 255
    if (isOpaque && Math.max(data[offset]!, data[offset + 1]!, data[offset + 2]!) < DARK) darkPixels++
  }
  return darkPixels > MIN_DARK_SHARE * SAMPLES_PER_SIDE ** 2
}
