import type { Article } from '../../model/article.ts'
import type { Illustration } from '../../model/illustration-types.ts'
import { getIllustrationKey } from '../../model/illustration-types.ts'

/** Leaves out the illustrations of hidden slides, and moves the others' diagnostics to the joined article's lines. */
export function adaptIllustrations(
  illustrations: ReadonlyMap<string, Illustration>,
  { directives, locateLine }: Article,
  hiddenIds: ReadonlySet<string>,
): ReadonlyMap<string, Illustration> {
  if (!locateLine) return illustrations

  const adapted = new Map([...illustrations].filter(([key]) => !hiddenIds.has(key)))
  for (const { config, line } of directives) {
    const key = getIllustrationKey(config) ?? ''
    const illustration = illustrations.get(key)
    const shift = line - locateLine(line).line
    const diagnostics = illustration?.diagnostics?.map(diagnostic => ({ ...diagnostic, line: diagnostic.line + shift }))
    if (illustration && diagnostics) adapted.set(key, { ...illustration, diagnostics })
  }
  return adapted
}
