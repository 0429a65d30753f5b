/** Finds the private text that an include takes out of its context. No message quotes it. */
import type { RootContent } from 'mdast'
import type { IncludeOrigin } from '../../model/mdast.ts'
import type { ReadContext } from '../context.ts'
import type { FileLines } from './read-file-lines.ts'
import { replaceHtmlComments } from '../../model/html-comments.ts'
import { RE_MARKDOWN } from '../../model/markdown-name.ts'
import { toPlainText } from '../../model/nodes.ts'
import { RE_PRIVATE_TITLE, RE_QUALIFIED_TITLE } from '../privacy/private-titles.ts'
import { findCode } from '../scanner/find-code.ts'
import { listEnclosingHeadings } from './extract-region.ts'

const RE_TAG_OR_ATTRIBUTES = /<[^<>]*>|\{[^{}]*\}/g
const RE_TOOL_COMMENT =
  /^<!--\s*(?:more|truncate|\/?toc(?:stop)?|vale (?:on|off)|(?:markdownlint|prettier|eslint|cspell)[-:][\w-]+(?: MD\d+)*)\s*-->$/i
const RE_PRIVATE_DIRECTIVE = /\b(?:hide|skip|notes?)\b|%%/

/** Returns the origin of included lines, with its `leak`. No marker applies to `verbatim` lines, such as code. */
export function checkInclude(file: FileLines, mode: 'parsed' | 'verbatim', context: ReadContext): IncludeOrigin {
  const { origin } = file
  if (!RE_MARKDOWN.test(origin.address)) return origin

  if (mode === 'verbatim' && hasPrivateLines(file, context)) {
    const problem = `${origin.address} is shown as written, so its comments, notes or hidden text are public`
    return { ...origin, leak: `${problem}. Include only its public lines, or copy them` }
  }

  const line = findPrivateHeadingLine(file, mode)
  if (line === undefined) return origin

  const problem = `the included text is public, but its heading in ${origin.address}:${line} looks private`
  return { ...origin, leak: `${problem}. Move the text out of that section, or remove the include` }
}

function findPrivateHeadingLine({ source, lines, isPart }: FileLines, mode: 'parsed' | 'verbatim'): number | undefined {
  const first = lines.find(({ text }) => text.trim() !== '')
  if (!first || !isPart) return undefined

  const line = listEnclosingHeadings(source, first.line + 1).find(isPrivateHeading)?.position?.start.line
  // A heading that is published as one has its own warning.
  return mode === 'parsed' && line === first.line + 1 ? undefined : line
}

function isPrivateHeading(heading: RootContent): boolean {
  const text = heading.type === 'html' ? heading.value : toPlainText(heading)
  const title = text.replace(RE_TAG_OR_ATTRIBUTES, '').normalize().trim()
  return RE_PRIVATE_TITLE.test(title) || RE_QUALIFIED_TITLE.test(title)
}

function hasPrivateLines({ lines, origin }: FileLines, { hasPrivateText }: ReadContext): boolean {
  const markdown = removePublicComments(lines.map(({ text }) => text).join('\n'))

  try {
    return hasPrivateText(markdown, origin.address)
  } catch {
    // An example may have invalid front matter. Below a paragraph, that is ordinary text.
    return hasPrivateText(`Text\n\n${markdown}`, origin.address)
  }
}

/** Removes the comments in code, those for other tools, and the directives that only arrange slides. */
function removePublicComments(markdown: string): string {
  const { blocks } = findCode(markdown)

  return replaceHtmlComments(markdown, ({ kind, source, start }) => {
    const isCode = blocks.some(block => block.start <= start && start + source.length <= block.end)
    return isCode || RE_TOOL_COMMENT.test(source) || (kind === 'slide' && !RE_PRIVATE_DIRECTIVE.test(source))
      ? ''
      : source
  })
}
