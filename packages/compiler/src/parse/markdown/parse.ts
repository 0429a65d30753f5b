import type { Root } from 'mdast'
import remarkGfm from 'remark-gfm'
import remarkParse from 'remark-parse'
import { unified } from 'unified'
import { guardInlineDirectives } from '../../model/sentinel-characters.ts'
import { remarkFencesInHtml } from './fences-in-html.ts'
import { remarkInlineLimits } from './inline-limits.ts'
import { measureOverlap, reparseSection } from './reparse-section.ts'

const markdown = unified().use(remarkParse).use(remarkGfm).use(remarkFencesInHtml).use(remarkInlineLimits).freeze()

/** Cache limit in source characters: the longest article allowed (1 MB), with room for its notes. */
const MAX_CACHED_LENGTH = 1_250_000
const cache = new Map<string, Root>()
let cachedLength = 0

/** A shorter text is parsed whole. */
const MIN_INCREMENTAL_LENGTH = 4000

/** Parses only the changed section if a similar text is cached, such as the previous save. */
function parseChanges(text: string): Root {
  const parse = (part: string) => markdown.parse(part)
  if (text.length < MIN_INCREMENTAL_LENGTH) return parse(text)
  let closest: string | undefined
  let mostShared = text.length / 2
  for (const other of cache.keys()) {
    if (other.length < mostShared) continue
    const { prefix, suffix } = measureOverlap(other, text)
    if (prefix + suffix >= mostShared) [closest, mostShared] = [other, prefix + suffix]
  }
  return (closest && reparseSection({ text: closest, tree: cache.get(closest)! }, text, parse)) || parse(text)
}

export function clearParseCache(): void {
  cache.clear()
  cachedLength = 0
}

/**
 * Parses with an LRU cache, so don't mutate the result. Parsing dominates compile time, and several passes and
 * successive saves parse the same text.
 */
export function parseCached(text: string): Root {
  const tree = cache.get(text) ?? parseChanges(text)
  cachedLength += cache.delete(text) ? 0 : text.length
  cache.set(text, tree)
  for (const [old] of cache) {
    if (cachedLength <= MAX_CACHED_LENGTH || old === text) break
    cache.delete(old)
    cachedLength -= old.length
  }
  return tree
}

/** Parses CommonMark and GFM. */
export function parseMarkdown(text: string): Root {
  return parseCached(guardInlineDirectives(text))
}
