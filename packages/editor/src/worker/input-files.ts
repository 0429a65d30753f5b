import type { create } from 'fontkit'
import type { FoundImage, ImageLookup, PhotoLookup } from '#compiler'
import type { FontLookup } from '#compiler/branding'
import type { InputFile } from './types.ts'
import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex } from '@noble/hashes/utils.js'
import { strToU8 } from 'fflate'
import { attachDrawingLeaks } from '#compiler'
import { isFontFile } from '#compiler/branding'
import { findFontFamily } from '#compiler/measure'
import { decodeIncludedText, decodeUrl, getPlayerSize, getSvgSize, isMediaFile, isRemoteUrl } from '#compiler/utils'
import { isDrawingFile, resolveDrawing } from '#diagrams/drawings'
import { listCopyPaths } from '#formats/downloads'
import {
  checkQuickTime,
  cropImage,
  getPublishedExtension,
  hasLightInk,
  readDisplaySize,
  readLatin1,
  stripMediaMetadata,
  wrapOrientedWebp,
} from '#formats/images'

const RE_PDF = /^[^?#]*\.pdf(?:[?#]|$)/i
const RE_DATA_URL = /^data:image\/(png|jpe?g|gif|webp);base64,(.+)$/i

/** Resolves the article's references against the files that the user opened. */
export class InputFiles {
  /** The SVG of each compiled drawing, by name. */
  readonly drawings = new Map<string, string>()
  readonly #bytes: Map<string, Uint8Array>
  /** By path. Stripping and hashing a video on every keystroke would be slow. */
  readonly #images = new Map<string, FoundImage>()
  #openFont: typeof create | undefined

  constructor(files: readonly InputFile[] = []) {
    this.#bytes = new Map(files.map(({ path, bytes }) => [path, bytes]))
  }

  /** Resolves a URL to the file at that path, or else to the shortest path with the same ending. */
  #resolvePath(url: string): string | undefined {
    const names = decodeUrl(url.split(/[?#]/)[0]!)
      .replace(/^[a-z]+:\/\/[^/]+/i, '')
      .split('/')
    const parts = names.filter(part => part && part !== '.' && part !== '..')
    for (const from of parts.keys()) {
      const end = parts.slice(from).join('/')
      const [nearest] = [...this.#bytes.keys()]
        .filter(path => path === end || path.endsWith(`/${end}`))
        .sort((one, other) => one.length - other.length)
      if (nearest) return nearest
    }
    return undefined
  }

  #resolveImagePath(url: string): string | undefined {
    const candidates = isRemoteUrl(url) ? listCopyPaths(url) : [url]
    return candidates.map(candidate => this.#resolvePath(candidate)).find(Boolean)
  }

  /** Loads fontkit, but only if there is a font file. */
  async loadFontParser(): Promise<void> {
    if (!this.#openFont && [...this.#bytes.keys()].some(isFontFile)) this.#openFont = (await import('fontkit')).create
  }

  /**
   * Creates the compiler's font lookup.
   * @param found receives each font's path, by its name in the deck
   * @param missing the message for a missing file
   */
  createFontLookup(found: Record<string, string>, missing: string): FontLookup {
    const read = (path: string) => {
      try {
        return this.#openFont!(this.#bytes.get(path)!)
      } catch {
        // fontkit has no error type for a damaged file.
        return undefined
      }
    }
    return url => {
      const path = this.#resolvePath(url)
      if (!path) return { problem: missing }
      const folder = path.slice(0, path.lastIndexOf('/') + 1)
      const siblings = [...this.#bytes.keys()].filter(other => other.slice(0, other.lastIndexOf('/') + 1) === folder)
      const family = findFontFamily(path, siblings, read)
      if (!family) return { problem: 'is not a readable font. Convert it to WOFF2, TTF or OTF' }
      return family.map(({ path, weight, isItalic, measure }) => {
        const hash = bytesToHex(sha256(this.#bytes.get(path)!)).slice(0, 8)
        const file = `./own/font-${hash}${/\.\w+$/.exec(path)![0].toLowerCase()}`
        found[file] = path
        return { file, weight, ...(isItalic && { isItalic }), measure }
      })
    }
  }

  readText(url: string): string | undefined {
    const path = this.#resolvePath(url)
    return path && decodeIncludedText(this.#bytes.get(path)!)
  }

  #addDrawing(source: string, file: string, findPhoto?: PhotoLookup): FoundImage | undefined {
    const drawing = resolveDrawing(source, { file, findPhoto, hash: text => bytesToHex(sha256(strToU8(text))) })
    if (drawing) this.drawings.set(drawing.name, drawing.svg)
    return drawing && attachDrawingLeaks(drawing.image, source)
  }

  #readImage(path: string, findPhoto?: PhotoLookup): FoundImage {
    const bytes = this.#bytes.get(path)!
    const drawing = isDrawingFile(path) && this.#addDrawing(decodeIncludedText(bytes), path, findPhoto)
    return drawing || describeImage(path, bytes)
  }

  /**
   * Creates the compiler's image lookup.
   * @param found receives each image's path, by its name in the deck
   * @param missing the message for a missing file
   */
  createImageLookup(found: Record<string, string>, missing: string): ImageLookup {
    return (url, source, findPhoto) => {
      if (source !== undefined)
        return (
          this.#addDrawing(source, url, findPhoto) ?? { problem: 'has its own colours. Save its code block as a file' }
        )

      if (RE_PDF.test(url) && !isRemoteUrl(url))
        return { problem: 'is a PDF, which only the podium command can draw. Save the figure as PNG or SVG' }

      const [, type, data] = RE_DATA_URL.exec(url) ?? []
      const path = data ? '' : this.#resolveImagePath(url)
      if (path === undefined) return { problem: missing }
      try {
        if (data) return describeDataUrl(url, strToU8(atob(data), true), `.${type}`)
        const { problem, warning } = /\.mov$/i.test(path) ? checkQuickTime(this.#bytes.get(path)!) : {}
        if (problem) return { problem }

        const image = this.#images.get(path) ?? { ...this.#readImage(path), warning }
        this.#images.set(path, image)
        if (image.drawing) return findPhoto && image.drawing.photoUrls ? this.#readImage(path, findPhoto) : image

        found[image.url] = path
        const crop = url.includes('#') && cropImage(url, toPublishedBytes(this.#bytes.get(path)!), image)
        const whole = isRemoteUrl(url) ? { ...image, isDownloaded: true } : image
        if (!crop) return whole
        const { svg, ...size } = crop
        return { ...whole, ...size, url: `data:image/svg+xml;base64,${btoa(svg)}`, wholeUrl: image.url }
      } catch {
        // The image parsers have no common error type for a damaged file.
        return { problem: 'is not a readable image. Convert it to PNG or SVG' }
      }
    }
  }
}

function toPublishedBytes(original: Uint8Array): Uint8Array {
  return wrapOrientedWebp(original) ?? stripMediaMetadata(original)
}

/** It has no file, so the deck keeps a data URL. The asset store removes its metadata. */
function describeDataUrl(url: string, bytes: Uint8Array, extension: string): FoundImage {
  const wrapped = wrapOrientedWebp(bytes)
  return {
    url: wrapped ? `data:image/svg+xml;base64,${btoa(readLatin1(wrapped))}` : url,
    ...describeMedia(bytes, extension),
  }
}

function describeImage(path: string, original: Uint8Array): FoundImage {
  const extension = /\.\w+$/.exec(path)?.[0].toLowerCase() ?? ''
  const bytes = stripMediaMetadata(original)
  const publishedExtension = wrapOrientedWebp(bytes) ? '.svg' : getPublishedExtension(extension)
  const url = `./images/${toFileSlug(path)}-${bytesToHex(sha256(bytes)).slice(0, 8)}${publishedExtension}`
  return { url, ...describeMedia(bytes, extension) }
}

/** @throws {Error} if the bytes aren't an image */
function describeMedia(bytes: Uint8Array, extension: string): Omit<FoundImage, 'url'> {
  if (isMediaFile(extension)) return getPlayerSize(extension)
  const vectorSize = extension === '.svg' ? getSvgSize(new TextDecoder().decode(bytes)) : undefined
  return { ...(vectorSize ?? readDisplaySize(bytes)), hasLightInk: hasLightInk(bytes) }
}

function toFileSlug(path: string): string {
  const name = path
    .split('/')
    .at(-1)!
    .replace(/\.\w+$/, '')
    .toLowerCase()
  return (
    name
      .replaceAll(/[^a-z0-9]+/g, '-')
      .replaceAll(/^-|-$/g, '')
      .slice(0, 40) || 'image'
  )
}
