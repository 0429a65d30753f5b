/**
 * A line with its last word gone on as far as all that it may become have in common; a word that is whole is followed
 * by a space. It imports no cluster: the page uses it, and only its worker has one.
 */
export function completed(line: string, words: readonly string[]): string {
  let common = words[0] ?? ''
  while (words.some(word => !word.startsWith(common)))
    common = common.slice(0, -1)
  const before = line.replace(/\S*$/, '')
  return common ? `${before}${common}${words.length === 1 && /[^=/]$/.test(common) ? ' ' : ''}` : line
}
