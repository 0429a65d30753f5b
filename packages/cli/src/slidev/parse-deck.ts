import type { SourceSlideInfo } from '@slidev/types'
import { parseSync } from '@slidev/parser'
import { removeChecksumBlock } from './checksum-block.ts'
import { maskCommentedArrows } from './fences/find-fences.ts'

/** Parses a committed deck as it is written, without its checksums. */
export function parseDeck(text: string, path: string): SourceSlideInfo[] {
  return parseSync(maskCommentedArrows(removeChecksumBlock(text, { keepsLineNumbers: true })), path).slides
}
