import type { Dialect } from './dialect.ts'
import { eachFence } from './parts/fences.ts'

/**
 * When LiaScript shows what stands below, and when it says it aloud:
 * so far from the margin, Markdown takes it for code.
 */
const RE_EFFECT = /^[ \t]*(?:\{\{\d+(?:-\d+)?\}\}|--\{\{\d+\}\}--)[ \t]*$/
/** Whether a text may be a course for LiaScript. */
const RE_LIASCRIPT = new RegExp(RE_EFFECT, 'm')

/** A course for LiaScript without the signs that steer it. */
function fromLiascript(text: string): string {
  const lines = text.split('\n')
  const code = new Set<number>()
  eachFence(lines, ({ at, end, mark }) => {
    const isCode = !mark.startsWith(':')
    if (isCode)
      lines.slice(at, end).forEach((_, i) => code.add(at + i))
    return isCode
  })
  return lines.map((line, at) => RE_EFFECT.test(line) && !code.has(at) ? '' : line).join('\n')
}

/** Courses for LiaScript. */
export const liascript: Dialect = {
  blocks: [{ sign: RE_LIASCRIPT, rewrite: fromLiascript }],
  marks: [
    // A film is a picture that moves.
    { find: /!\?(?=\[[^\]\n]*\]\()/g, by: () => '' },
  ],
}
