import type { Image } from 'mdast'
import type { ImageLookup } from '../../model/image-lookup.ts'
import type { OptionReader } from '../../model/node-options.ts'
import { isAudioFile, isMediaFile } from '../../model/media.ts'
import { createOptionReader } from '../../model/node-options.ts'
import { withData } from '../../model/nodes.ts'
import { getAltText } from './alt-text.ts'

interface MediaContext {
  findImage: ImageLookup
  /** Reports why a poster isn't shown. */
  onPosterProblem: (url: string, problem: string) => void
}

/** A media fragment that selects a part. `#t=0.1` only makes Safari show the first frame. */
const RE_TIME_RANGE = /#t=(?!0?\.\d+$|0$)/
const PIXELS_PER_UNIT = new Map(Object.entries({ px: 1, pt: 4 / 3, em: 16, rem: 16, mm: 3.78, cm: 37.8, in: 96 }))

function takeFlag(options: OptionReader, names: string[]): true | undefined {
  return options.take(names).some(value => !/^\{?(?:false|no|off|0)\}?$/i.test(value)) || undefined
}

/** Returns 0 for what isn't a length, and undefined for a share of the width, which is a choice and gets reported. */
function parsePixels(value: string): number | undefined {
  if (/(?<!^100)%$/.test(value)) return undefined

  const [, number, unit = 'px'] = /^([\d.]+)([a-z]+)?$/.exec(value) ?? []
  return Number(number) * (PIXELS_PER_UNIT.get(unit) ?? 0) || 0
}

/** Editors write the size that an image has on a page. Returns its height in px. */
function takePageHeight(options: OptionReader, { data = {} }: Image): number | undefined {
  const [width = 0] = options.take(['width', 'w', 'figwidth'], parsePixels)
  const [height] = options.take(['height', 'h'], parsePixels)
  return height || (width * (data.height ?? 1)) / (data.width ?? 1) || undefined
}

/** Pandoc's `.wide` is a class, unless it has been taken as a flag. */
function takeClasses(options: OptionReader, { data }: Image): void {
  options.take((data?.options ?? []).flatMap(({ name }) => (name.startsWith('.') ? name : [])))
}

function findPoster(url: string, { findImage, onPosterProblem }: MediaContext): string | undefined {
  const found = findImage(url)
  if ('url' in found && !found.drawing && !isMediaFile(found.url)) return found.url

  onPosterProblem(url, 'problem' in found ? found.problem : 'is not an image. Use a PNG or JPEG file')
  return undefined
}

/** Like a browser, takes the first of a video's sources that can be played. */
export function chooseSource(image: Image, findImage: ImageLookup): Image {
  const options = createOptionReader(image)
  const [sources] = options.take(['sources'])
  if (!sources) return image

  const url = [image.url, ...sources.split('\n')].find(source => 'url' in findImage(source)) ?? image.url
  return withData({ ...image, url }, { options: options.listUnused() })
}

/**
 * Takes the options of an image, a video or a sound.
 * @param image has its file's URL
 * @param writtenUrl the one in the article
 */
export function applyMediaOptions(image: Image, writtenUrl: string, context: MediaContext): Image {
  const isMedia = isMediaFile(image.url)
  const range = isMedia && RE_TIME_RANGE.test(writtenUrl) ? [{ name: '#t', value: '' }] : []
  if (!image.data?.options && range.length === 0) return image

  const options = createOptionReader(withData(image, { options: [...(image.data?.options ?? []), ...range] }))
  const playback = isMedia && {
    autoplay: takeFlag(options, ['autoplay', 'data-autoplay']),
    loop: takeFlag(options, ['loop']),
    muted: takeFlag(options, ['muted', 'mute']),
  }
  const [posterUrl] = isMedia && !isAudioFile(image.url) ? options.take(['poster']) : []
  const poster = posterUrl ? findPoster(posterUrl, context) : undefined
  const [alt] = image.alt ? [image.alt] : options.take(['alt', 'fig-alt'])
  const pageHeight = takePageHeight(options, image)
  const classes = options.take(['class']).flatMap(value => value.split(/[\s,]+/))
  const appearsAlone = classes.includes('fragment') || takeFlag(options, ['.fragment'])
  takeClasses(options, image)

  return withData(
    { ...image, alt: getAltText({ ...image, alt }) },
    { ...playback, poster, pageHeight, appearsAlone, options: options.listUnused() },
  )
}
