/** Comments, addresses of links or their names, numbers of footnotes, tags of a site's templates, `&amp;`. */
const RE_UNREAD = /<!--[\s\S]*?-->|\]\([^)]*\)|\]\[[^\]]*\]|\[\^[^\]\s]+\]|\{\{[\s\S]*?\}\}|\{%[\s\S]*?%\}|&#?\w+;/g
const RE_FORMULA = /\$\$?[^$]+\$\$?|\\{1,2}\([\s\S]*?\\{1,2}\)/

/** Letters and digits alone: an article may have signs or a line's end where its slide has none. */
export const lettersOf = (text: string): string => text.replaceAll(/[^\p{L}\p{N}]/gu, '').toLowerCase()

/** The letters by which a slide shows some Markdown. A formula looks otherwise than it is written: it parts them. */
export function piecesOf(markdown: string): string[] {
  return markdown.replaceAll(RE_UNREAD, '').split(RE_FORMULA).map(lettersOf).filter(Boolean)
}
