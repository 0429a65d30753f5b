/** Reports the note markers that may be ordinary text. The notes stay private either way. */
import type { PrivacyContext, SourceWarning } from '../privacy/context.ts'
import type { NoteSpan } from './extract-notes.ts'
import type { LineIndex } from './line-index.ts'
import { remarkSlides } from '../dialects/remark-slides.ts'
import { checkStrayMarkers, containsHeading } from '../privacy/check-stray-markers.ts'
import { createCodeLookup, maskCode } from '../scanner/find-code.ts'
import { matchesAt, readSpan } from '../scanner/spans.ts'
import { hasDeckSyntax, isDeck } from './is-deck.ts'
import { createLineIndex } from './line-index.ts'

const RE_REMARK_NOTE = /\?{3}/y
/** A slide property or a content class. */
const RE_REMARK_SYNTAX = /^(?:class:[ \t]\w|layout:[ \t]true|\.[a-z][\w-]*\[)/m
/** reveal.js decks mostly have the marker alone on its line, and articles don't. */
const RE_INLINE_NOTE = /[ \t]*notes?\s?:[ \t]*\S/iy
/** A sentence that was wrapped before these words. */
const RE_WRAPPED_PHRASE = /(?<=[\p{L},]\n)[ \t]*(?:speaker|presenter)/uy

const SHOW_REMARK = 'To show it, write \\???'
const REMARK_ERROR = `??? starts a speaker note, which hides a heading in a file that isn't a deck. ${SHOW_REMARK}. To keep the note, set dialect: remark in the front matter`
const REMARK_NOTICE = `??? starts a speaker note up to the next ---, as in remark. ${SHOW_REMARK}`
const NOTE_NOTICE =
  '“Note:” starts a speaker note here, because --- divides the file into slides. To publish it, write **Note:**'
const PHRASE_NOTICE =
  'a line that starts with “speaker notes:” is a speaker note. To publish it, join it to the line above'

export function checkNotes(source: string, notes: NoteSpan[], context: PrivacyContext): SourceWarning[] {
  if (notes.length === 0) return []

  const text = maskCode(source)
  const findStarting = (pattern: RegExp) => notes.filter(({ start }) => matchesAt(pattern, text, start))
  const warnings = [
    ...checkStrayMarkers(text, notes).filter(({ isNotice }) => !isNotice),
    ...notes.filter(({ unclosed }) => unclosed).map(note => createNotice(note, describeUnclosed(note))),
    ...findStarting(RE_WRAPPED_PHRASE).map(note => createNotice(note, PHRASE_NOTICE)),
  ]

  if (isKnownDeck(context)) return warnings

  const index = createLineIndex(source, createCodeLookup(source))
  const slideCount = index.separators.size + 1
  const areNotesUsual = notes.length > 1 && notes.length >= slideCount / 2
  return [
    ...warnings,
    ...checkRemarkNotes(findStarting(RE_REMARK_NOTE), text, index),
    ...(areNotesUsual ? [] : findStarting(RE_INLINE_NOTE).map(note => createNotice(note, NOTE_NOTICE))),
  ]
}

/** A `???` can select remark by itself, so that selection proves nothing without other signs. */
function isKnownDeck({ tool, dialects, findings }: PrivacyContext): boolean {
  // The conversion has removed most of a deck's syntax.
  const written = findings.conversion.before
  if (tool || hasDeckSyntax(written)) return true

  return dialects.syntaxes.includes(remarkSlides) && (dialects.isDeclared || RE_REMARK_SYNTAX.test(written))
}

function checkRemarkNotes(notes: NoteSpan[], text: string, index: LineIndex): SourceWarning[] {
  if (notes.length === 0) return []

  const hidesHeading = (note: NoteSpan) => containsHeading(readSpan(text, note))
  // Several of them, with several separators, are a deck even if its slides are long.
  const hasManyNotes = notes.filter(note => !hidesHeading(note)).length > 1 && index.separators.size > 1
  if (hasManyNotes) return []

  if (isDeck(index)) return notes.filter(hidesHeading).map(note => createNotice(note, REMARK_NOTICE))

  return notes.map(note =>
    hidesHeading(note)
      ? { offset: note.start, message: REMARK_ERROR, code: 'hidden-heading' }
      : createNotice(note, REMARK_NOTICE),
  )
}

function describeUnclosed({ unclosed }: NoteSpan): string {
  return `${unclosed} is never closed, so the text up to the next heading is a speaker note. Close it, or put it in backticks to show it`
}

function createNotice({ start }: NoteSpan, message: string): SourceWarning {
  return { offset: start, message, code: 'ambiguous-note', isNotice: true }
}
