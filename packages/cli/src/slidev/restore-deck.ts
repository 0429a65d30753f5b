/** The committed decks leave out what would clutter them or change with every new slide. This module puts it back. */
import type { SlidevData, SourceSlideInfo } from '@slidev/types'
import type { DeckConfig, DeckEntry } from '#compiler/config'
import type { SlideTiming } from '#compiler/timing'
import { basename, dirname, resolve } from 'node:path'
import { parseSync } from '@slidev/parser'
import { load } from '@slidev/parser/fs'
import { resolveProjectPath } from '#base/paths'
import { readUtf8File } from '#base/text'
import extension from '#extension'
import { hashName, readMergeBase } from '../deck/merge/merge-base.ts'
import { replaceRedrawnPictures } from '../migrations/replace-redrawn-pictures.ts'
import { hashValue } from './checksum-block.ts'
import { createFenceContext, restoreFences } from './fences/restore-fences.ts'
import { followEditedHeadings } from './follow-edited-headings.ts'
import { followRemovedSlides } from './follow-removed-slides.ts'
import { parseDeck } from './parse-deck.ts'

/** The headmatter of a deck that takes its theme tokens and redirects from the config. */
export const CONFIG_REFERENCE = { config: 'deck.config.ts' }
/** Lines that enclose the public text in a note. Unlike line numbers, they are still right after an edit. */
export const [ARTICLE_START, ARTICLE_END] = ['<article>', '</article>']

const RE_CONFIG_REFERENCE = /^config: ["']?deck\.config\.ts/m

export function isCompactDeck(text: string): boolean {
  return RE_CONFIG_REFERENCE.test(text.split(/\n---/, 1)[0]!)
}

export async function findDeckEntry(path: string, language?: string): Promise<DeckEntry | undefined> {
  const { decks = [] } = ((await extension.importDefaultConfig?.()) ?? {}) as Partial<DeckConfig>
  return decks.find(({ output }) => output === basename(path)) ?? decks.find(deck => deck.language === language)
}

/** Returns the headmatter with the config's theme tokens and redirects. */
export async function restoreHeadmatter(headmatter: Record<string, any>, path: string): Promise<Record<string, any>> {
  const { config, diagrams, checksums, ...own } = headmatter
  if (config !== CONFIG_REFERENCE.config) return headmatter
  const { look, moved } = (await findDeckEntry(path, own.lang))?.headmatter ?? {}
  return { look, ...own, moved: { ...(moved as object), ...own.moved } }
}

/** Removes the markers from a note, and returns the 1-based ranges that they enclosed. */
function extractArticleRanges(note: string): { note: string; ranges: [number, number][] } {
  const lines: string[] = []
  const ranges: [number, number][] = []
  let first: number | undefined
  for (const line of note.split('\n')) {
    if (line === ARTICLE_START) {
      first = lines.length + 1
    } else if (line === ARTICLE_END) {
      if (first !== undefined) ranges.push([first, lines.length])
      first = undefined
    } else {
      lines.push(line)
    }
  }
  return { note: lines.join('\n'), ranges }
}

/** Writes a slide whose front matter Slidev reads back unchanged. */
export function formatSlide(frontmatter: Record<string, unknown>, body: string): string {
  const lines = Object.entries(frontmatter)
    .filter(([, value]) => value !== undefined)
    .map(([key, value]) => `${JSON.stringify(key)}: ${JSON.stringify(value)}`.replaceAll('--', '\\u002d\\u002d'))
  return `---\n${lines.join('\n') || '{}'}\n---\n\n${body}\n`
}

function restoreSlide({ frontmatter, title, content, note: written }: SourceSlideInfo, time: string): string {
  const isImport = 'src' in frontmatter
  const { note, ranges } = extractArticleRanges(isImport ? '' : [time, written].filter(Boolean).join('\n\n'))
  const body = note ? `${content}\n\n<!--\n${note}\n-->` : content
  return formatSlide({ title, ...frontmatter, articleNotes: ranges.length > 0 ? ranges : undefined }, body)
}

/** Returns no times if the deck has none. A hidden slide takes no time. */
export async function listSlideTimings(slides: readonly Record<string, any>[]): Promise<SlideTiming[]> {
  if (slides.every(({ minutes }) => minutes === undefined)) return []
  const { listTimings } = await import('#compiler/timing')
  return listTimings(
    slides.map(({ minutes, layout, finalClaim, hide, disabled }) => ({
      minutes: hide || disabled ? 0 : typeof minutes === 'number' ? minutes : 1,
      isEnding: layout === 'end' || finalClaim === true,
    })),
  )
}

/** Returns the first line of each slide's notes. */
export async function listRunningTimes(slides: readonly Record<string, any>[]): Promise<string[]> {
  const timings = await listSlideTimings(slides)
  if (timings.length === 0) return slides.map(() => '')

  const { formatTiming } = await import('#compiler/timing')
  return timings.map(timing => (timing.duration ? formatTiming(timing, slides[0]!.lang ?? 'en') : ''))
}

/** Gives the presenter's timer the time of the slides as they are now, unless its `duration` was edited. */
async function restoreDuration(slides: Record<string, any>[], deck: string): Promise<void> {
  const headmatter = slides[0]!
  const [base] = readMergeBase(deck)?.slides.values() ?? []
  const isGenerated = base?.get(hashName('duration')) === hashValue(JSON.stringify([headmatter.duration]))
  const [timing] = await listSlideTimings(slides)
  if (!timing || !isGenerated) return

  // The compiler rounds to half a minute.
  const minutes = Math.round(timing.total / 30) / 2
  if (minutes > 0 && Math.abs(timing.total - headmatter.totalMinutes * 60) > 30)
    Object.assign(headmatter, { duration: `${minutes}min`, totalMinutes: minutes })
}

/** Restores a committed deck's theme, redirects, titles, running times and diagrams. Returns any other deck as it is. */
export async function restoreDeck(text: string, path: string): Promise<string> {
  if (!isCompactDeck(text)) return text
  const slides = parseDeck(text, path)
  const entry = await findDeckEntry(path, slides[0]!.frontmatter.lang)
  followEditedHeadings(slides, text)
  followRemovedSlides(slides, text, entry && resolveProjectPath(entry.article))

  const context = createFenceContext(slides[0]!.frontmatter, path)
  for (const slide of slides) slide.content = restoreFences(replaceRedrawnPictures(slide.content), context)

  slides[0]!.frontmatter = await restoreHeadmatter(slides[0]!.frontmatter, path)
  const frontmatters = slides.map(({ frontmatter }) => frontmatter)
  await restoreDuration(frontmatters, text)
  const times = await listRunningTimes(frontmatters)
  return slides.map((slide, at) => restoreSlide(slide, times[at]!)).join('\n')
}

export async function readRestored(path: string): Promise<string> {
  return restoreDeck(readUtf8File(path), path)
}

/** Reads the slides in a deck's file, as Slidev sees them. */
export async function readSlides(entry: string): Promise<SourceSlideInfo[]> {
  return parseSync(await readRestored(entry), entry).slides
}

/** Like `readSlides`, but with the slides that the deck imports, and without hidden ones. */
export async function loadSlides(entry: string): Promise<SlidevData['slides']> {
  const path = resolve(entry)
  return (await load({ userRoot: dirname(path), roots: [] } as never, path, readRestored)).slides
}
