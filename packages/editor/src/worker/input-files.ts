import type { create } from 'fontkit'
import type { DrawingAccess, FoundImage, ImageLookup, PartLookup, TextLookup } from '#compiler'
import type { FontLookup } from '#compiler/branding'
import type { CropJob } from '#formats/images'
import type { InputFile } from './types.ts'
import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex } from '@noble/hashes/utils.js'
import { strToU8 } from 'fflate'
import { attachDrawingLeaks } from '#compiler'
import { isFontFile } from '#compiler/branding'
import { findFontFamily } from '#compiler/measure'
import { hasReferences, isDrawingFile, RE_CROP } from '#compiler/photos'
import {
  ArticleError,
  decodeForSearch,
  decodePath,
  decodeText,
  decodeUrl,
  getPlayerSize,
  getSvgSize,
  isMediaFile,
  isRemoteUrl,
} from '#compiler/utils'
import { resolveDrawing } from '#diagrams/drawings'
import { listCopyPaths } from '#formats/downloads'
import {
  checkQuickTime,
  describeCrop,
  getPublishedExtension,
  hasLightInk,
  planCrop,
  readDisplaySize,
  readLatin1,
  refuseCrop,
  stripMediaMetadata,
  wrapOrientedWebp,
} from '#formats/images'
import { cropImage, isDarkPhoto } from './crop-image.ts'

