import type { SplitSlide } from './slide-parts.ts'
import { ArticleError } from '#compiler'
import { normalizeDeck } from '../../slidev/checksum-block.ts'
import { removeChecksums } from '../deck-checksum.ts'
import { findUnresolvedAlias } from './find-damage.ts'
import { splitDeck } from './slide-parts.ts'

/**
 * Splits a saved deck, without its checksums.
 * @throws {ArticleError} if Slidev's parser can't read its YAML
 */
export function splitEditedDeck(saved: string, file: string): SplitSlide[] {
  try {
    return splitDeck(removeChecksums(saved))
  } catch (error) {
    const damage = findUnresolvedAlias(normalizeDeck(saved))
    throw damage ? new ArticleError(file, damage.line, damage.message, 'deck-edited') : error
  }
}
