import type { Article } from '../model/article.ts'
import type { SlideLine } from './slide-lines.ts'
import { locateLine } from '../model/article.ts'

/** One use of a name or a link that neither the article nor an `adds:` confirms. */
export interface UnknownName {
  /** As messages show it, such as `"K1"`. */
  label: string
  /** Such as `is not in the article`. */
  problem: string
  /** The whole warning, if this is the only use. */
  message: string
  place: SlideLine
}

const RE_LABEL_MARKUP = /^the link |^"|"$/g

function formatPlace({ file, line }: SlideLine, outline: Article): string {
  const location = file === undefined ? locateLine(outline, line) : { file, line }
  return `${location.file}:${location.line}`
}

function describeUses(uses: readonly UnknownName[], outline: Article): string {
  const { label, problem, message } = uses[0]!
  if (uses.length === 1) return message

  const others = [...new Set(uses.map(({ place }) => formatPlace(place, outline)))].slice(1)
  const also = others.length > 0 ? ` (also at ${others.join(', ')})` : ''
  const comment = `<!-- adds: ${label.replace(RE_LABEL_MARKUP, '')} -->`
  return `${label}${also} ${problem}. Correct it, or declare it once for the whole talk with ${comment}`
}

/** Warns once for each name, at its first use, and lists its other lines. */
export function reportUnknownNames(names: readonly UnknownName[], outline: Article): void {
  const usesByLabel = new Map<string, UnknownName[]>()
  for (const name of names) usesByLabel.set(name.label, [...(usesByLabel.get(name.label) ?? []), name])

  for (const uses of usesByLabel.values()) {
    const { line, file } = uses[0]!.place
    outline.report.warn(line, describeUses(uses, outline), 'name-not-in-source', file)
  }
}
