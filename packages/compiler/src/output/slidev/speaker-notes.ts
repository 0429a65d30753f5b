import type { RootContent } from 'mdast'
import type { SlideTiming } from '../../layout/slides/running-times.ts'
import type { LocalizedText } from '../../model/deck-config.ts'
import type { Slide } from '../../model/slide.ts'
import type { SpokenPart } from './merge-clicks.ts'
import { countMarkedClicks } from '../../layout/slides/count-clicks.ts'
import { moveCuesToNotes } from '../../layout/slides/resolve-captions.ts'
import { formatTiming } from '../../layout/slides/running-times.ts'
import { formatLabel } from '../../model/generated-labels.ts'
import { toPlainText } from '../../model/nodes.ts'
import { isAuthorNote, isScript } from '../../model/scripts.ts'
import { hasNode } from '../../model/tree.ts'
import { PASSAGE_RULE } from '../../text/click-markers.ts'
import { escapeText } from './escape.ts'
import { mergeByClick, splitBlocksAtClicks } from './merge-clicks.ts'
import { buildSpeakerCues, getNoteCue } from './speaker-cues.ts'
import { serializeBlocks } from './to-markdown.ts'

/** `article` lists the 1-based line ranges that are public: the article's text, without private content. */
export interface SerializedNotes {
  note: string
  article: [first: number, last: number][]
}

const RULE = '***'

/**
 * Builds a slide's notes: the article's text, then what is spoken at each click. In an outline, and in a timed
 * talk with long text, the spoken parts or short cues come first, and the full text follows below a rule. A script, an
 * answer, a click's line and a note with `[click]` are never shortened.
 */
export function serializeNotes(slide: Slide, language: string, isTimed: boolean): SerializedNotes {
  // A section without a slide brings its caption lists here whole.
  const articleBlocks = moveCuesToNotes(slide.notes.filter(({ data }) => !data?.isSpeakerNote))
  const segments = splitByVisibility(articleBlocks)
  // A cue's further paragraphs are background, such as what a scene simplifies.
  const remarks = getCues(slide)
    .flatMap(cue => cue.split('\n\n').slice(1))
    .map(remark => escapeLine(remark))
  const spoken = mergeByClick(listSpokenParts(slide, language))

  if (slide.notes.some(isScript)) return assembleScript(segments, spoken, remarks)
  if (slide.props.cites) return assembleNotes(segments, [...spoken, spoken.length > 0 && RULE], remarks)

  // Skipped and dropped content is background reading, so it gets no cues.
  const cued = articleBlocks.filter(({ data }) => !data?.skipped && !data?.isDropped)
  const cues = isTimed && buildSpeakerCues(cued, slide.body.map(toPlainText).join('\n'), language)
  if (!cues) return assembleNotes(segments, [], [...spoken, ...remarks])

  const noteBlocks = slide.notes.filter(isAuthorNote)
  if (countMarkedClicks(noteBlocks) > 0) return assembleNotes(segments, [...spoken, RULE], remarks)

  const note = serializeBlocks(noteBlocks, 'notes')
  // Separate lines are cues already.
  const hasLines = hasNode(noteBlocks, ({ type }) => type === 'break')
  const noteCue = hasLines ? note : escapeLine(getNoteCue(noteBlocks, language))
  const others = mergeByClick(
    listSpokenParts({ ...slide, notes: slide.notes.filter(block => !isAuthorNote(block)) }, language),
  )

  // If clicks have their own lines, those replace the cues.
  const above = [!listCueParts(slide).some(({ text }) => text) && cues, noteCue, ...others, RULE]
  return assembleNotes(segments, above, [note !== noteCue && note, ...remarks])
}

/** Adds the slide's time as the first paragraph. */
export function addTiming(notes: SerializedNotes, language: string, timing?: SlideTiming): SerializedNotes {
  if (!timing?.duration) return notes

  const note = joinParts([formatTiming(timing, language), notes.note])
  const addedLines = note.split('\n').length - notes.note.split('\n').length
  return { note, article: notes.article.map(([first, last]) => [first + addedLines, last + addedLines]) }
}

function toSpokenPart([click, blocks]: [number, RootContent[]]): SpokenPart {
  return { click, text: serializeBlocks(blocks, 'notes'), isBlock: blocks[0]?.type !== 'paragraph' }
}

function getCues({ notes, cues, cuesWithScript = [] }: Slide): string[] {
  return notes.some(isScript) ? cuesWithScript : cues
}

function listCueParts(slide: Slide): SpokenPart[] {
  return getCues(slide).map((cue, click) => ({ click, text: escapeText(cue.split('\n\n')[0]!, 'notes', click === 0) }))
}

/** Lists the script, the audience question with its answer, the author's notes and the cues, in that order. */
function listSpokenParts(slide: Slide, language: string): SpokenPart[] {
  // A rule would be taken for the end of the spoken parts.
  const blocks = slide.notes.filter(({ type }) => type !== 'thematicBreak')
  const script = splitBlocksAtClicks(blocks.filter(isScript))
  const notes = [...splitBlocksAtClicks(blocks.filter(isAuthorNote))]
  const answers = blocks.filter(({ data }) => data?.isSpeakerNote && data.answer)

  const [, openingNotes = []] = notes.find(([click]) => click === 0) ?? []
  const question = getTranslation(slide.config.ask, language)
  const configNotes = getTranslation(slide.config.notes, language)

  const questionClick = findQuestionClick(script, question)
  const opening = [...openingNotes, ...answers].sort((a, b) => getOffset(a) - getOffset(b))
  const questionLine = question && formatLabel('question', language, { question })
  const questionParts =
    questionClick === 0
      ? [{ click: 0, text: appendBlocks(escapeLine(questionLine, configNotes), opening) }]
      : [
          { click: 0, text: appendBlocks(escapeLine(configNotes), openingNotes) },
          { click: questionClick, text: appendBlocks(escapeLine(questionLine), answers) },
        ]

  return [
    ...Array.from(script, toSpokenPart),
    ...questionParts,
    ...notes.filter(([click]) => click > 0).map(toSpokenPart),
    ...listCueParts(slide),
  ]
}

function getOffset({ position }: RootContent): number {
  return position?.start.offset ?? 0
}

/** A question belongs to the click at which the script asks it word for word, or else to the opening. */
function findQuestionClick(script: Map<number, RootContent[]>, question: string | undefined): number {
  if (!question) return 0

  const normalize = (text: string) => text.replace(/\s+/g, ' ').toLowerCase()
  const isAsking = (block: RootContent) => normalize(toPlainText(block)).includes(normalize(question))
  return [...script].find(([, blocks]) => blocks.some(isAsking))?.[0] ?? 0
}

function appendBlocks(line: string, blocks: RootContent[]): string {
  const text = serializeBlocks(blocks, 'notes')

  // An answer continues on its question's line.
  const separator = /^[\p{L}\p{N}“«]/u.test(text) ? ' ' : '\n\n'
  return [line, text].filter(Boolean).join(separator)
}

type NotePart = string | boolean | undefined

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

/** Private text goes above the cited passage, because exports leave out all that follows its rule. */
function assembleScript(segments: readonly NoteSegment[], spoken: NotePart[], remarks: string[]): SerializedNotes {
  const background = [...segments.filter(({ isPublic }) => !isPublic).map(({ text }) => text), ...remarks]
  const above = [...spoken, background.length > 0 && RULE, ...background, PASSAGE_RULE]
  return assembleNotes(
    segments.filter(({ isPublic }) => isPublic),
    above,
    [],
  )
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
