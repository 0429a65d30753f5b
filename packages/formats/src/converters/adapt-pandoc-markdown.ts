/** Adapts the CommonMark that pandoc writes to what the compiler reads. */
import type { Nodes } from 'mdast'
import { parse } from 'yaml'
import { parseCached, parseDate } from '#compiler/source'
import { formatFrontmatter } from './serialize-markdown.ts'

const RE_FRONTMATTER = /^---\n([\s\S]*?)\n---\n/
const RE_EMBEDDED_PDF = /<embed(?= src="[^"]*\.pdf[#"])/gi

function listLeaves(node: Nodes, type: 'text' | 'html'): Nodes[] {
  if (node.type === type) return [node]
  return 'children' in node ? node.children.flatMap(child => listLeaves(child, type)) : []
}

/** pandoc writes an `\includegraphics` of a PDF as `<embed>` if it has a size or a label. */
export function convertEmbeddedPdfs(markdown: string): string {
  const spans = listLeaves(parseCached(markdown), 'html').map(({ position }) => ({
    start: position?.start.offset ?? 0,
    end: position?.end.offset ?? 0,
  }))

  return markdown.replace(RE_EMBEDDED_PDF, (tag, offset: number) =>
    spans.some(({ start, end }) => start <= offset && offset < end) ? '<img' : tag,
  )
}

/** pandoc escapes "[1]" as `\[1\]`, which the compiler reads as a formula. */
function encodeBrackets(markdown: string): string {
  let result = ''
  let end = 0
  for (const { position } of listLeaves(parseCached(markdown), 'text')) {
    const [from = end, to = end] = [position?.start.offset, position?.end.offset]
    const text = markdown
      .slice(from, to)
      .replaceAll(/\\\\|\\([[\]])/g, (all, bracket?: string) => (bracket ? `&#${bracket.charCodeAt(0)};` : all))
    result += markdown.slice(end, from) + text
    end = to
  }
  return result + markdown.slice(end)
}

/** Moves the title and the abstract from the metadata into the text. Sections must start at the second level. */
export function adaptPandocMarkdown(markdown: string): string {
  const text = markdown.replaceAll('\r\n', '\n')
  const [header = '', yaml = ''] = RE_FRONTMATTER.exec(text) ?? []
  const meta: Record<string, unknown> = parse(yaml, { schema: 'failsafe' }) ?? {}
  const read = (key: string) =>
    [meta[key]]
      .flat()
      .filter(value => typeof value === 'string')
      .join(', ')
  const readLine = (key: string) =>
    read(key)
      .replaceAll(/\\?\s*\n\s*/g, ' ')
      .trim()
  // `\date` takes any text, such as "Spring term".
  const isDate = parseDate(readLine('date')) !== undefined
  const fields = {
    description: [readLine('subtitle'), isDate ? '' : readLine('date')].filter(Boolean).join(' · '),
    author: readLine('author'),
    institute: readLine('institute'),
    density: readLine('density'),
    date: isDate ? readLine('date') : '',
    lang: readLine('lang'),
    published: /^(?:true|yes)$/i.test(read('draft')) || /^(?:false|no)$/i.test(read('published')) ? 'false' : '',
  }
  const body = [read('title') && `# ${readLine('title')}`, read('abstract'), text.slice(header.length)]
  return formatFrontmatter(fields) + encodeBrackets(body.filter(Boolean).join('\n\n'))
}
