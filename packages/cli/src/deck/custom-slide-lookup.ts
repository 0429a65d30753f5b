import type { SourceSlideInfo } from '@slidev/types'
import type { CompileOptions, PublishedFile, SlideLookup } from '#compiler'
import type { TagHooks } from '../extension.ts'
import { Buffer } from 'node:buffer'
import { createHash } from 'node:crypto'
import { readFileSync, realpathSync } from 'node:fs'
import { basename, dirname, extname, join, relative, sep } from 'node:path'
import { parseSync } from '@slidev/parser'
import { hashContent } from '#base/cache'
import { UserError } from '#base/errors'
import { decodeFile, readUtf8File } from '#base/text'
import { ArticleError, decodeArticle } from '#compiler'
import { PASSAGE_RULE } from '#compiler/notes'
import { RE_CROP } from '#compiler/photos'
import { decodeForSearch, decodeUrl, formatDiagnostic } from '#compiler/utils'
import { readLatin1, stripDataUrl, stripMediaMetadata } from '#formats/images'
import { BASE_PREFIX } from './base-article.ts'
import { createImportStub } from './create-stubs.ts'
import { cropSlideImage } from './crop-slide-image.ts'
import { findSlideCode } from './find-slide-code.ts'
import { createTextLookup } from './include-lookup.ts'
import { createSiteResolver } from './resolve-site-generator-paths.ts'
import { toSafeFileName } from './safe-file-name.ts'
import { stripUnusedFrontmatter } from './strip-frontmatter.ts'
import { stripHiddenMarkup } from './strip-hidden-markup.ts'

/** A lookup for custom slides, the files to write next to the deck (path → bytes), and their source paths. */
export interface CustomSlides {
  /** Reads the files that the slides' props name, which `find` can't wait for. Without it, props stay as they are. */
  load: (urls: readonly string[], hooks: TagHooks | undefined) => Promise<void>
  find: SlideLookup
  addNote: CompileOptions['addSlideNote']
  files: Map<string, Uint8Array>
  dependencies: Set<string>
  /** The custom slide files that have a visible slide (absolute path → decoded text). */
  sources: Map<string, string>
  /** Absolute paths of the folders that `slidevRoot: true` turns on. */
  roots: Set<string>
  /** Warnings about the metadata of the files. */
  warnings: Set<string>
}

const HIDDEN_SLIDE = '---\nhide: true\n---\n'

