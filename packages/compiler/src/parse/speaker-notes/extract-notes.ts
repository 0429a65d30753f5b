import type { TextEdit } from '../../text/apply-edits.ts'
import type { HiddenSpan } from '../scanner/spans.ts'
import { applyEdits } from '../../text/apply-edits.ts'
import { createLineLookup } from '../../text/line-lookup.ts'
import { createCodeLookup } from '../scanner/find-code.ts'
import { readSpan } from '../scanner/spans.ts'
import { findFencedDivNotes } from './fenced-divs.ts'
import { findBeamerNotes, findElementNotes } from './find-element-notes.ts'
import { findLineNotes } from './find-line-notes.ts'
import { createLineIndex } from './line-index.ts'
import { NOTES_NAME_PATTERN } from './patterns.ts'

/** A note's range in the text, including its markers, and its content. */
export interface NoteSpan extends HiddenSpan {
  words: string
}

/** A speaker note written in another tool's syntax. */
export interface SpeakerNote {
  /** Markdown, without the markers. */
  text: string
  /** First line, 0-based. */
  line: number
}

/** A "Note:" that stays public, because the text isn't a deck. */
export interface DoubtfulNote {
  /** 0-based. */
  line: number
  /** It tells the speaker what to do, or ends a slide. Articles often have notes for readers. */
  isForSpeaker: boolean
}

export interface ExtractedNotes {
  /** The public text, with line numbers preserved. */
  text: string
  notes: SpeakerNote[]
  doubtful: DoubtfulNote[]
  /** 0-based lines of the `^` notes that may be meant for readers, because the text isn't a deck. */
  doubtfulCarets: number[]
}

export type DoubtfulLines = Pick<ExtractedNotes, 'doubtful' | 'doubtfulCarets'>

const RE_ANY = new RegExp(
  `${NOTES_NAME_PATTERN}|^[ \\t>]*(?:(?:[-*+]|\\d+[.)])[ \\t]+)?(?:#+[ \\t]+|\\*\\*|__)?(?:speaker|presenter|notes?)\\b|^\\^|^\\?{3}[ \\t]*$|\\\\note\\b`,
  'im',
)

/** Extracts other tools' speaker notes from Markdown, so that none remain in the text that is published. */
export function extractSpeakerNotes(text: string): ExtractedNotes & { spans: NoteSpan[] } {
  const { spans, ...doubtfulLines } = findNoteSpans(text)
  const lineAt = createLineLookup(text)
  const notes = spans.map(({ start, words }) => ({ text: dedentNote(words), line: lineAt(start) }))
  const removals = spans.map((span): TextEdit => ({ ...span, replacement: keepQuoteMarkers(readSpan(text, span)) }))
  const writtenNotes = notes.filter(note => note.text.trim() !== '')

  return { ...copyDefinitionsToNotes(applyEdits(text, removals), writtenNotes), spans, ...doubtfulLines }
}

/**
 * Finds the notes that `extractSpeakerNotes` takes out.
 * @param text Markdown
 * @param original the same before parts of it were blanked, which decides what is code
 */
export function findNoteSpans(text: string, original = text): { spans: NoteSpan[] } & DoubtfulLines {
  if (!RE_ANY.test(text)) return { spans: [], doubtful: [], doubtfulCarets: [] }

  const codeAt = createCodeLookup(original)
  const lines = createLineIndex(text, codeAt)
  const { notes: inLines, ...doubtfulLines } = findLineNotes(lines)
  const found = [...inLines, ...findFencedDivNotes(lines), ...findElementNotes(lines), ...findBeamerNotes(lines)]
  const spans = removeNestedNotes(found.filter(({ start }) => codeAt(start) === undefined))
  return { spans, ...doubtfulLines }
}

function removeNestedNotes(notes: NoteSpan[]): NoteSpan[] {
  let end = -1
  return notes
    .toSorted((a, b) => a.start - b.start || b.end - a.end)
    .filter(note => {
      const isOuter = note.start >= end
      end = Math.max(end, note.end)
      return isOuter
    })
}

function isQuoted(lines: string[]): boolean {
  return lines.every(line => /^[ \t]*(?:>|$)/.test(line)) && lines.some(line => line.includes('>'))
}

/** Returns the `>` markers to leave in place of lines removed from a blockquote. */
function keepQuoteMarkers(words: string): string {
  const lines = words.split('\n')
  return isQuoted(lines) ? lines.map(() => '>').join('\n') : ''
}

/** Removes blockquote markers and common indentation. */
function dedentNote(words: string): string {
  const rawLines = words.replace(/^[ \t]*\n/, '').split('\n')
  const lines = isQuoted(rawLines) ? rawLines.map(line => line.replace(/^[ \t]*>[ \t]?/, '')) : rawLines
  const margin = Math.min(...lines.filter(line => line.trim() !== '').map(line => line.search(/\S/)))
  return lines.map(line => line.slice(margin)).join('\n')
}

/** A link or footnote definition. */
const RE_DEFINITION = /^ {0,3}\[([^[\]\n]+)\]:.*(?:\n+(?: {4}|\t).*)*/gm
const RE_REFERENCE = /\[([^[\]\n]+)\](?!:)/g

function findReferenceLabels(words: string): Set<string> {
  return new Set([...words.matchAll(RE_REFERENCE)].map(([, label]) => label!.toLowerCase()))
}

/**
 * Copies into each note the definitions that it refers to. Footnotes used only by notes are removed from the public
 * text.
 */
function copyDefinitionsToNotes(text: string, notes: SpeakerNote[]): Pick<ExtractedNotes, 'text' | 'notes'> {
  const noteLabels = notes.map(({ text }) => findReferenceLabels(text))
  if (noteLabels.every(({ size }) => size === 0)) return { text, notes }

  const definitions = [...text.matchAll(RE_DEFINITION)].map(({ 0: words, 1: label = '', index }) => ({
    start: index,
    end: index + words.length,
    words,
    label: label.toLowerCase(),
  }))
  const publicLabels = findReferenceLabels(text)
  const isPrivate = ({ label }: { label: string }) =>
    label.startsWith('^') && !publicLabels.has(label) && noteLabels.some(labels => labels.has(label))
  const appendDefinitions = (note: SpeakerNote, labels: Set<string>) =>
    [note.text, ...definitions.filter(({ label }) => labels.has(label)).map(({ words }) => words)].join('\n\n')

  return {
    text: applyEdits(
      text,
      definitions.filter(isPrivate).map(({ start, end }): TextEdit => ({ start, end, replacement: '' })),
    ),
    notes: notes.map((note, at) => ({ ...note, text: appendDefinitions(note, noteLabels[at]!) })),
  }
}
