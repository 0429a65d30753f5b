import type { CompileOptions, PartLookup } from '#compiler'
import type { CustomSlides } from './custom-slide-lookup.ts'
import type { ImageFiles } from './image-lookup.ts'
import type { DeckSources } from './load-deck-sources.ts'
import { Buffer } from 'node:buffer'
import { basename, dirname, join } from 'node:path'
import { listPhotoUrls } from '#client/pictures'
import { createBaseImageLookup } from './base-assets.ts'
import { createSlideLookup } from './custom-slide-lookup.ts'
import { createFontLookup } from './font-lookup.ts'
import { createImageLookup } from './image-lookup.ts'
import { createTextLookup } from './include-lookup.ts'
import { createSiteResolver } from './resolve-site-generator-paths.ts'

/** How the compiler finds the files that an article names, and what it has asked for so far. */
export interface DeckLookups {
  finders: Required<Pick<CompileOptions, 'findImage' | 'findFont' | 'findText' | 'findSlide'>> &
    Pick<CompileOptions, 'findBaseImage' | 'addSlideNote'>
  customSlides: Pick<CustomSlides, 'load' | 'sources' | 'roots' | 'dependencies'>
  listDependencies: () => string[]
  /** The files to write beside the deck, without the images of hidden slides. */
  listAssets: (deckText: string) => [path: string, content: Uint8Array][]
  /** The files of the drawings that a deck shows. The lookup also finds those of hidden slides. */
  listDrawings: (deckText: string) => [path: string, content: Uint8Array][]
  listSlideWarnings: () => string[]
}

export function createLookups({ path, embedded, extended, cited }: DeckSources, output: string): DeckLookups {
  // An outline names images and fonts as its article does, and may add its own.
  const owners = [...(cited ? [cited] : []), { path, embedded }]
  const images: ImageFiles[] = owners.map(owner => createImageLookup(owner.path, output, owner.embedded, findAnyPart))
  const fonts = owners.map(owner => createFontLookup(owner.path, output))
  const textFiles = createSiteResolver(path)
  const findOwnText = createTextLookup(path, textFiles)
  const customSlides = createSlideLookup(path, output, extended?.path)
  const findShownDrawings = (deckText: string) =>
    images.flatMap(({ drawings }) => [...drawings]).filter(([name]) => deckText.includes(name))

  function findAnyPart(url: string): ReturnType<PartLookup> {
    return images.map(({ findPart }) => findPart(url)).find(Boolean)
  }

  return {
    finders: {
      findImage: chainLookups(images),
      findBaseImage: createBaseImageLookup(images[0]!, extended, output),
      findFont: chainLookups(fonts),
      findText: extended?.extendLookup(findOwnText) ?? findOwnText,
      findSlide: customSlides.find,
      addSlideNote: customSlides.addNote,
    },
    customSlides,
    listDependencies: () => [
      ...textFiles.requestedPaths,
      ...(cited?.dependencies ?? []),
      ...(extended?.listDependencies() ?? []),
      ...[customSlides, ...fonts].flatMap(lookup => [...lookup.dependencies]),
      ...images.flatMap(({ requestedPaths }) => [...requestedPaths]),
    ],
    listAssets(deckText) {
      const shown = [deckText, ...findShownDrawings(deckText).flatMap(([, svg]) => listPhotoUrls(svg))].join('\n')
      return [
        ...images.flatMap(({ files }) => [...files]).filter(([path]) => shown.includes(basename(path))),
        ...[customSlides, ...fonts].flatMap(lookup => [...lookup.files]),
      ]
    },
    listDrawings: deckText =>
      findShownDrawings(deckText).map(([name, svg]) => [
        join(dirname(output), 'images', `${name}.svg`),
        Buffer.from(svg),
      ]),
    listSlideWarnings: () => [...customSlides.warnings],
  }
}

/** Returns the first result that isn't a problem, or else the last problem. */
function chainLookups<Request extends unknown[], Result extends object>(
  lookups: { find: (...request: Request) => Result }[],
): (...request: Request) => Result {
  return lookups
    .map(({ find }) => find)
    .reduce((first, second) => (...request) => {
      const result = first(...request)
      return 'problem' in result ? second(...request) : result
    })
}
