/** Markup that a slide doesn't show: comments, link targets, footnote references, template tags and entities. */
const RE_INVISIBLE = /<!--[\s\S]*?-->|\]\([^)]*\)|\]\[[^\]]*\]|\[\^[^\]\s]+\]|\{\{[\s\S]*?\}\}|\{%[\s\S]*?%\}|&#?\w+;/g
const RE_FORMULA = /\$\$?[^$]+\$\$?|\\{1,2}\([\s\S]*?\\{1,2}\)/

/** Keeps only letters and digits, in lower case, because markup and line breaks differ between source and slide. */
export const toAlphanumeric = (text: string): string => text.replaceAll(/[^\p{L}\p{N}]/gu, '').toLowerCase()

/** Returns the normalized fragments to look for on a slide. Splits at formulas, which render unlike their source. */
export function toSearchFragments(markdown: string): string[] {
  return markdown.replaceAll(RE_INVISIBLE, '').split(RE_FORMULA).map(toAlphanumeric).filter(Boolean)
}
