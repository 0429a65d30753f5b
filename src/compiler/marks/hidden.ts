import type { Article } from '../article.ts'
import { referencesIn } from '../references.ts'
import { plainText } from '../tree.ts'

/**
 * Takes out what `slide: hide` stands in, a heading with its words and marks up to the next heading:
 * nobody gets it, until the mark is gone.
 */
export function withoutHidden(article: Article): Article {
  const { marks, report, tree } = article
  const startOf = (at: number) => tree.children[at]?.position?.start.offset ?? 0
  const headings = tree.children.flatMap(({ type }, at) => type === 'heading' ? [at] : [])
  const hidden = marks.filter(({ hide }) => hide).flatMap(({ line, offset }) => {
    const from = headings.findLast(at => startOf(at) < offset)
    if (from === undefined) {
      report.warn(line, 'slide: hide has no heading above it: write it below the heading that it hides')
      return []
    }
    const to = headings.find(at => at > from) ?? tree.children.length
    if (to < tree.children.length && to > from + 1 && startOf(to - 1) < offset) {
      report.warn(
        line,
        `slide: hide stands above a heading and hides the one before, “${plainText(tree.children[from]!)}”: `
        + 'write it right below the heading that you mean',
      )
    }
    return [{ from, to, start: startOf(from), end: to < tree.children.length ? startOf(to) : Infinity }]
  })
  if (hidden.length === 0)
    return article
  const isLeft = (offset = 0) => !hidden.some(({ start, end }) => offset >= start && offset < end)
  const left = tree.children.filter((_, at) => !hidden.some(({ from, to }) => at >= from && at < to))
  // A footnote goes with the last words that refer to it.
  const [before, after] = [new Set(referencesIn(tree)), new Set(left.flatMap(referencesIn))]
  const children = left.filter(block =>
    block.type !== 'footnoteDefinition' || after.has(block.identifier) || !before.has(block.identifier))
  return {
    ...article,
    marks: marks.filter(({ offset }) => isLeft(offset)),
    told: article.told.filter(({ position }) => isLeft(position?.start.offset)),
    tree: { ...tree, children },
  }
}
