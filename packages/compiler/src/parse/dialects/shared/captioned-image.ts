import { collapseWhitespace } from '../../../text/collapse-whitespace.ts'

/** Formats a Markdown image followed by its caption in italics. */
export function formatCaptionedImage(url: string, alt = '', caption = ''): string {
  const captionText = collapseWhitespace(caption)
  const altText = collapseWhitespace((alt.trim() || captionText).replace(/[[\]]/g, ' '))
  const image = `![${altText}](<${url.trim().replace(/[<>\n]/g, '')}>)`
  return captionText ? `${image} *${captionText}*` : image
}
