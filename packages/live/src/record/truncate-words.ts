/** Cuts between words, so that a name is either whole or left out. */
export function truncateWords(text: string, maxLength: number): string {
  return text.length > maxLength ? `${text.slice(0, text.lastIndexOf(' ', maxLength - 1) + 1)}…` : text
}
