const RE_FRONT_MATTER = /^---[ \t\r]*\n[\s\S]*?\n[ \t]*---/
const RE_COMMENT = /%%\{(?:[^%]|%(?!%))*\}%%|^[ \t]*%%.*/gm
const RE_KEYWORD = /^\w+/

/** Returns a diagram's source without its front matter, init directives and comment lines. */
export function getDiagramBody(code: string): string {
  return code.trimStart().replace(RE_FRONT_MATTER, '').replace(RE_COMMENT, '').trim()
}

/** Returns the keyword that opens a diagram, without a suffix such as `-beta`. On a later line, it would be a node. */
export function getDiagramType(code: string): string {
  return RE_KEYWORD.exec(getDiagramBody(code))?.[0] ?? ''
}
