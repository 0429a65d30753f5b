import { decodeText, getEncoding } from '#compiler/utils'
import { encodeLatin1, readLatin1 } from './bytes.ts'
import { isGif, stripGif } from './strip-gif.ts'
import { isHeif, stripHeif } from './strip-heif.ts'
import { isJpeg, stripJpeg } from './strip-jpeg.ts'
import { isMp3, stripMp3 } from './strip-mp3.ts'
import { isMp4, stripMp4 } from './strip-mp4.ts'
import { isOgg, stripOgg } from './strip-ogg.ts'
import { isPng, stripPng } from './strip-png.ts'
import { stripSvg } from './strip-svg.ts'
import { isWav, stripWav } from './strip-wav.ts'
import { isWebm, stripWebm } from './strip-webm.ts'
import { isWebp, stripWebp } from './strip-webp.ts'

/** SVG editors wrap base64 over several lines, with line breaks or character references. */
const RE_BASE64_URL =
  /(data:[\w.+/-]*(?:;[\w=-]+)*?;base64,)([\w+/=\s]*(?:(?:&#(?:x0?[9ad]|1[03]|9);|%[\da-f]{2})[\w+/=\s]*)*)/gi
const RE_SVG_TEXT_URL = /^(data:image\/svg\+xml(?:;(?!base64)[\w=-]+)*,)(.*<\/svg>\s*|.*(?:\/|%2F)svg%3E(?:%0[AD])*)$/is

/** Reads markup with one character per byte, which preserves any ASCII-based encoding. UTF-16 becomes UTF-8. */
function readMarkup(bytes: Uint8Array): string | undefined {
  if (getEncoding(bytes) !== 'utf-8')
    return readMarkup(new TextEncoder().encode(decodeText(bytes, 'image.svg').replace(/^<\?xml[^>]*>/, '')))
  return /^(?:\xEF\xBB\xBF)?\s*</.test(readLatin1(bytes, 0, 1024)) ? readLatin1(bytes) : undefined
}

/**
 * Returns a copy of an image without EXIF, XMP, IPTC, comments, thumbnails, editor data and trailing bytes.
 * Pixels, animation, orientation and color profile are kept, and nothing is re-encoded.
 * The format is detected from the content. Other files are returned as they are.
 * @throws {Error} if the file is too damaged to locate its metadata
 */
export function stripImageMetadata(bytes: Uint8Array): Uint8Array {
  if (isJpeg(bytes)) return stripJpeg(bytes)
  if (isPng(bytes)) return stripPng(bytes)
  if (isWebp(bytes)) return stripWebp(bytes)
  if (isGif(bytes)) return stripGif(bytes)
  if (isHeif(bytes)) return stripHeif(bytes)
  const markup = readMarkup(bytes)
  return markup && /<(?:\w+:)?svg[\s>]/.test(markup) ? encodeLatin1(stripEmbeddedImages(stripSvg(markup))) : bytes
}

/** Like `stripImageMetadata`, but also removes the location, device, dates and tags of a video or audio file. */
export function stripMediaMetadata(bytes: Uint8Array): Uint8Array {
  if (isMp4(bytes) && !isHeif(bytes)) return stripMp4(bytes)
  if (isWebm(bytes)) return stripWebm(bytes)
  if (isOgg(bytes)) return stripOgg(bytes)
  if (isWav(bytes)) return stripWav(bytes)
  return isMp3(bytes) ? stripMp3(bytes) : stripImageMetadata(bytes)
}

function decodePercent(text: string): string {
  return text.replaceAll(/%([\da-f]{2})/gi, (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16)))
}

/** Strips the metadata of every base64 `data:` file in a text. */
export function stripEmbeddedImages(text: string): string {
  return text.replaceAll(RE_BASE64_URL, (url, prefix: string, data: string) => {
    const base64 = decodePercent(data).replaceAll(/&#\w+;|[\s=]/g, '')
    // Browsers don't display invalid base64 either.
    if (/[^a-z\d+/]/i.test(base64) || base64.length % 4 === 1) return url
    const original = atob(base64)
    const stripped = readLatin1(stripMediaMetadata(encodeLatin1(original)))
    return stripped === original ? url : prefix + btoa(stripped)
  })
}

/** Strips the metadata of the image in a `data:` URL. */
export function stripDataUrl(url: string): string {
  const [, prefix, data] = RE_SVG_TEXT_URL.exec(url) ?? []
  if (!prefix || !data) return stripEmbeddedImages(url)
  const original = decodePercent(readLatin1(new TextEncoder().encode(data)))
  const stripped = readLatin1(stripImageMetadata(encodeLatin1(original)))
  return stripped === original ? url : `data:image/svg+xml;base64,${btoa(stripped)}`
}
