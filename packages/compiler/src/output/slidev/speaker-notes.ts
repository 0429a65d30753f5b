import type { RootContent } from 'mdast'
import type { SlideTiming } from '../../layout/slides/running-times.ts'
import type { LocalizedText } from '../../model/deck-config.ts'
import type { Slide } from '../../model/slide.ts'
import { formatTiming } from '../../layout/slides/running-times.ts'
import { formatLabel } from '../../model/generated-labels.ts'
import { toPlainText } from '../../model/nodes.ts'
import { escapeText } from './escape.ts'
import { buildSpeakerCues, getCue } from './speaker-cues.ts'
import { serializeBlocks } from './to-markdown.ts'

/** `article` lists the 1-based line ranges that are public: the article's text, without private content. */
export interface SerializedNotes {
  note: string
  article: [first: number, last: number][]
}

/**
 * Builds a slide's notes: timing, the article's text, the audience question and its answer, then one line per click. In
 * a timed talk, short cues come first and the full text follows below a rule. If clicks have their own lines, those
 * replace the cues.
 */
export function serializeNotes(slide: Slide, language: string, timing?: SlideTiming): SerializedNotes {
  const { config } = slide
  const ask = getTranslation(config.ask, language)
  const question = ask && formatLabel('question', language, { question: ask })
  const answer = getTranslation(config.notes, language)
  const [articleBlocks, noteBlocks] = [false, true].map(isNote =>
    slide.notes.filter(({ data }) => (data?.isSpeakerNote ?? false) === isNote),
  ) as [RootContent[], RootContent[]]
  const [segments, authorNotes] = [splitByVisibility(articleBlocks), serializeBlocks(noteBlocks, 'notes')]
  // An answer continues on its question's line.
  const separator = /^[\p{L}\p{N}“«]/u.test(authorNotes) ? ' ' : '\n\n'
  const questionLine = [escapeLine(question, answer), authorNotes].filter(Boolean).join(separator)
  const time = timing?.minutes && formatTiming(timing, language)
  // Skipped content is background reading, so it gets no cues.
  const cues =
    timing &&
    buildSpeakerCues(
      articleBlocks.filter(({ data }) => !data?.skipped),
      slide.body.map(toPlainText).join('\n'),
      language,
    )
  const clicks = slide.cues.map(
    (cue, i) => cue && (i === 0 ? escapeLine(cue) : `[click] ${escapeText(cue, 'notes', false)}`),
  )
  if (!cues) return assembleNotes(segments, [time], [questionLine, ...clicks])
  const hasClickCues = slide.cues.some(Boolean)
  const shortClicks = slide.cues.map(
    (cue, i) => cue && `${i === 0 ? '' : '[click] '}${escapeText(getCue(cue), 'notes', i === 0)}`,
  )
  const answerText = answer ?? noteBlocks.map(block => toPlainText(block)).join(' ')
  const isTruncated = (content: string) => getCue(content) !== content
  const above = [time, !hasClickCues && cues, escapeLine(question, getCue(answerText)), ...shortClicks, '***']
  return assembleNotes(segments, above, [
    isTruncated(answerText) && questionLine,
    ...slide.cues.map(cue => isTruncated(cue) && escapeLine(cue)),
  ])
}

type NotePart = string | number | boolean | undefined

function joinParts(parts: NotePart[]): string {
  return parts.filter(Boolean).join('\n\n').trim()
}

/** Consecutive blocks that are all public or all private. */
interface NoteSegment {
  text: string
  isPublic: boolean
}

function splitByVisibility(blocks: readonly RootContent[]): NoteSegment[] {
  // A rendered diagram's source isn't article text.
  const isPublic = (block: RootContent) => !block.data?.private && !(block.type === 'code' && block.data?.drawn)
  const starts = blocks.flatMap((block, at) => (at === 0 || isPublic(block) !== isPublic(blocks[at - 1]!) ? [at] : []))
  return starts.map((start, at): NoteSegment => ({
    text: serializeBlocks(blocks.slice(start, starts[at + 1]), 'notes'),
    isPublic: isPublic(blocks[start]!),
  }))
}

function assembleNotes(segments: readonly NoteSegment[], above: NotePart[], below: NotePart[]): SerializedNotes {
  const texts = segments.map(({ text }) => text)
  const article = segments.flatMap(({ text, isPublic }, at): SerializedNotes['article'] => {
    const last = joinParts([...above, ...texts.slice(0, at + 1)]).split('\n').length
    return isPublic && text ? [[last - text.split('\n').length + 1, last]] : []
  })
  return { note: joinParts([...above, ...texts, ...below]), article }
}

function escapeLine(...content: (string | undefined)[]): string {
  const line = content.filter(Boolean).join(' ')
  return line && escapeText(line, 'notes', true)
}

export function getTranslation(content: LocalizedText | undefined, language: string): string | undefined {
  return content && Object.hasOwn(content, language) ? content[language] : undefined
}
