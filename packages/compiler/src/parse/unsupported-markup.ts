import type { LineProblem } from './dialects/shared/collected-content.ts'
import { LOCAL_PATH } from './dialects/local-images.ts'
import { createCodeLineTest } from './scanner/find-code.ts'

/** Markup that slides can't reproduce, and the warning for it. */
const UNSUPPORTED_MARKUP: [pattern: RegExp, message: string][] = [
  [
    /<font\s[^<>]*\bcolor\s*=|<(?:span|[pbiua]|h[1-6]|mark|div|strong|em|td|th|li)\s[^<>]*["';\s]color\s*:/i,
    'text colour is not kept exactly: coloured words get the nearest theme colour, readable in light and dark',
  ],
  [
    /\\eqref\{|\\ref\{eq|\\@ref\(eq|(?<![\w@./])@eq[-:]\w/,
    'equation references show their label, not a number: number the equation with \\tag{1} and write (1)',
  ],
  [
    new RegExp(
      String.raw`!\[[^[\]]*\]\((?!${LOCAL_PATH})[^\s()<>{}"']+(?: [^\s()<>{}"']+)+\.(?:png|jpe?g|gif|svg|webp|avif)\)`,
      'i',
    ),
    'image path contains a space: put it in angle brackets, as in ![alt](<my image.png>)',
  ],
]

/** Returns one warning for each kind of unsupported markup, at its first zero-based line outside code. */
export function findUnsupportedMarkup(source: string): LineProblem[] {
  const isCode = createCodeLineTest(source)
  const lines = source.split('\n').map(line => line.replace(/`[^`]*`/g, ''))
  return UNSUPPORTED_MARKUP.flatMap(([pattern, message]) => {
    const line = lines.findIndex((text, i) => pattern.test(text) && !isCode(i))
    return line < 0 ? [] : [{ line, message }]
  })
}
