/** Gives code the height of a line, in px, that the compiler fitted. Decks of earlier releases have none. */
export function getRowStyle(rowHeight: number | undefined): Record<string, string> {
  return rowHeight ? { '--slidev-code-line-height': `${rowHeight}px` } : {}
}
