/**
 * Each copy of a drawing needs its own gradients, clip paths and filters. A reference finds the first element with its
 * ID, and paints nothing if that one isn't displayed. A `scope` names a copy, and has no underscore.
 */

/** A label can't match, because its `<` is escaped. */
const RE_TAG = /<[^<>]*>/g
const RE_ID_PREFIX = /(?: id="|#)dr-id-/g

export function scopeDrawingIds(markup: string, scope: string): string {
  return markup.replace(RE_TAG, tag => tag.replace(RE_ID_PREFIX, `$&${scope}_`))
}

/** Scopes the drawings in cloned elements. Playwright runs this in a page too, so it uses nothing outside itself. */
export function scopeClonedDrawings(clones: Element[], scope: string): void {
  const parts = clones.flatMap(clone => [...clone.querySelectorAll('.svg-drawing *')])

  for (const part of parts) {
    for (const { name, value } of [...part.attributes]) {
      const scoped = value.replace(/(?:^|#)dr-id-/g, `$&${scope}_`)
      if (scoped !== value) part.setAttribute(name, scoped)
    }
  }
}
