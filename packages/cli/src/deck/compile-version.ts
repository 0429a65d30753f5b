/** Makes a version of a hand-edited deck, such as the short one. The compiler selects, and the deck has the content. */
import type { EditedSlide } from '#compiler'
import type { CommittedDeck } from './committed-deck.ts'
import type { CompiledSources } from './compile-sources.ts'
import type { DeckSources } from './load-deck-sources.ts'
import type { SlideVersions } from './merge/match-slides.ts'
import type { GeneratedDeck, MergedDeck } from './merge/merge-decks.ts'
import type { SplitSlide } from './merge/slide-parts.ts'
import type { ArticleOptions } from './types.ts'
import { findCommittedDeck } from './committed-deck.ts'
import { compactDeck } from './compact-deck.ts'
import { compileSources } from './compile-sources.ts'
import { addVersionChecksum, removeChecksums } from './deck-checksum.ts'
import { generateCommittedDeck } from './generate-committed-deck.ts'
import { describeEdits } from './merge/describe-edits.ts'
import { addMergeBase, readMergeBase } from './merge/merge-base.ts'
import { assertUndamaged, createMergeBase, mergeDecks } from './merge/merge-decks.ts'
import { listShownSlides, pairSlides } from './merge/pair-slides.ts'
import {
  BODY,
  COMMENT,
  getPartValue,
  joinDeck,
  listDifferentParts,
  NOTE,
  splitDeck,
  takeParts,
} from './merge/slide-parts.ts'

/** The compiler fills a version's notes and redirects from the article, which lacks the corrections and removals. */
const KEPT_PARTS = [BODY, NOTE, COMMENT, 'moved']

/** A deck without checksums has no record of hidden text, so all of it counts as newly hidden. */
function mergeInMemory({ text, file, isMergeable }: CommittedDeck, generated: GeneratedDeck): MergedDeck {
  const saved = isMergeable ? text : addMergeBase(removeChecksums(text), createMergeBase({ ...generated, hidden: [] }))
  return mergeDecks(saved, generated, file)
}

function getCompiledAlias({ edited, generated }: SlideVersions): string {
  return generated?.alias ?? `added-in-line-${edited!.line}`
}

function toEditedSlide(slide: SlideVersions, { isMergeable }: CommittedDeck): EditedSlide {
  const { edited, generated, base } = slide
  const read = (name: string) => getPartValue(edited!, name)
  const minutes = read('minutes')
  const isRetimed = typeof minutes === 'number' && (!generated || minutes !== getPartValue(generated, 'minutes'))
  // The others that the article lacks are slides of an earlier release.
  const isByHand = !generated && !base && (isMergeable || !edited!.alias)

  return {
    alias: getCompiledAlias(slide),
    title: edited!.title ?? '',
    isAdded: !generated,
    isEnding: read('layout') === 'end',
    minutes: isRetimed ? minutes : undefined,
    short: Boolean(read('short') ?? isByHand),
  }
}

/** Takes the keys that depend on the other slides, such as a clock or the total time, unless they were edited. */
function takeVersionKeys({ edited, generated }: SlideVersions, compiled: SplitSlide, forced: string[]): SplitSlide {
  if (!generated) return edited!

  const kept = [...KEPT_PARTS, ...listDifferentParts(edited!, generated)]
  const names = listDifferentParts(edited!, compiled).filter(name => forced.includes(name) || !kept.includes(name))
  return takeParts(edited!, compiled, names)
}

/** Like `compileSources`. If the output is a version of a deck that has edits, the result has that `version`. */
export async function compileVersion(
  sources: DeckSources,
  output: string,
  options: ArticleOptions,
): Promise<CompiledSources> {
  const committed = findCommittedDeck(sources)
  if (!committed?.isEdited || committed.path === output) return compileSources(sources, output, options)
  assertUndamaged(committed.file, committed.damage)

  const wholeOptions = { ...options, short: false, minutes: undefined, headmatter: undefined }
  const whole = await compileSources(sources, committed.path, wholeOptions)
  const generated = await generateCommittedDeck(whole)
  const merged = mergeInMemory(committed, generated)
  const versions = pairSlides(merged.text, generated.text, committed.file)
  const shown = listShownSlides(versions)

  const editedSlides = shown.map(slide => toEditedSlide(slide, committed))
  const compiled = await compileSources(sources, output, { ...options, editedSlides })
  const selected = splitDeck(await compactDeck(compiled.deck, sources.config!))

  // The first slide has the headmatter, even if it is hidden.
  const slides = [...new Set([versions[0]!, ...shown])].flatMap((slide, index) => {
    const own = selected.find(({ alias }) => alias === getCompiledAlias(slide))
    return own ? takeVersionKeys(slide, own, index === 0 ? Object.keys(options.headmatter ?? {}) : []) : []
  })

  // With the whole deck's checksums, it counts as edited, and its missing slides are known.
  const text = addVersionChecksum(addMergeBase(joinDeck(slides), readMergeBase(merged.text)!), committed.file)
  const edits = describeEdits(
    committed.isMergeable ? merged.text : committed.text,
    generated.text,
    whole.deck,
    committed.file,
  )
  return { ...compiled, version: { text, edits, leaks: merged.leaks } }
}
