import type { SourceSlideInfo } from '@slidev/types'
import { parseSync } from '@slidev/parser'
import { formatSlide } from './restore-deck.ts'
import { stripLineRange } from './source-lines.ts'

type Frontmatter = Record<string, unknown>

/** Removes the times and line numbers that the compiler adds. No slide shows them, and any edit can change them. */
export function omitPresenterData({ articleNotes, minutes, totalMinutes, ...rest }: Frontmatter): Frontmatter {
  const duration = totalMinutes === undefined ? rest.duration : undefined
  return { ...rest, duration, source: stripLineRange(rest.source) }
}

/**
 * Returns a deck or a custom slide's file with only what the audience sees. Slidev builds a site without notes from
 * this text, so it is the build's cache key too.
 */
export function stripNotes(text: string, path: string): string {
  const { slides } = parseSync(text, path)
  // In any other file, those keys are the author's.
  const isGenerated = slides[0]?.frontmatter.totalMinutes !== undefined

  function stripSlide({ frontmatter, content, index }: SourceSlideInfo): string {
    // It stays, because slides are imported by number. The first has the headmatter.
    if (index > 0 && (frontmatter.hide || frontmatter.disabled)) return formatSlide({ hide: true }, '')
    return formatSlide(isGenerated ? omitPresenterData(frontmatter) : frontmatter, content)
  }

  return slides.map(stripSlide).join('\n')
}
