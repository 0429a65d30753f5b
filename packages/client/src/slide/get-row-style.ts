/** Gives code the height of a line, in px, that the compiler fitted. A hand-written or stored slide may have none. */
export function getRowStyle(rowHeight: number | undefined): Record<string, string> {
  return rowHeight ? { '--slidev-code-line-height': `${rowHeight}px` } : {}
}
