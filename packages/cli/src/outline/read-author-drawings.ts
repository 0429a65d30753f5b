import type { Deck, DrawingSource, ImageLookup, PartLookup } from '#compiler'
import type { AuthorDrawingReader, CitedArticle, Outline } from '#compiler/outline'
import { readFileSync } from 'node:fs'
import { decodeFile } from '#base/text'
import { findBlockName, listSlideDrawings } from '#compiler/outline'
import { createPhotoLookup } from '#compiler/photos'
import { mergeParts, printPublicDrawings } from '#diagrams/drawings'

interface ReaderOptions {
  file: string
  /** The compiled outline. */
  deck: Deck
  cited: CitedArticle
  findImage: ImageLookup
}

/** Creates the function that gives a revision the public version of the drawings which some slides show. */
export function createDrawingReader(
  { drawings: blocks }: Outline,
  { file, deck, cited, findImage }: ReaderOptions,
): AuthorDrawingReader {
  const getName = (url: string) => findBlockName(blocks, url)
  const articleNames = new Set(cited.shownDrawings.map(getName))
  // Only these have passed the checks for private drawings.
  const shared = listSlideDrawings(deck.slides).flatMap(({ sharedDrawings = [] }) => sharedDrawings)
  const sources = new Map<string, DrawingSource>()

  function readSource(url: string, path = file): DrawingSource {
    return sources.getOrInsertComputed(getName(url), name => {
      const block = blocks.get(name)
      if (block) return { url, file, lineOffset: block.line, source: block.source }
      return { url, file: path, source: decodeFile(readFileSync(path), path) }
    })
  }

  function findShown(url: string): DrawingSource | [] {
    if (!getName(url)) return []
    if (blocks.has(getName(url))) return readSource(url)

    const found = findImage(url)
    const drawing = 'url' in found ? found.drawing : undefined
    // The article's figures use files, so as a block this one would get other parts.
    const isShadowed =
      articleNames.has(getName(url)) && drawing?.sharedDrawings?.some(({ url }) => blocks.has(getName(url)))
    return drawing && !isShadowed ? readSource(url, drawing.file) : []
  }

  const findPart: PartLookup = url => {
    const name = getName(url)
    const found = shared.find(other => getName(other.url) === name && Boolean(other.lineOffset) === blocks.has(name))
    return found && readSource(found.url, found.file)
  }

  return urls => {
    const printed = printPublicDrawings(urls.flatMap(findShown), findPart, url =>
      createPhotoLookup(findImage, cited.photoPaths, url),
    )

    return new Map(
      Array.from(printed, ([url, { source, hasPrivateParts }]) => {
        const name = getName(url)
        const fullSource = sources.get(name)!.source
        const merge = (revised: string, isShown: boolean) =>
          mergeParts({ whole: fullSource, shown: source, revised }, isShown)
        return [name, { source, fullSource, hasPrivateParts, isInArticle: articleNames.has(name), merge }]
      }),
    )
  }
}
