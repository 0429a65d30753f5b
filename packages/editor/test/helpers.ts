import type { Deck } from '#compiler'
import type { ArticleEdit } from '../src/edits/actions.ts'
import type { EditorDeck } from '../src/worker/types.ts'
import { readFile } from 'node:fs/promises'
import { basename } from 'node:path'
import { parseSync } from '@slidev/parser'
import { ArticleError, compile } from '#compiler'
import {
  findDirectivePositions,
  findRangeMarkers,
  findSlideRanges,
  findSourcePassages,
  listPublicLines,
} from '#compiler/source'
import { isLeak } from '#compiler/utils'
import { getSlideActions, hideSlide, showSentences } from '../src/edits/actions.ts'
import { buildLesson } from '../src/worker/lesson.ts'
import { toEditorPassages } from '../src/worker/passage-text.ts'

/** Builds a deck like the editor's, but without rendering: a slide's parts are its Markdown. */
export function compileEditorDeck(source: string): EditorDeck & Pick<Deck, 'notices'> {
  const deck = compile(source, { file: 'a.md', findImage: () => ({ problem: 'is missing' }) })
  const passages = findSourcePassages(source, deck)
  const places = findDirectivePositions(source, passages, deck)
  const ranges = findSlideRanges(source, passages, deck)
  return {
    ...deck,
    source,
    errors: deck.warnings.filter(isLeak),
    slides: parseSync(deck.text, 'slides.md').slides.map(({ frontmatter, content, note = '' }, i) => {
      const { first, last } = deck.slides[i]!.source
      return {
        frontmatter,
        parts: { default: content.replace(/^# .*/, '').replaceAll(/\]\([^)]*\)/g, ']') },
        note,
        lines: [first, last],
        place: places[i],
        range: ranges[i],
      }
    }),
    passages: passages.flatMap(passage => toEditorPassages(source, passage)),
    publicLines: listPublicLines(deck),
    hiddenRanges: findRangeMarkers(source).ranges.filter(({ unclosed }) => !unclosed),
    lesson: buildLesson(deck),
    pendingDiagrams: [],
    assets: {},
    drawings: {},
  }
}

/**
 * Checks whether an edit had its intended effect. `refused` means that the content doesn't fit, so the editor doesn't
 * offer the edit.
 */
export function getEditOutcome({ text, verify }: ArticleEdit, before: EditorDeck): 'right' | 'wrong' | 'refused' {
  try {
    const after = compileEditorDeck(text)
    if (verify(before, after)) return 'right'
    const hasNoRoom = [...after.warnings, ...after.notices].some(({ message }) =>
      /together (?:can't fit|has room)/.test(message),
    )
    return hasNoRoom ? 'refused' : 'wrong'
  } catch (error) {
    if (error instanceof ArticleError) return 'wrong'
    throw error
  }
}

/** The outcome of one edit. All edits count as refused on a slide that no directive can target. */
export interface EditAttempt {
  article: string
  slide: number
  kind: string
  outcome: ReturnType<typeof getEditOutcome>
}

/**
 * Tries every edit on an article's slides, each time starting from the original text.
 * @param path the article's file
 * @param maxSlides how many slides to sample, evenly spaced
 */
export async function tryAllEdits(path: string, maxSlides = Infinity): Promise<EditAttempt[]> {
  const source = await readFile(path, 'utf8')
  const deck = compileEditorDeck(source)
  const step = Math.max(1, deck.slides.length / maxSlides)
  const chosen = new Set(deck.slides.map((_, i) => Math.floor(Math.floor(i / step) * step)))
  return [...chosen].flatMap(at => {
    const actions = getSlideActions(source, deck, at)
    const {
      place,
      lines: [first, last],
    } = deck.slides[at]!
    const passage = deck.passages.find(
      one => one.first >= first && one.last <= last && one.isFree && one.sentences.length > 1,
    )
    const isContent = place?.of !== 'cover' && place?.of !== 'end'
    const all: Record<string, ArticleEdit | undefined> = {
      title: actions?.setTitle('Quite another title'),
      ask: actions?.addQuestion('Who knows why?'),
      // The cover and the closing slide can't be removed.
      ...(isContent && { tell: actions?.keepAsText?.(), hide: hideSlide(source, deck, at), join: actions?.join?.() }),
      ...(isContent &&
        passage && {
          sentence: showSentences(source, { passage, sentences: passage.sentences.slice(-1) }),
          add: showSentences(source, { passage, sentences: [0, -1].map(i => passage.sentences.at(i)!) }),
        }),
    }
    return Object.entries(all).map(([kind, edit]): EditAttempt => ({
      article: basename(path),
      slide: at + 1,
      kind,
      outcome: edit ? getEditOutcome(edit, deck) : 'refused',
    }))
  })
}
