import type { DirectivePosition, SourcePassage, SourceRange } from '#compiler/source'
import type { EditorDeck, EditorDiagnostic } from '../worker/types.ts'
import type { EditCheck } from './verify-edit.ts'
import { isLeak } from '#compiler/utils'
import {
  countKeySentences,
  insertBreak,
  insertPublicMarker,
  insertRangeMarkers,
  setDirective,
  setKeySentences,
} from './edit-directives.ts'
import {
  createHidingCheck,
  createJoinCheck,
  createQuestionCheck,
  createRemovalCheck,
  createTitleCheck,
  createVisibilityCheck,
  hasFewerErrors,
  hasMoreSlides,
} from './verify-edit.ts'

/** The edited article, and a check that the edit had its intended effect. */
export interface ArticleEdit {
  text: string
  verify: EditCheck
  /** The message key to show if the check fails, where the default would mislead. */
  refusal?: 'text-too-long' | 'public-rejected'
}

/** The edits available for a slide. An action is missing if no directive can express it. */
export interface SlideActions {
  setTitle: (value: string) => ArticleEdit
  addQuestion: (value: string) => ArticleEdit
  keepAsText?: () => ArticleEdit
  join?: () => ArticleEdit
}

/**
 * @param text the article
 * @param deck the compiled article
 * @param at the slide index, from 0
 * @returns undefined if no directive can target the slide
 */
export function getSlideActions(text: string, deck: EditorDeck, at: number): SlideActions | undefined {
  const { place } = deck.slides[at]!
  if (!place) return undefined
  const isEnd = place.of === 'end'
  const commonActions: SlideActions = {
    setTitle: value => ({
      text: setDirective(text, place, isEnd ? 'end' : 'title', value),
      verify: createTitleCheck(at, value),
    }),
    addQuestion: value => ({
      text: isEnd ? addClosingQuestion(text, place, value) : setDirective(text, place, 'question', value),
      verify: createQuestionCheck(at, value),
    }),
  }
  if (isEnd || place.of === 'cover') return commonActions
  return {
    ...commonActions,
    keepAsText: () => ({ text: setDirective(text, place, 'text'), verify: createRemovalCheck(at) }),
    ...(place.nth > 1 || deck.slides[at + 1]?.place?.of === 'end'
      ? {}
      : {
          join: () => ({ text: setDirective(text, { ...place, of: 'one' }, 'together'), verify: createJoinCheck(at) }),
        }),
  }
}

/** Puts a slide in a hidden range. Returns undefined for the cover and the closing slide. */
export function hideSlide(text: string, deck: EditorDeck, index: number): ArticleEdit | undefined {
  const { range } = deck.slides[index]!
  return range && { text: insertRangeMarkers(text, range), verify: createHidingCheck(range) }
}

const isComment = (line = '') => line.startsWith('<!--')

/** Whether `slide: public` can accept an error. It can't in the front matter, or in another file. */
export function canMarkAsPublic({ source, passages }: EditorDeck, error: EditorDiagnostic): boolean {
  const { line } = error
  if (!line || !isLeak(error)) return false
  return passages.some(({ first }) => first <= line) || isComment(source.split('\n')[line - 1])
}

/** Finds the first line of the block around a line. */
function findBlockLine({ source, passages }: EditorDeck, line: number): number {
  const passage = passages.find(({ first, last }) => first <= line && line <= last)
  if (passage?.kind !== 'paragraph') return passage?.first ?? line

  // Without blank lines, one passage has several blocks.
  const lines = source.split('\n').slice(passage.first - 1, line)
  const start = lines.findLastIndex((text, index) => isComment(text) || lines[index - 1]?.startsWith(':::'))
  return passage.first + Math.max(start, 0)
}

/** Accepts a possible leak as a false alarm. */
export function markAsPublic(deck: EditorDeck, line: number): ArticleEdit {
  const text = insertPublicMarker(deck.source, findBlockLine(deck, line))
  return { text, verify: hasFewerErrors, refusal: 'public-rejected' }
}

/** Adds a question below the `slide: end` directive, where it goes into the closing slide's notes. */
function addClosingQuestion(text: string, place: DirectivePosition, value: string): string {
  const ended = text.startsWith('<!--', place.at) ? text : setDirective(text, place, 'end')
  return setDirective(ended, { ...place, at: ended.indexOf('-->', place.at) + 3 }, 'question', value)
}

/** A paragraph, and those of its sentences that appear on the slide. */
export interface SentenceSelection {
  passage: SourcePassage
  sentences: SourceRange[]
}

/**
 * Shows only the selected sentences of a paragraph.
 * @param text the article
 * @param selection the sentences to show; may be empty if `others` is not
 * @param others the visible sentences of other paragraphs, which also need `slide: key` once one paragraph has it
 * @param removed a sentence that must disappear
 */
export function showSentences(
  text: string,
  selection: SentenceSelection,
  others: SentenceSelection[] = [],
  removed?: SourceRange,
): ArticleEdit {
  const createCheck = ({ start, end }: SourceRange) => createVisibilityCheck(text.slice(start, end))
  return {
    // Edit from the end, because inserting a directive shifts the offsets after it.
    text: [selection, ...others]
      .toSorted((one, other) => other.passage.start - one.passage.start)
      .reduce((text, { passage, sentences }) => setKeySentences(text, passage, sentences), text),
    verify: (...decks) =>
      selection.sentences.every(sentence => createCheck(sentence)(...decks)) &&
      !(removed && createCheck(removed)(...decks)),
    ...(!removed && { refusal: 'text-too-long' }),
  }
}

/**
 * Handles a click on a sentence: shows it instead of the rest of its paragraph. If it was already selected, removes it,
 * provided that the slide has other text.
 * @param text the article
 * @param visible the visible sentences of its paragraph
 * @param sentence the clicked sentence
 * @param others see `showSentences`
 */
export function pickSentence(
  text: string,
  visible: SentenceSelection,
  sentence: SourceRange,
  others: SentenceSelection[],
): ArticleEdit {
  const { passage, sentences } = visible
  const left = sentences.filter(one => one !== sentence)
  const wasSelected =
    sentences.includes(sentence) && (left.length > 0 ? countKeySentences(text, passage) > 1 : others.length > 0)
  return wasSelected
    ? showSentences(text, { passage, sentences: left }, others, sentence)
    : showSentences(text, { passage, sentences: [sentence] }, others)
}

/** Shows a sentence in addition to the visible ones of its paragraph. Takes the same arguments as `pickSentence`. */
export function addSentence(
  text: string,
  { passage, sentences }: SentenceSelection,
  sentence: SourceRange,
  others: SentenceSelection[],
): ArticleEdit {
  const all = passage.sentences.filter(one => one === sentence || sentences.includes(one))
  return showSentences(text, { passage, sentences: all }, others)
}

/** Starts a new slide at a passage. */
export const splitSlideAt = (text: string, passage: SourcePassage): ArticleEdit => ({
  text: insertBreak(text, passage),
  verify: hasMoreSlides,
})
