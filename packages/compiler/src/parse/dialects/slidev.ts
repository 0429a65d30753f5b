import type { BlockContext, Dialect } from './dialect.ts'
/** Keys of Slidev's per-slide front matter. */
export const RE_FRONTMATTER_KEY =
  /^(?:layout|title|class|clicks|transition|background|backgroundSize|image|src|level|hideInToc|routeAlias|zoom|disabled|hide|preload|dragPos)[ \t]*:/

/**
 * Converts per-slide front matter, which Markdown would parse as a heading, to directives on the same lines.
 * `convertSlidevPages` then replaces those that Podium doesn't have.
 */
function convertSlideFrontmatter(text: string, { isCode }: BlockContext): string {
  const lines = text.split('\n')
  for (let i = 0; i < lines.length; i++) {
    if (!/^---\s*$/.test(lines[i]!) || isCode(i) || !RE_FRONTMATTER_KEY.test(lines[i + 1] ?? '')) continue
    const end = lines.findIndex((line, at) => at > i && !RE_FRONTMATTER_KEY.test(line))
    if (end < 0 || !/^---\s*$/.test(lines[end]!)) continue
    lines[i] = '<!-- slide: break -->'
    for (let at = i + 1; at < end; at++) lines[at] = `<!-- slide: ${lines[at]!.replace(/-{2,}>?/g, '-')} -->`
    lines[end] = ''
    i = end
  }
  return lines.join('\n')
}

/** Slidev slides. */
export const slidev: Dialect = {
  blocks: [{ detect: /^---\s*\n\w+:/m, rewrite: convertSlideFrontmatter }],
}
