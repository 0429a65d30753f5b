/** Word keeps the whole image and only stores a crop rectangle, so the cropped-away pixels must be removed. */
import type { Element } from '@xmldom/xmldom'
import type { ImageFiles } from '../image-files.ts'
import type { SizeBudget } from '../size-budget.ts'
import type { Crop, ImportOptions } from '../types.ts'
import type { WordContext } from './context.ts'
import { createCropJob } from '../../images/crop-image.ts'
import { UNKNOWN_CROP } from '../../images/plan-crop.ts'
import { isJpeg } from '../../images/strip-jpeg.ts'
import { findChild, findDescendants, getName } from '../office/xml.ts'

const EDGES = ['left', 'top', 'right', 'bottom'] as const
const MAX_TILT_DEGREES = 30
const DEFAULT_CORNER_RADIUS = 16_667
const VML_RADII: Record<string, number | undefined> = { 'v:oval': 0.5, 'v:roundrect': 0.2 }
export const NO_CROP: Crop = { left: 0, top: 0, right: 0, bottom: 0 }

/** DrawingML counts in 100,000ths, VML in fractions or, with the suffix `f`, in 65,536ths. Both allow percentages. */
export function parseFraction(value: string, unit: number): number {
  const divisor = { '%': 100, 'f': 65_536 }[value.slice(-1)] ?? unit
  // A negative crop adds a margin.
  return Math.max(0, Number.parseFloat(value) / divisor || 0)
}

/** Returns the radius that removes at least the corners that an image's shape hides. Undefined for any other shape. */
export function readCornerRadius(image: Element): number | undefined {
  if (getName(image) !== 'a:blip') return VML_RADII[getName(image.parentElement!)] ?? 0

  // The image is a picture's content, or a shape's fill.
  const owner = image.parentElement!.parentElement!
  const properties = findChild(owner, 'spPr') ?? owner
  if (findChild(properties, 'a:custGeom')) return undefined

  const geometry = findChild(properties, 'a:prstGeom')
  const shape = geometry?.getAttribute('prst') ?? 'rect'
  if (!geometry || shape === 'rect') return 0
  if (shape === 'ellipse') return 0.5
  if (!shape.startsWith('round')) return undefined

  const radii = findDescendants(geometry, ['a:gd']).map(guide =>
    Number(guide.getAttribute('fmla')?.slice('val '.length)),
  )
  const radius = radii.length > 0 ? Math.max(...radii) : DEFAULT_CORNER_RADIUS
  return radius >= 0 ? Math.min(0.5, radius / 100_000) : undefined
}

export function readCrop(image: Element): Crop | undefined {
  const rectangle = findChild(image.parentElement!, 'a:srcRect')
  const [left = 0, top = 0, right = 0, bottom = 0] = EDGES.map(edge =>
    getName(image) === 'a:blip'
      ? parseFraction(rectangle?.getAttribute(edge.charAt(0)) ?? '', 100_000)
      : parseFraction(image.getAttribute(`crop${edge}`) ?? '', 1),
  )
  const radius = readCornerRadius(image)
  if (radius) return { left, top, right, bottom, radius }
  return left + top + right + bottom > 0 ? { left, top, right, bottom } : undefined
}

/** Whether an image is flipped, or rotated by more than a decorative tilt. */
export function isRotated(image: Element): boolean {
  const transform = findChild(image.parentElement!.parentElement!, 'spPr', 'a:xfrm')
  const degrees = Math.abs(Number(transform?.getAttribute('rot')) / 60_000) % 360
  const isFlipped = ['flipH', 'flipV'].some(name => ['1', 'true'].includes(transform?.getAttribute(name) ?? ''))
  return isFlipped || Math.min(degrees, 360 - degrees) > MAX_TILT_DEGREES
}

async function cropStoredPixels(bytes: Uint8Array, crop: Crop, { cropImage }: ImportOptions): Promise<Uint8Array> {
  const job = createCropJob(bytes, crop)
  return job.finish(await cropImage(job.bytes, job.crop, job.type))
}

/** Stores the visible pixels of each image and sets its URL. An image that can't be shown becomes its alt text. */
export async function storeImages(
  { images, parts, warnings }: Pick<WordContext, 'images' | 'parts' | 'warnings'>,
  files: ImageFiles,
  options: ImportOptions,
  spend: SizeBudget,
): Promise<void> {
  async function store(part: string, crop: Crop | undefined): Promise<string | undefined> {
    const original = parts.get(part)
    const extension = /\.(png|jpe?g|gif|svg|webp|avif)$/i.exec(part)?.[1]?.toLowerCase()
    if (original && extension && !crop) return files.add(original, extension)
    // Encoding also converts other formats that the platform decodes, such as BMP.
    const bytes = original && (await cropStoredPixels(original, crop ?? NO_CROP, options).catch(() => undefined))
    if (!bytes) return undefined
    spend(bytes.length)
    return files.add(bytes, isJpeg(bytes) ? 'jpeg' : 'png')
  }

  const urls = new Map<string, string | undefined>()
  for (const { node, part, crop, hasUnknownShape, paragraph } of images) {
    const key = JSON.stringify([part, crop])
    if (!urls.has(key)) urls.set(key, await store(part, crop))
    const url = urls.get(key)
    if (!url) warnings.add(parts.has(part) && crop ? 'uncroppable-image' : 'unsupported-image', paragraph)
    Object.assign(node, url ? { url: hasUnknownShape ? url + UNKNOWN_CROP : url } : { type: 'text', value: node.alt })
  }
}
