/** A quoted label or an init directive, which stay, or else a comment with the line break before a whole-line one. */
const RE_COMMENT = /("[^"\n]*"|%%\{\s*(?:init|initialize|config|wrap)\b(?:[^%]|%(?!%))*\}%%)|\n[ \t]*%%(?!\{).*|%%.*/g

export function stripDiagramComments(source: string): string {
  return source.replace(RE_COMMENT, '$1')
}
