import type { DrawingAccess, FoundImage, ImageLookup, PartLookup } from '#compiler'
import type { CropSource } from '#formats/images'
import { Buffer } from 'node:buffer'
import { createHash } from 'node:crypto'
import { readFileSync, statSync } from 'node:fs'
import { dirname, extname, join, relative, sep } from 'node:path'
import { hashContent } from '#base/cache'
import { rethrowUnlessSystemError } from '#base/errors'
import { decodeFile } from '#base/text'
import { attachDrawingLeaks } from '#compiler'
import { hasReferences, isDrawingFile, RE_CROP } from '#compiler/photos'
import {
  decodeForSearch,
  decodePath,
  getPlayerSize,
  getSvgSize,
  isLocalPath,
  isMediaFile,
  isRemoteUrl,
} from '#compiler/utils'
import { resolveDrawing } from '#diagrams/drawings'
import { findIcon } from '#diagrams/icons'
import {
  checkQuickTime,
  getPublishedExtension,
  hasLightInk,
  readDisplaySize,
  stripMediaMetadata,
  wrapOrientedWebp,
} from '#formats/images'
import { isCopy, resolveCopyPaths } from '../remote-images/copies.ts'
import { sanitizeSvg } from '../remote-images/sanitize-svg.ts'
import { findOnDisk, parseAbsolutePath } from './absolute-path.ts'
import { cropFoundImage } from './crop-found-image.ts'
import { isDarkPhoto } from './is-dark-photo.ts'
import { createGraphicsSearch } from './latex-graphics.ts'
import { createPartLookup } from './part-lookup.ts'
import { renderPdfFigure } from './pdf-figure.ts'
import { createSiteResolver } from './resolve-site-generator-paths.ts'

/** An image lookup, and the files to write next to the deck (absolute path → bytes). */
export interface ImageFiles {
  find: ImageLookup
  findPart: PartLookup
  files: Map<string, Uint8Array>
  /** The SVG of each compiled drawing, by name. */
  drawings: Map<string, string>
  /** Absolute paths of the images that the article refers to, including missing ones. */
  requestedPaths: Set<string>
}

const EXTENSIONS = new Set(['.png', '.jpg', '.jpeg', '.gif', '.svg', '.webp', '.avif', '.pdf'])
/** Formats that phones and cameras record but browsers don't play. */
const RE_UNSUPPORTED_VIDEO = /^\.(?:avi|mkv|wmv|mpe?g|3gp|flv|mts)$/
const RE_DISK_PREFIX = /^(?:file:|[a-z]:)(?:[\\/]|%5C)/i
const RE_LATER_PAGE = /#(?:.*&)?page=(?!1(?:&|$))/
const RE_DATA = /^data:image\/(png|jpe?g|gif|webp);base64,([\w+/=\s]+)$/i
export const MAX_IMAGE_BYTES = 20_000_000
const MAX_VIDEO_BYTES = 300_000_000

/** `podium present` would otherwise decode each image on every save. The names contain a content hash. */
const lightInkByFile = new Map<string, boolean>()

/**
 * Resolves an article's images: files of its site, downloaded copies and data URLs. They are copied without metadata to
 * images/ next to the deck, with a content hash in their name, so that the site and the PDF include them.
 * @param article the article's path
 * @param output the deck's path
 * @param embedded the images inside an imported document, by name
 * @param findOtherPart reads a shared drawing that isn't beside the article
 */
