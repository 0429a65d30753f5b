import type { SourceSlideInfo } from '@slidev/types'
import { parseSlide } from '@slidev/parser'
import { hashName, readMergeBase } from '../deck/merge/merge-base.ts'
import { BODY } from '../deck/merge/slide-parts.ts'
import { hashValue } from './checksum-block.ts'

/** Markdown's marks, and what `escapeTitle` puts in their place. */
const RE_MARKUP = /<\/?\w[^<>]*>|[\\*∗`ˋ_\s\u2060]/g

function isSameText(title: string, heading: string): boolean {
  return title.replace(RE_MARKUP, '') === heading.replace(RE_MARKUP, '')
}

/** Slidev prefers `title` to the heading. Makes a generated one follow a heading that was edited by hand. */
export function followEditedHeadings(slides: SourceSlideInfo[], deck: string): void {
  const bases = [...(readMergeBase(deck)?.slides.values() ?? [])]
  // Any slide's checksum counts, because a copy keeps the title of its original.
  const isGenerated = (name: string, value: string) => {
    const key = hashName(name)
    const checksum = hashValue(value)
    return bases.some(base => base.get(key) === checksum)
  }

  for (const { frontmatter, content } of slides) {
    const { title } = frontmatter
    if (!title || !isGenerated('title', JSON.stringify([title])) || isGenerated(BODY, content)) continue

    const heading = parseSlide(content).title
    if (heading && !isSameText(title, heading)) frontmatter.title = heading
  }
}
