/** Splits text at pairs of backticks. Items at odd indexes are code; an unpaired backtick stays text. */
export const splitInlineCode = (text: string): string[] => text.split(/`([^`]+)`/)

/** Converts text to HTML with `<code>` elements. */
export function renderInlineCode(text: string, escapeHtml: (text: string) => string): string {
  return splitInlineCode(text)
    .map((part, index) => (index % 2 ? `<code>${escapeHtml(part)}</code>` : escapeHtml(part)))
    .join('')
}