const RE_IMAGE = /\.(?:png|jpe?g|gif|svg|webp|avif)$/i
const RE_MODULE = /\.(?:vue|m?[jt]s|json)$/
/** Vite decodes these itself, and publishes other imports byte for byte. */
const RE_TEXT_IMPORT = /\.(?:vue|m?[jt]s|json|css)$|\?raw$/
/** Captures the path and the fragment. */
const RE_MEDIA =
  /^(.*?\.(?:png|jpe?g|gif|svg|webp|avif|mp4|m4v|mov|webm|ogv|mp3|m4a|ogg|wav|pdf|vtt))(?:\?[^#]*)?(#.*)?$/i
/** Takes the place of an image whose crop can't be applied. */
const EMPTY_URL = 'data:,'
const RE_PDF_AUTHOR = /\/Author\s*(?:\([^)]|<(?!FEFF>)\w)|<dc:creator>\s*<rdf:Seq>\s*<rdf:li>[^<]/
/**
 * Slidev puts front matter values such as `image:` into a style unchanged, so they need a URL that works from every
 * route.
 */
const RE_KEY = /^[\w-]+: /
/** Matches code, which is left alone, or a file reference with the syntax that precedes it. */
const RE_FILE_REFERENCE =
  /^(`{3}|~{3})[\s\S]+?^\1|`[^`\n]+`|(^<<<[ \t]*)([^\s#{]+)|(\b(?:from|import)[ \t]*\(?["'])(\.[^"'\n]+)|(^[\w-]+: ["']?|^\[[^\]\n]+\]: +|["'(])([^\s"'()<>](?:[^"'()\n<>]*[^\s"'()<>])?)(?=[ \t]*(?:["')]|$))/gm

/**
 * Resolves hand-written slides. They can run arbitrary code, so only files named `.slide.md` are accepted. Slidev
 * serves nothing from outside the deck's project, so they are copied to own/ with the images, videos and snippets they
 * refer to. Files named in their front matter go to public/own/.
 * @param article path of the article
 * @param deck path of the deck
 * @param baseArticle path of the article that it extends
 */
export function createSlideLookup(article: string, deck: string, baseArticle?: string): CustomSlides {
  const site = createSiteResolver(article)
  const findSlideFile = (url: string) =>
    baseArticle && url.startsWith(BASE_PREFIX)
      ? createSiteResolver(baseArticle).findInProject(url.slice(BASE_PREFIX.length))
      : site.findInProject(url)
  const files = new Map<string, Uint8Array>()
  const dependencies = new Set<string>()
  const sources = new Map<string, string>()
  const roots = new Set<string>()
  const warnings = new Set<string>()
  const snippets = new Map<string, PublishedFile>()
  /** By URL. */
  const cropProblems = new Map<string, string>()
  /** By path. */
  const loaded = new Map<string, { written: string; embedded: string }>()
  let stripProps: TagHooks['stripProps'] | undefined
  const toPublished = (path: string, written: string): string => {
    const text = loaded.get(path)?.embedded ?? written
    return stripProps?.(text, relative('.', path)) ?? text
  }
  const addBytes = (bytes: Uint8Array, extension: string, folder: string): string => {
    const name = `${createHash('sha256').update(bytes).digest('hex').slice(0, 8)}${extension}`
    files.set(join(dirname(deck), folder, name), bytes)
    return name
  }
  const addFile = (path: string, folder = 'own'): string => {
    const bytes = stripMediaMetadata(readFileSync(path))
    if (namesPdfAuthor(bytes))
      warnings.add(
        `${relative('.', path)}: this PDF is published with its author's name. Clear its document properties`,
      )
    dependencies.add(path)
    return addBytes(bytes, extname(path).toLowerCase(), folder)
  }
  /** The copy is UTF-8, as Slidev expects. */
  const addSnippet = (path: string): string => {
    const text = decodeFile(readFileSync(path), path)
    if (!path.endsWith('.md'))
      snippets.set(path, { file: relative('.', path), path: site.toRelativePath(path), text, kind: 'code snippet' })
    dependencies.add(path)
    return addBytes(Buffer.from(text), extname(path).toLowerCase(), 'own')
  }
  /** Returns undefined if the crop can't be applied. */
  const addCrop = (url: string, image: string | undefined, slideFile: string, folder: string): string | undefined => {
    if (image) dependencies.add(image)
    const crop =
      image || url.startsWith('data:')
        ? cropSlideImage(url, slideFile)
        : { problem: "can't be cropped, because it isn't in the project. Save it next to the slide, or fix the path" }
    if ('bytes' in crop) return addBytes(crop.bytes, crop.extension, folder)

    cropProblems.set(url, crop.problem)
    return undefined
  }
  const addImportStub = (module: string): string => {
    const folder = join(dirname(deck), 'own')
    const stub = createImportStub(folder, module)
    const name = `import-${hashContent(stub).slice(0, 8)}.ts`
    files.set(join(folder, name), Buffer.from(stub))
    return name
  }

  /** Returns the path of the copy, relative to the deck. */
  const copySlides = (path: string, text: string): string => {
    const { slides } = parseSync(text, path)
    const visible = slides.filter(slide => !isHidden(slide))
    const slideCode = findSlideCode(visible, path, roots, dirname(deck))
    // Translations share own/, so a subfolder is named after the slide's folder, whichever article includes it.
    const folder = relative(realpathSync(dirname(article)), dirname(path)).replaceAll(sep, '/')
    const segments = folder === '' ? ['own'] : ['own', hashContent(folder.normalize()).slice(0, 8)]
    const ownPrefix = segments.length > 1 ? '../' : './'
    const slideFiles = createSiteResolver(path)

    /** Returns the URL of the copy. */
    const copyMedia = (url: string, isFrontmatter: boolean): string => {
      const isData = url.startsWith('data:')
      const isCrop = RE_CROP.test(url)
      if (isData && !isCrop) return stripDataUrl(url)

      const [, file, fragment = ''] = RE_MEDIA.exec(url) ?? []
      const found = file && slideFiles.findInProject(decodeUrl(file))
      const prefix = isFrontmatter ? '/own/' : ownPrefix
      const target = isFrontmatter ? 'public/own' : 'own'
      // Vite would turn a small file into a data URL, which <use> rejects.
      const suffix = fragment && !isFrontmatter && /\.svg$/i.test(file!) ? `?no-inline${fragment}` : fragment
      if (!isCrop) return found ? `${prefix}${addFile(found, target)}${suffix}` : url

      // A sentence in brackets or quotes may mention a crop.
      if (!found && !isData && (!file || file.includes(' '))) return url
      const name = addCrop(url, found, path, target)
      return name ? prefix + name : EMPTY_URL
    }

    const copy = removePrivateContent(text, slides, slideCode).replace(
      RE_FILE_REFERENCE,
      (
        all,
        _fence,
        code?: string,
        snippet?: string,
        script?: string,
        module?: string,
        before?: string,
        media?: string,
      ) => {
        if (media) return `${before}${copyMedia(media, RE_KEY.test(before!))}`
        if (module && RE_CROP.test(module)) return `${script}${copyMedia(module, false)}`

        const found = slideFiles.findInProject(decodeUrl(snippet ?? module ?? ''))
        if (!found) return all
        if (module && RE_IMAGE.test(module)) return `${script}${ownPrefix}${addFile(found)}`
        // Vite publishes an imported file too.
        if (module) {
          const text = RE_TEXT_IMPORT.test(module) ? readUtf8File(found) : decodeForSearch(readFileSync(found))
          snippets.set(found, { file: relative('.', found), text, kind: 'code snippet' })
          dependencies.add(found)
        }
        if (module && RE_MODULE.test(module)) return `${script}${ownPrefix}${addImportStub(found)}`
        if (module) return `${script}${relative(join(dirname(deck), ...segments), found).replaceAll(sep, '/')}`
        return `${code}${ownPrefix}${addSnippet(found)}`
      },
    )
    const name = toSafeFileName(basename(path))
    files.set(join(dirname(deck), ...segments, name), Buffer.from(copy))
    return `./${[...segments, name].join('/')}`
  }

  const load: CustomSlides['load'] = async (urls, hooks) => {
    if (!hooks) return
    const paths = urls.filter(url => url.endsWith('.slide.md')).flatMap(url => findSlideFile(url) ?? [])

    for (const path of new Set(paths)) {
      const written = readSlideFile(path)
      const slideFiles = createSiteResolver(path)
      const embedded = await hooks.embedFiles(written, createTextLookup(path, slideFiles))
      loaded.set(path, { written, embedded })
      slideFiles.requestedPaths.forEach(file => dependencies.add(file))
    }
    stripProps = hooks.stripProps
  }

  const find: SlideLookup = url => {
    if (!url.endsWith('.slide.md')) return { problem: 'is not a custom slide. Its name must end in .slide.md' }
    const path = findSlideFile(url)
    if (!path) return { problem: 'not found. Put the file next to the article, or fix the path' }
    dependencies.add(path)
    const written = loaded.get(path)?.written ?? readSlideFile(path)
    const text = toPublished(path, written)
    const slides = parseSync(text, path).slides
    if (slides.some(({ frontmatter }) => frontmatter.src))
      return { problem: 'imports another file with src:, which is not supported. Reference that file from the article' }
    if (slides.every(isHidden)) return { problem: 'has no visible slides' }

    sources.set(path, written)
    if (slides[0]!.frontmatter.slidevRoot === true && !isHidden(slides[0]!)) {
      roots.add(dirname(path))
      // The root's code may also read the front matter of the slides that were copied before.
      for (const [source, sourceText] of sources) copySlides(source, toPublished(source, sourceText))
    }

    snippets.clear()
    cropProblems.clear()
    const copy = copySlides(path, text)
    const visible = slides.flatMap(({ frontmatter, title }, i) =>
      frontmatter.hide || frontmatter.disabled ? [] : [{ src: `${copy}#${i + 1}`, title }],
    )
    const shown = blankHiddenSlides(text, slides)
    const own: PublishedFile = {
      file: relative('.', path),
      text: shown,
      kind: 'custom slide',
      cropFailures: [...cropProblems].map(([url, problem]) => ({
        line: shown.slice(0, shown.indexOf(url)).split('\n').length,
        message: `this image ${problem}`,
      })),
    }
    return { slides: visible, files: [own, ...snippets.values()] }
  }

  const addNote: CustomSlides['addNote'] = (src, note, slideKey) => {
    const [copy = '', number] = src.split('#')
    const text = new TextDecoder().decode(files.get(join(dirname(deck), copy)))
    const annotated = `${dirname(copy)}/${hashContent(slideKey).slice(0, 8)}-${basename(copy)}`

    files.set(join(dirname(deck), annotated), Buffer.from(prependNote(text, Number(number) - 1, note)))
    return `${annotated}#${number}`
  }
  return { load, find, addNote, files, dependencies, sources, roots, warnings }
}

/**
 * Removes unused frontmatter and hidden markup, and empties hidden slides, so that their images aren't copied to the site. Hidden slides
 * themselves remain, because the deck imports the others by number.
 */
function removePrivateContent(text: string, slides: SourceSlideInfo[], code: string): string {
  const lines = text.split('\n')
  for (const slide of slides.toReversed()) {
    const { start, end } = slide
    const source = lines.slice(start, end).join('\n')
    const copy = isHidden(slide) ? HIDDEN_SLIDE : stripHiddenMarkup(stripUnusedFrontmatter(source, slide, code))
    lines.splice(start, end - start, copy)
  }
  return lines.join('\n')
}

function prependNote(text: string, index: number, added: string): string {
  const { contentStart, end, content, note } = parseSync(text, '').slides[index]!
  // Exports leave out what follows the rule that ends a script.
  const rule = added.endsWith(PASSAGE_RULE) ? PASSAGE_RULE : ''
  const parts = [added.slice(0, added.length - rule.length).trim(), note, rule].filter(Boolean)

  const body = `\n${content}\n\n<!--\n${parts.join('\n\n')}\n-->\n`
  return text
    .split('\n')
    .toSpliced(contentStart, end - contentStart, body)
    .join('\n')
}

function blankHiddenSlides(text: string, slides: SourceSlideInfo[]): string {
  const lines = text.split('\n')
  for (const { start, end } of slides.filter(isHidden)) lines.fill('', start, end)
  return lines.join('\n')
}

function namesPdfAuthor(bytes: Uint8Array): boolean {
  return readLatin1(bytes, 0, 5) === '%PDF-' && RE_PDF_AUTHOR.test(readLatin1(bytes))
}

function isHidden({ frontmatter }: SourceSlideInfo): boolean {
  return Boolean(frontmatter.hide || frontmatter.disabled)
}

function readSlideFile(path: string): string {
  try {
    return decodeArticle(readFileSync(path), relative('.', path)).replaceAll(/\r\n?/g, '\n')
  } catch (error) {
    // Callers would take the line of an `ArticleError` for their article's.
    throw error instanceof ArticleError ? new UserError(formatDiagnostic(error)) : error
  }
}
