/** Finds text that is about the article rather than its subject. It stays in the notes and the reading view. */
import type { RootContent } from 'mdast'
import type { Section } from '../../model/section.ts'
import type { SlideContext } from '../slides/create-slide.ts'
import { isImageBlock, isItalic, isLeadIn, isNavigation, isNotesOnly, isProse } from '../../model/blocks.ts'
import { toPlainText, withData } from '../../model/nodes.ts'
import { isParagraph } from '../../model/slide.ts'
import { NAME, parseByline } from '../../text/prose/names.ts'
import { countWords } from '../../text/prose/terms.ts'
import { isMarked } from './select-text.ts'

const RE_BIOGRAPHY = new RegExp(`^(?:${NAME}) is (?:an?|the) `, 'u')
const RE_BIOGRAPHY_HEADING = /^about (?:me|the authors?)$/i
const RE_AUTHOR_HEADING = /^about$|\b(?:authors?|auteure?s?|autor(?:en|es|in)?|bio(?:graphy)?)\b/i
const RE_REPUBLISHED =
  /\b(?:this|the) (?:blog )?(?:post|article|piece)\b.{1,20}\b(?:(?:first|originally) (?:appeared|published|posted)|cross-?posted|republished)|^\W*(?:originally (?:appeared|published|posted)|cross-?posted|republished) (?:on|at|in|from|by)\b/i
/** Bylines and republication notes are among this many blocks at the start or the end of an article. */
const EDGE_BLOCKS = 3
const MAX_NOTE_WORDS = 50

export function skipBlock(block: RootContent): RootContent {
  return withData(block, { skipped: true })
}

/** Moves bare anchors, navigation and empty code blocks to the notes, unless there is nothing else. */
export function skipEmptyBlocks(blocks: RootContent[]): RootContent[] {
  const isEmpty = (block: RootContent) =>
    isNavigation(block) ||
    (block.type === 'code' && block.value.trim() === '') ||
    (isParagraph(block) && toPlainText(block) === '' && !isImageBlock(block))
  return blocks.every(isEmpty) ? blocks : blocks.map(block => (isEmpty(block) ? skipBlock(block) : block))
}

function isRepublicationNote(block: RootContent): boolean {
  const text = toPlainText(block)
  return (
    ['paragraph', 'blockquote'].includes(block.type) && countWords(text) <= MAX_NOTE_WORDS && RE_REPUBLISHED.test(text)
  )
}

/** A closing paragraph that starts with an author's name, or in italics with "Ann Lee is a …". */
function isBiography(block: RootContent, authors: string[]): boolean {
  if (!isProse(block)) return false
  const text = toPlainText(block)
  return (
    authors.some(name => name.includes(' ') && text.startsWith(`${name} `)) ||
    (isItalic(block) && RE_BIOGRAPHY.test(text))
  )
}

/** Whether a block is all that its heading has, so that skipping it would drop a topic. */
function isWholeTopic(block: RootContent, sections: Section[], authors: string[]): boolean {
  return sections.some(({ title, level, blocks, isContinued }) => {
    if (level === 0 || isContinued || !blocks.includes(block)) return false
    const heading = toPlainText(title)
    const isAboutAuthor = RE_AUTHOR_HEADING.test(heading) || authors.includes(heading)
    return !isAboutAuthor && blocks.every(other => isNotesOnly(other) || isBiography(other, authors))
  })
}

/**
 * Keeps bylines, biographies and republication notes off the slides, and returns the byline's names.
 * @param sections all sections of the article
 * @param declaredAuthors the authors in the front matter
 * @param isKept whether a directive decides about a block
 */
export function skipBoilerplate(
  sections: Section[],
  declaredAuthors: string[],
  isKept: (block: RootContent) => boolean,
): { sections: Section[]; authors: string[] } {
  const blocks = sections.flatMap(({ blocks }) => blocks).filter(block => !isNotesOnly(block))
  const [opening, closing] = [blocks.slice(0, EDGE_BLOCKS), blocks.slice(1).slice(-EDGE_BLOCKS)]
  const byline = opening.filter(isProse).find(block => !isKept(block) && parseByline(toPlainText(block)).length > 0)
  const names = byline ? parseByline(toPlainText(byline)) : []
  const authors = [...new Set([...declaredAuthors, ...names])]
  const skipped = new Set([
    byline,
    ...[...opening, ...closing].filter(isRepublicationNote),
    ...closing.filter(block => isBiography(block, authors) && !isWholeTopic(block, sections, authors)),
    // In a talk, "About me" near the start is a slide.
    ...sections
      .slice(1)
      .slice(-1)
      .flatMap(({ title, blocks }) => (RE_BIOGRAPHY_HEADING.test(toPlainText(title)) ? blocks : [])),
  ])
  const skip = (block: RootContent) => (skipped.has(block) && !isKept(block) ? skipBlock(block) : block)
  return { sections: sections.map(section => ({ ...section, blocks: section.blocks.map(skip) })), authors }
}

/** Skips a last sentence that only announces the subsections. */
export function skipFinalLeadIn(blocks: RootContent[], context: SlideContext): RootContent[] {
  const last = blocks.findLast(block => !isNotesOnly(block))
  return blocks.map(block =>
    block === last && isLeadIn(block) && !isMarked(block, context) ? skipBlock(block) : block,
  )
}
