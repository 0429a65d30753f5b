import type { ArticleDefaults } from '#compiler'
import type { Problem } from '../log/format-problems.ts'
import type { CourseIndex } from '../site/site.ts'
import type { CourseFile } from './course-file.ts'
import { basename, dirname, join, relative, resolve, sep } from 'node:path'
import { compile, splitFrontMatter } from '#compiler'
import { normalizeRemoteUrl } from '#compiler/utils'
import { toProblems } from '../deck/deck-problems.ts'
import { createFontLookup } from '../deck/font-lookup.ts'
import { createImageLookup } from '../deck/image-lookup.ts'
import { writeDecks } from '../deck/write-decks.ts'
import { compileWithDownloads } from '../remote-images/compile-with-downloads.ts'
import { readText } from './course-file.ts'

export interface CompiledIndex extends Partial<CourseIndex> {
  file: CourseFile
  defaults: ArticleDefaults
  problems: Problem[]
}

const RE_TITLE = /^\s*# .+/

/**
 * Compiles the front matter of a course's index.md as a deck, which resolves its logo and font.
 * @param file index.md or a translation
 * @param outDir the deck's folder. Without it, nothing is written
 * @param downloadImages whether to save a remote logo
 * @throws {ArticleError} if the front matter is invalid
 */
export async function compileIndex(file: CourseFile, outDir?: string, downloadImages = false): Promise<CompiledIndex> {
  const { article, path } = file
  const text = await readText(article)
  const { meta, body, bodyLine } = splitFrontMatter(text, article)
  const entry = join(outDir ?? dirname(path), 'index.md')
  const fonts = createFontLookup(path, entry)
  const heading = RE_TITLE.exec(body)
  const source = `${text.slice(0, text.length - body.length)}\n${heading?.[0] ?? '# Index'}\n`

  const compileDeck = () => {
    const images = createImageLookup(path, entry)
    const deck = compile(source, { file: article, findImage: images.find, findFont: fonts.find })
    // No page shows this deck's cover.
    const remoteImages = deck.remoteImages.filter(
      ({ url }) => url === normalizeRemoteUrl(meta.look?.logo?.address ?? ''),
    )
    return { images, deck: { ...deck, remoteImages } }
  }
  const draft = compileDeck()
  const { images, deck } = downloadImages ? await compileWithDownloads(path, draft, compileDeck) : draft
  if (outDir)
    await writeDecks([
      { path: entry, text: deck.text, assets: new Map([...images.files, ...fonts.files]), inputs: [path] },
    ])

  const problems = toProblems('warning', deck.warnings, new Map())
  if (body.replace(RE_TITLE, '').trim() !== '') {
    const message = `only the front matter of ${basename(article)} is published. Move its text to a lesson`
    problems.push({ severity: 'warning', code: 'course-index', file: article, line: bodyLine, message })
  }
  // A logo or font that can't be used is reported once, not for every lesson.
  const keepIfLoaded = <T>(value: T, code: string) => (problems.some(one => one.code === code) ? undefined : value)
  const { logo, font, ...look } = meta.look ?? {}
  const { footer, site, description } = meta
  // The index has no published text, so no byline.
  const authors = meta.possibleAuthors?.names ?? meta.authors
  return {
    file,
    language: meta.language ?? file.language,
    title: meta.title ?? (heading ? deck.title : undefined),
    description,
    author: authors.join(', ') || undefined,
    entry: meta.look && entry,
    defaults: {
      authors,
      footer,
      site,
      look: { ...look, logo: keepIfLoaded(logo, 'image-not-loaded'), font: keepIfLoaded(font, 'font-not-loaded') },
    },
    problems,
  }
}

/** Returns the defaults with their paths relative to a lesson, which may be in another folder. */
export function getLessonDefaults({ file, defaults }: CompiledIndex, lesson: string): ArticleDefaults {
  const { logo, font } = defaults.look ?? {}
  const rebase = (url: string) =>
    dirname(lesson) === dirname(file.path) || !/^[^/:]+(?:\/[^:]*)?\.\w+$/.test(url)
      ? url
      : relative(dirname(lesson), resolve(dirname(file.path), url)).replaceAll(sep, '/')
  return {
    ...defaults,
    look: {
      ...defaults.look,
      logo: logo && { ...logo, address: rebase(logo.address) },
      font: font && { ...font, name: rebase(font.name) },
    },
  }
}
