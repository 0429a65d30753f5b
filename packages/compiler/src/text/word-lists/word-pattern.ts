/** Comma-separated words by language. `'` matches either apostrophe, and `~` any ending. */
export type WordsByLanguage = Readonly<Record<string, string>>

/**
 * Builds a regular expression source that matches any of the words, longest first.
 * @param lists all their languages are included, since an article may mix them
 */
export function buildWordPattern(...lists: WordsByLanguage[]): string {
  const words = lists.flatMap(list => Object.values(list)).flatMap(text => text.split(/,\s+/))
  const patterns = [...new Set(words)]
    .sort((a, b) => b.length - a.length)
    .map(word =>
      word
        .replaceAll(/[.*+?^${}()|[\]\\]/g, '\\$&')
        .replaceAll("'", "['’]")
        .replaceAll('~', '\\w*'),
    )
  return `(?:${patterns.join('|')})`
}
