import type { Dialect } from './dialect.ts'
/** What Slidev's users write above a slide, between two lines of dashes. */
const RE_HEAD
  = /^(?:layout|title|class|clicks|transition|background|backgroundSize|image|src|level|hideInToc|routeAlias|zoom|disabled|hide|preload|dragPos)[ \t]*:/

/**
 * Turns the front matter of single slides, as Slidev has it, into the article's own marks, line for line:
 * Markdown would take it for a heading. What the marks don't know is told then.
 * @param text Markdown
 * @param isCode whether a line, from 0, lies in code
 */
function rewriteSlideHeads(text: string, isCode: (line: number) => boolean): string {
  const lines = text.split('\n')
  for (let i = 0; i < lines.length; i++) {
    if (!/^---\s*$/.test(lines[i]!) || isCode(i) || !RE_HEAD.test(lines[i + 1] ?? ''))
      continue
    const end = lines.findIndex((line, at) => at > i && !RE_HEAD.test(line))
    if (end < 0 || !/^---\s*$/.test(lines[end]!))
      continue
    lines[i] = '<!-- slide: break -->'
    for (let at = i + 1; at < end; at++)
      lines[at] = `<!-- slide: ${lines[at]!.replace(/-{2,}>?/g, '-')} -->`
    lines[end] = ''
    i = end
  }
  return lines.join('\n')
}

/** Slides for Slidev. */
export const slidev: Dialect = {
  blocks: [{ sign: /^---\s*\n\w+:/m, rewrite: rewriteSlideHeads }],
}
