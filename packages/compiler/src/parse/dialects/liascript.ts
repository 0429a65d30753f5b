import type { Dialect } from './dialect.ts'
import { visitFences } from '../scanner/visit-fences.ts'

/** Animation and text-to-speech markers. They are usually indented, so Markdown would parse them as code. */
const RE_EFFECT = /^[ \t]*(?:\{\{\d+(?:-\d+)?\}\}|--\{\{\d+\}\}--)[ \t]*$/
const RE_LIASCRIPT = new RegExp(RE_EFFECT, 'm')

function stripEffects(text: string): string {
  const lines = text.split('\n')
  const code = new Set<number>()
  visitFences(lines, ({ at, end, marker }) => {
    const isCode = !marker.startsWith(':')
    if (isCode) lines.slice(at, end).forEach((_, i) => code.add(at + i))
    return isCode
  })
  return lines.map((line, at) => (RE_EFFECT.test(line) && !code.has(at) ? '' : line)).join('\n')
}

/** LiaScript courses. */
export const liascript: Dialect = {
  name: 'liascript',
  selectors: { markup: [text => RE_LIASCRIPT.test(text) && stripEffects(text) !== text, /^!\?\[[^\]\n]*\]\(/m] },
  blocks: [{ detect: RE_LIASCRIPT, rewrite: stripEffects }],
  inline: [
    // Strips the `!?` prefix of a video.
    { pattern: /!\?(?=\[[^\]\n]*\]\()/g, replace: () => '' },
  ],
}
