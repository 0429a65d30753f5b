import { scanSource } from '../../parse/scanner/scan-source.ts'
import { maskSpans } from '../../parse/scanner/spans.ts'

const PATTERNS = [
  {
    pattern: /^##? +[*_]*(?:slide|folie|diapo(?:sitiv[ae])?|слайд|スライド|幻灯片) *#?\d+[*_]*\s*(?:[:：.)–—-]|$)/i,
    message: "the title has the slide's number. Remove it, and state a claim. Podium adds the cover itself",
  },
  {
    pattern:
      /^[\s*_>-]*(?:[([][*_]*(?:(?:visual|image|graphic|diagram|illustration)s?[^:)\]]{0,12}:|insert )(?!.*\]\().*[)\]][\s*_.]*$|visual(?: suggestion| idea)[*_]*:)/i,
    message: 'this describes a picture, and the audience would read it. Draw the picture, or remove the line',
  },
]

/** Finds what a model has written about a slide, instead of on it. */
export function findScaffolding(outline: string): { line: number; message: string }[] {
  const { withoutCode, comments } = scanSource(outline)
  const lines = maskSpans(withoutCode, [...comments.html, ...comments.hidden]).split('\n')

  return lines.flatMap((text, index) =>
    PATTERNS.filter(({ pattern }) => pattern.test(text)).map(({ message }) => ({ line: index + 1, message })),
  )
}
