import type { BodyTree } from '../directives/create-source-blocks.ts'
import type { ClassifiedSource } from './classify.ts'
import type { SourceBlock } from './source-block.ts'
import { createSourceBlocks } from '../directives/create-source-blocks.ts'
import { restoreConvertedLines } from './restore-converted-lines.ts'
import { getHeadingDepth, isBlank } from './source-block.ts'
import { findHiddenBlocks, flagSkippedBlocks } from './visibility.ts'

/** Returns the public text of each line of Markdown, for the features that copy text out of its context. */
export type PublicLinesReader = (markdown: string) => string[]

function splitAtHeadings(blocks: SourceBlock[]): SourceBlock[][] {
  const starts = blocks.flatMap((block, index) => (index === 0 || getHeadingDepth(block) > 0 ? [index] : []))
  return starts.map((start, index) => blocks.slice(start, starts[index + 1]))
}

/** Which text a `slide: this, hide` covers isn't known before layout, so all of its section counts. */
function findPrivateBlocks(section: SourceBlock[], next: SourceBlock | undefined): SourceBlock[] {
  const depth = getHeadingDepth(section[0]!)
  const content = section.filter(block => !getHeadingDepth(block) && !block.nodes.every(isBlank))
  const hasHiddenSlide = section.some(({ slideDirectives }) => slideDirectives.some(({ hide }) => hide))
  const found = content.filter(({ nodes }) => hasHiddenSlide || nodes.some(({ data }) => data?.private))

  const isAllPrivate = hasHiddenSlide || (found.length > 0 && found.length === content.length)
  const hasSubsections = next !== undefined && getHeadingDepth(next) > depth
  return isAllPrivate && !hasSubsections ? section : found
}

export function listPublicLines(classified: ClassifiedSource, body: BodyTree): string[] {
  const { text, commentLines } = classified
  const lines = text.split('\n').map((line, index) => (commentLines.has(index) ? '' : line))

  const blocks = createSourceBlocks(body)
  const hidden = findHiddenBlocks(blocks, body.report)
  const sections = splitAtHeadings(flagSkippedBlocks(blocks.filter(block => !hidden.has(block))))
  const privateBlocks = sections.flatMap((section, index) => findPrivateBlocks(section, sections[index + 1]?.[0]))

  for (const { position } of [...hidden, ...privateBlocks]) {
    if (position) lines.fill('', position.start.line - 1, position.end.line)
  }
  return restoreConvertedLines(lines, classified)
}