export function createImageLookup(
  article: string,
  output: string,
  embedded?: ReadonlyMap<string, Uint8Array>,
  findOtherPart?: PartLookup,
): ImageFiles {
  const site = createSiteResolver(article)
  const listGraphicsFiles = createGraphicsSearch(article, site)
  const findOwnPart = createPartLookup(site, MAX_IMAGE_BYTES)
  const findPart: PartLookup = url => findOwnPart(url) ?? findOtherPart?.(url)
  const files = new Map<string, Uint8Array>()
  /** By URL. An image moves to `files` once a lookup returns it, so the original of a crop never does. */
  const candidates = new Map<string, CropSource & { published: Uint8Array }>()
  const drawings = new Map<string, string>()
  const drawingSources = new Map<string, string>()
  const results = new Map<string, ReturnType<ImageLookup>>()
  const addFile = (
    original: Uint8Array,
    name: string,
    extension: string,
    pageWidth?: number,
  ): ReturnType<ImageLookup> => {
    let size: { width: number; height: number }
    let bytes: Uint8Array
    try {
      bytes = stripMediaMetadata(original)
      size = isMediaFile(extension)
        ? getPlayerSize(extension)
        : extension === '.svg'
          ? (getSvgSize(decodeForSearch(bytes)) ?? readDisplaySize(bytes))
          : readDisplaySize(bytes)
    } catch {
      if (isMediaFile(extension)) return { problem: 'is not a valid video. Export it again as MP4' }
      return { problem: 'is not a valid image. Save it again as PNG or SVG' }
    }
    if (!(size.width > 0 && size.height > 0))
      return { problem: 'has no size. Add width and height, or a viewBox, to the <svg> element' }

    const wrapped = wrapOrientedWebp(bytes)
    const hash = createHash('sha256').update(bytes).digest('hex').slice(0, 8)
    const file = `${name}-${hash}${wrapped ? '.svg' : getPublishedExtension(extension)}`
    candidates.set(`./images/${file}`, { bytes: original, pageWidth, published: wrapped ?? bytes })
    const ink = lightInkByFile.getOrInsertComputed(file, () => hasLightInk(bytes)) ? { hasLightInk: true } : {}
    return { url: `./images/${file}`, ...size, ...ink }
  }
  const isDark = (url: string): boolean => isDarkPhoto(url, candidates.get(url)!.published)
  const addDrawing = (source: string, file: string, url?: string, access?: DrawingAccess): FoundImage | undefined => {
    // A download must not reach the user's files.
    const lookups = url === undefined || isRemoteUrl(url) ? { findPhoto: access?.findPhoto } : { ...access, findPart }
    const drawing = resolveDrawing(source, { file, url, hash: hashContent, findIcon, isDarkPhoto: isDark, ...lookups })
    if (drawing) drawings.set(drawing.name, drawing.svg)
    return drawing && attachDrawingLeaks(drawing.image, source, drawing.shared)
  }
  const addDrawingFile = (source: string, file: string): FoundImage | undefined => {
    drawingSources.set(file, source)
    return addDrawing(source, file)
  }
  /** A model may have written it, so it is cleaned like a download. */
  const addInlineSvg = (source: string): ReturnType<ImageLookup> => {
    const svg = sanitizeSvg(Buffer.from(source))
    return svg ? addFile(Buffer.from(svg), 'image', '.svg') : { problem: 'is not valid SVG. Correct its code block' }
  }
  const addPdfFigure = (pdf: Uint8Array, name: string): ReturnType<ImageLookup> => {
    const page = renderPdfFigure(pdf)
    return 'problem' in page ? page : { ...addFile(page.bytes, name, '.png', page.pageWidth), isIndirect: true }
  }
  const readImage = (path: string, requestedPath = path): ReturnType<ImageLookup> => {
    const extension = extname(requestedPath).toLowerCase()
    try {
      const maxBytes = isMediaFile(extension) ? MAX_VIDEO_BYTES : MAX_IMAGE_BYTES
      if (statSync(path).size > maxBytes) return { problem: `is larger than ${maxBytes / 1e6} MB. Reduce its size` }
      const bytes = readFileSync(path)
      if (extension === '.pdf') return addPdfFigure(bytes, toSlug(path, extension))

      const drawing = isDrawingFile(requestedPath) && addDrawingFile(decodeFile(bytes, path), relative('.', path))
      if (drawing) return drawing

      const { problem, warning } = extension === '.mov' ? checkQuickTime(bytes) : {}
      return problem ? { problem } : { ...addFile(bytes, toSlug(path, extension), extension), warning }
    } catch (error) {
      rethrowUnlessSystemError(error)
      return { problem: "can't be read. Check its permissions" }
    }
  }
  const lookupCopy: ImageLookup = url => {
    const paths = resolveCopyPaths(article, url)
    const copy = paths.find(isCopy)
    for (const path of copy ? [copy] : paths) site.requestedPaths.add(path)
    if (!copy) return { problem: 'is remote. Run with --download-images, or save the file next to the article' }
    return { ...readImage(copy), isDownloaded: true }
  }
  /** Returns undefined if the path may be a site's, such as `/images/a.png`. */
  const lookupAbsolutePath = (requestedPath: string): ReturnType<ImageLookup> | undefined => {
    const absolutePath = parseAbsolutePath(requestedPath)
    if (!absolutePath) return undefined

    const file = site.findByAbsolutePath(absolutePath)
    if (file) return { ...readImage(file.path, requestedPath), relativePath: file.relativePath }

    const fix = 'Copy it next to the article, and write its relative path'
    if (findOnDisk(absolutePath)) return { problem: `is outside the project, or in a hidden folder. ${fix}` }
    return isLocalPath(requestedPath) ? { problem: `not found in the project. ${fix}` } : undefined
  }
  const lookupFile = (requestedPath: string, url: string): ReturnType<ImageLookup> => {
    const extension = extname(requestedPath).toLowerCase()
    if (RE_UNSUPPORTED_VIDEO.test(extension))
      return { problem: "is in a video format that browsers can't play. Convert it to MP4" }
    if (!EXTENSIONS.has(extension) && !isMediaFile(extension)) {
      return {
        problem: 'has an unsupported format. Use PNG, JPEG, GIF, SVG, WebP, AVIF, PDF, MP4, MOV, WebM or MP3',
      }
    }
    if (extension === '.pdf' && RE_LATER_PAGE.test(url))
      return { problem: "names a later page, but only a PDF's first page can be shown. Save that page as its own file" }

    const embeddedImage = embedded?.get(requestedPath)
    if (embeddedImage && extension !== '.pdf')
      return addFile(embeddedImage, toSlug(requestedPath, extension), extension)
    const onDisk = RE_DISK_PREFIX.test(requestedPath) && lookupAbsolutePath(requestedPath)
    if (onDisk) return onDisk
    const path = site.find(requestedPath)
    const spelling = site.correctLetterCase(requestedPath)
    const warning = spelling && `has the wrong letter case, so Linux doesn't find it. Write ${spelling}`
    if (path) return { ...readImage(path, requestedPath), ...(warning && { warning }) }
    if (warning) return { problem: warning }
    return lookupAbsolutePath(requestedPath) ?? { problem: 'not found. Add the file, or fix the path' }
  }
  /** Searches as LaTeX does. Returns undefined if that finds no file. */
  const lookupGraphics = (name: string, url: string): ReturnType<ImageLookup> | undefined => {
    const paths = listGraphicsFiles(name)
    if (paths.length === 0) return undefined

    let failure: { problem: string } | undefined
    for (const path of paths.filter(candidate => site.find(candidate))) {
      const found = lookupFile(path, url)
      if ('url' in found) return { ...found, isIndirect: true }
      failure ??= found
    }
    return (
      failure ??
      (extname(name) ? undefined : { problem: 'not found as PDF, PNG or JPEG. Add the file, or fix the path' })
    )
  }
  const lookup: ImageLookup = url => {
    if (isRemoteUrl(url)) return lookupCopy(url)
    const data = RE_DATA.exec(url)
    if (data) return addFile(Buffer.from(data[2]!, 'base64'), 'image', `.${data[1]!.toLowerCase()}`)
    if (/^[a-z][a-z0-9+.-]*:/i.test(url) && !RE_DISK_PREFIX.test(url))
      return { problem: 'has an unsupported URL. Save the file next to the article' }

    const requestedPath = decodePath(url.split(/[?#]/)[0]!)
    const found = lookupFile(requestedPath, url)
    return 'url' in found ? found : (lookupGraphics(requestedPath, url) ?? found)
  }
  const lookupRegion: ImageLookup = url => {
    const whole = lookup(url)
    if ('problem' in whole || !RE_CROP.test(url)) return whole

    const cropped = cropFoundImage(url, whole, candidates.get(whole.url))
    if ('problem' in cropped) return cropped

    const detail = addFile(cropped.bytes, 'detail', cropped.extension)
    return 'url' in detail ? { ...cropped.image, url: detail.url } : detail
  }
  const publish = (found: ReturnType<ImageLookup>): ReturnType<ImageLookup> => {
    if ('url' in found && !found.drawing)
      files.set(join(dirname(output), found.url), candidates.get(found.url)!.published)
    return found
  }
  return {
    files,
    drawings,
    requestedPaths: site.requestedPaths,
    findPart: findOwnPart,
    find: (url, source, access) => {
      if (source !== undefined) return addDrawing(source, url, url, access) ?? publish(addInlineSvg(source))

      const found = publish(results.getOrInsertComputed(url, lookupRegion))
      if ('problem' in found || !found.drawing || !hasReferences(found.drawing)) return found

      const { file } = found.drawing
      return { ...found, ...addDrawing(drawingSources.get(file)!, file, found.relativePath ?? url, access) }
    },
  }
}

export function toSlug(path: string, extension: string): string {
  const name = path.split(sep).at(-1)!.slice(0, -extension.length)
  return (
    name
      .toLowerCase()
      .replace(/[^a-z0-9]+/g, '-')
      .replace(/^-|-$/g, '')
      .slice(0, 40) || 'image'
  )
}
