import type { BodyTree } from '../directives/create-source-blocks.ts'
import type { ClassifiedSource } from './classify.ts'
import type { SourceBlock } from './source-block.ts'
import { createSourceBlocks } from '../directives/create-source-blocks.ts'
import { findHiddenBlocks } from './hidden-sections.ts'
import { restoreConvertedLines } from './restore-converted-lines.ts'
import { flagSkippedBlocks } from './skipped-blocks.ts'
import { getHeadingDepth, hasBodyText, hasPrivateNode } from './source-block.ts'

/** Returns the public text of each line of Markdown, for the features that copy text out of its context. */
export type PublicLinesReader = (markdown: string) => string[]

function splitAtHeadings(blocks: SourceBlock[]): SourceBlock[][] {
  const starts = blocks.flatMap((block, index) => (index === 0 || getHeadingDepth(block) > 0 ? [index] : []))
  return starts.map((start, index) => blocks.slice(start, starts[index + 1]))
}

function findPrivateBlocks(section: SourceBlock[], next: SourceBlock | undefined): SourceBlock[] {
  const content = section.filter(hasBodyText)
  // A heading stays public as long as any text below it may be.
  const hasSubsections = next !== undefined && getHeadingDepth(next) > getHeadingDepth(section[0]!)
  const wholeSection = hasSubsections ? content : section

  const skipped = content.filter(hasPrivateNode)
  const isAllSkipped = skipped.length > 0 && skipped.length === content.length
  return isAllSkipped ? wholeSection : skipped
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
