/** Comments, verbatim text and URLs, in which commands have no effect. */
const RE_INERT =
  /\\begin\{(verbatim|lstlisting|minted|comment)\*?\}[\s\S]*?(?:\\end\{\1\*?\}|$)|\\(?:verb\*?|lstinline(?![[{]))([^a-z\s]).*?\2|\\(?:url|href)\{[^{}\n]*\}|\\[\\%{}]|%.*/g

/** Replaces LaTeX's comments and verbatim text with spaces, so that offsets stay the same. */
export function maskInertText(source: string): string {
  return source.replaceAll(RE_INERT, text => text.replaceAll(/./g, ' '))
}
