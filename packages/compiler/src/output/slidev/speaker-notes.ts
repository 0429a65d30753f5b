import type { RootContent } from 'mdast'
import type { SlideTiming } from '../../layout/slides/running-times.ts'
import type { LocalizedText } from '../../model/deck-config.ts'
import type { Slide } from '../../model/slide.ts'
import { moveCuesToNotes } from '../../layout/slides/resolve-captions.ts'
import { formatTiming } from '../../layout/slides/running-times.ts'
import { formatLabel } from '../../model/generated-labels.ts'
import { toPlainText } from '../../model/nodes.ts'
import { escapeText } from './escape.ts'
import { buildSpeakerCues, getNoteCue } from './speaker-cues.ts'
import { serializeBlocks } from './to-markdown.ts'

/** `article` lists the 1-based line ranges that are public: the article's text, without private content. */
export interface SerializedNotes {
  note: string
  article: [first: number, last: number][]
}

/**
 * Builds a slide's notes: timing, the article's text, the audience question and its answer, then one line per click. In
 * a timed talk, short cues come first and the full text follows below a rule. If clicks have their own lines, those
 * replace the cues. An answer and a click's line are never shortened.
 */
export function serializeNotes(slide: Slide, language: string, timing?: SlideTiming): SerializedNotes {
  // A section without a slide brings its caption lists here whole.
  const articleBlocks = moveCuesToNotes(slide.notes.filter(({ data }) => !data?.isSpeakerNote))
  const authorBlocks = slide.notes.filter(({ data }) => data?.isSpeakerNote)
  const segments = splitByVisibility(articleBlocks)
  const time = timing?.minutes && formatTiming(timing, language)
  // A cue's further paragraphs are background, such as what a scene simplifies.
  const paragraphs = slide.cues.map(cue => cue.split('\n\n'))
  const remarks = paragraphs.flatMap(all => all.slice(1)).map(remark => escapeLine(remark))
  const clicks = paragraphs.map(
    ([cue], i) => cue && (i === 0 ? escapeLine(cue) : `[click] ${escapeText(cue, 'notes', false)}`),
  )

  // Skipped content is background reading, so it gets no cues.
  const spoken = articleBlocks.filter(({ data }) => !data?.skipped)
  const cues = timing && buildSpeakerCues(spoken, slide.body.map(toPlainText).join('\n'), language)
  if (!cues)
    return assembleNotes(segments, [time], [serializeQuestion(slide, authorBlocks, language), ...clicks, ...remarks])

  const answerBlocks = authorBlocks.filter(({ data }) => data?.answer)
  const noteBlocks = authorBlocks.filter(({ data }) => !data?.answer)
  const question = serializeQuestion(slide, answerBlocks, language)
  const note = serializeBlocks(noteBlocks, 'notes')
  const noteCue = escapeLine(getNoteCue(noteBlocks, language))

  const above = [time, !clicks.some(Boolean) && cues, noteCue, question, ...clicks, '***']
  return assembleNotes(segments, above, [note !== noteCue && note, ...remarks])
}

/** Returns the audience question and the config's notes, followed by these blocks. */
function serializeQuestion({ config }: Slide, blocks: RootContent[], language: string): string {
  const ask = getTranslation(config.ask, language)
  const question = ask && formatLabel('question', language, { question: ask })
  const text = serializeBlocks(blocks, 'notes')

  // An answer continues on its question's line.
  const separator = /^[\p{L}\p{N}“«]/u.test(text) ? ' ' : '\n\n'
  return [escapeLine(question, getTranslation(config.notes, language)), text].filter(Boolean).join(separator)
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