const RE_PDF = /^[^?#]*\.pdf(?:[?#]|$)/i
const RE_DATA_URL = /^data:image\/(png|jpe?g|gif|webp);base64,(.+)$/i

/** Resolves the article's references against the files that the user opened. */
export class InputFiles {
  /** The SVG of each compiled drawing, by name. */
  readonly drawings = new Map<string, string>()
  readonly #bytes: Map<string, Uint8Array>
  /** By path. Stripping and hashing a video on every keystroke would be slow. */
  readonly #images = new Map<string, FoundImage>()
  /** Data URLs, by image and crop. Undefined if the browser can't decode the image. */
  readonly #crops = new Map<string, string | undefined>()
  readonly #pendingCrops = new Map<string, CropJob>()
  /** By URL: whether a drawing's photo is dark. */
  readonly #darkPhotos = new Map<string, boolean>()
  readonly #pendingPhotos = new Set<string>()
  #openFont: typeof create | undefined

  constructor(files: readonly InputFile[] = []) {
    this.#bytes = new Map(files.map(({ path, bytes }) => [path, bytes]))
  }

  /** Resolves a URL to the file at that path, or else to the shortest path with the same ending. */
  #resolvePath(url: string, decode = decodeUrl): string | undefined {
    const names = decode(url.split(/[?#]/)[0]!)
      .replace(/^[a-z]+:\/\/[^/]+/i, '')
      .split('/')
    const parts = names.filter(part => part && part !== '.' && part !== '..')
    for (const from of parts.keys()) {
      const end = parts.slice(from).join('/')
      const [nearest] = [...this.#bytes.keys()]
        // ZIP files from Windows PowerShell have backslashes too.
        .filter(path => path === end || `/${path.replaceAll('\\', '/')}`.endsWith(`/${end}`))
        .sort((one, other) => one.length - other.length)
      if (nearest) return nearest
    }
    return undefined
  }

  #resolveImagePath(url: string): string | undefined {
    const candidates = isRemoteUrl(url) ? listCopyPaths(url) : [url]
    return candidates.map(candidate => this.#resolvePath(candidate, decodePath)).find(Boolean)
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

  createTextLookup(): TextLookup {
    const names = new Set([...this.#bytes.keys()].flatMap(path => path.split('/')))
    const findText: TextLookup = (url, options) => {
      const path = this.#resolvePath(url)
      try {
        return path && decodeText(this.#bytes.get(path)!, path)
      } catch (error) {
        if (!(error instanceof ArticleError)) throw error
        // The rest of a saved ZIP must still open.
        options?.onFound?.(error.file)
        options?.onRefusal?.(describeInvalidText(error))
        return undefined
      }
    }
    findText.hasProjectFile = name => names.has(name)

    return findText
  }

  #findPart(url: string): ReturnType<PartLookup> {
    const path = this.#resolvePath(url, decodePath)
    if (path === undefined) return undefined

    try {
      return { url, file: path, source: decodeText(this.#bytes.get(path)!, path) }
    } catch (error) {
      if (!(error instanceof ArticleError)) throw error
      return { problem: `names a drawing that can't be read. ${describeInvalidText(error)}` }
    }
  }

  #addDrawing(source: string, file: string, url: string, access?: DrawingAccess): FoundImage | undefined {
    const drawing = resolveDrawing(source, {
      ...access,
      file,
      url,
      // A download must not reach the user's files.
      findPart: isRemoteUrl(url) ? undefined : partUrl => this.#findPart(partUrl),
      isDarkPhoto: url => this.#isDarkPhoto(url),
      hash: text => bytesToHex(sha256(strToU8(text))),
    })
    if (drawing) this.drawings.set(drawing.name, drawing.svg)
    return drawing && attachDrawingLeaks(drawing.image, source, drawing.shared)
  }

  #isDarkPhoto(url: string): boolean {
    if (!this.#darkPhotos.has(url)) this.#pendingPhotos.add(url)
    return this.#darkPhotos.get(url) ?? false
  }

  async #measurePhoto(url: string): Promise<boolean> {
    const [path] = [...this.#images].find(([, image]) => image.url === url) ?? []
    return isDarkPhoto(path ? this.#bytes.get(path)! : strToU8(atob(url.slice(url.indexOf(',') + 1)), true))
  }

  #readImage(path: string, url: string, access?: DrawingAccess): FoundImage {
    const bytes = this.#bytes.get(path)!
    const drawing = isDrawingFile(path) && this.#addDrawing(decodeText(bytes, path), path, url, access)
    return drawing || describeImage(path, bytes)
  }

  #findCrop(url: string, path: string, whole: FoundImage): ReturnType<ImageLookup> {
    const source = { bytes: this.#bytes.get(path)! }
    const job = planCrop(url, whole, source)
    if ('problem' in job) return job

    const key = JSON.stringify([whole.url, job.crop])
    if (!this.#crops.has(key)) this.#pendingCrops.set(key, job)

    const dataUrl = this.#crops.get(key)
    if (!dataUrl) return refuseCrop('the web editor crops only bitmaps that it can decode')
    return { ...describeCrop(whole, job, source), url: dataUrl }
  }

  get hasPendingCrops(): boolean {
    return this.#pendingCrops.size + this.#pendingPhotos.size > 0
  }

  /** Lookups are synchronous and a browser's codecs aren't, so this compiles again once new images are decoded. */
  async compileWithCrops<T>(compile: () => Promise<T>): Promise<T> {
    const result = await compile()
    if (!this.hasPendingCrops) return result

    for (const [key, job] of this.#pendingCrops) {
      this.#crops.set(key, await createCropUrl(job).catch(() => undefined))
      this.#pendingCrops.delete(key)
    }
    for (const url of this.#pendingPhotos) {
      this.#darkPhotos.set(url, await this.#measurePhoto(url).catch(() => false))
      this.#pendingPhotos.delete(url)
    }
    return this.compileWithCrops(compile)
  }

  /**
   * Creates the compiler's image lookup.
   * @param found receives each image's path, by its name in the deck
   * @param missing the message for a missing file
   */
  createImageLookup(found: Record<string, string>, missing: string): ImageLookup {
    return (url, source, access) => {
      if (source !== undefined)
        return (
          this.#addDrawing(source, url, url, access) ?? {
            problem: 'has its own colours. Save its code block as a file',
          }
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

        const image = this.#images.get(path) ?? { ...this.#readImage(path, url), warning }
        this.#images.set(path, image)
        const whole = isRemoteUrl(url) ? { ...image, isDownloaded: true } : image
        if (RE_CROP.test(url)) return this.#findCrop(url, path, whole)
        if (image.drawing) return access && hasReferences(image.drawing) ? this.#readImage(path, url, access) : image

        found[image.url] = path
        return whole
      } catch (error) {
        if (error instanceof ArticleError) return { problem: `can't be read. ${describeInvalidText(error)}` }
        // The image parsers have no common error type for a damaged file.
        return { problem: 'is not a readable image. Convert it to PNG or SVG' }
      }
    }
  }
}

function describeInvalidText({ line, message }: ArticleError): string {
  return `Line ${line}: ${message}`
}

async function createCropUrl({ bytes, crop, type, finish }: CropJob): Promise<string> {
  return `data:${type};base64,${btoa(readLatin1(finish(await cropImage(bytes, crop, type))))}`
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
  const vectorSize = extension === '.svg' ? getSvgSize(decodeForSearch(bytes)) : undefined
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
