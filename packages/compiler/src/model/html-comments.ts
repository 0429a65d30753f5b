/**
 * Reads the comments in HTML, such as an `html` node's value. In Markdown, `<!--` can also be code, so ask
 * `parse/scanner/` there.
 */

/** For a pattern that also matches other things. A comment without an end is text. */
export const COMMENT_PATTERN: string = String.raw`<!--[\s\S]*?-->`
/** As in a browser, a comment without an end takes the rest of the text. */
export const OPEN_COMMENT_PATTERN: string = String.raw`<!--[\s\S]*?(?:-->|$)`

const RE_KIND = /^\s*(slide|note|answer):/

export interface HtmlComment {
  start: number
  end: number
  /** With the delimiters. */
  source: string
  /** Undefined unless it is a directive or a speaker note. */
  kind?: 'slide' | 'note' | 'answer'
  /** The text between the delimiters, after the colon if it has a kind. */
  content: string
}

function readComment(html: string, from: number): HtmlComment | undefined {
  const start = html.indexOf('<!--', from)
  const closing = start < 0 ? -1 : html.indexOf('-->', start + '<!--'.length)
  if (closing < 0) return undefined

  const end = closing + '-->'.length
  const inner = html.slice(start + '<!--'.length, closing)
  const [label = '', kind] = RE_KIND.exec(inner) ?? []
  const content = inner.slice(label.length)
  return { start, end, source: html.slice(start, end), kind: kind as HtmlComment['kind'], content }
}

/** Lists the closed comments. */
export function listHtmlComments(html: string): HtmlComment[] {
  const comments: HtmlComment[] = []
  for (let comment = readComment(html, 0); comment; comment = readComment(html, comment.end)) comments.push(comment)
  return comments
}

/** Replaces each closed comment, and optionally the text around them. */
export function replaceHtmlComments(
  html: string,
  replaceComment: (comment: HtmlComment) => string,
  replaceText: (text: string) => string = text => text,
): string {
  let result = ''
  let from = 0
  for (const comment of listHtmlComments(html)) {
    result += replaceText(html.slice(from, comment.start)) + replaceComment(comment)
    from = comment.end
  }
  return result + replaceText(html.slice(from))
}

export function removeHtmlComments(html: string): string {
  return replaceHtmlComments(html, () => '')
}

/** Returns undefined unless the text is exactly one comment. */
export function parseHtmlComment(html: string): HtmlComment | undefined {
  const comment = readComment(html, 0)
  return comment?.source === html ? comment : undefined
}

/** Whether the last delimiter up to an offset opens a comment. */
export function isInHtmlComment(html: string, offset: number = html.length): boolean {
  return html.lastIndexOf('<!--', offset) > html.lastIndexOf('-->', offset)
}
