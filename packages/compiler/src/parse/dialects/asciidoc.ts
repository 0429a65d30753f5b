import type { Dialect } from './dialect.ts'
import { containers } from './colon-directives.ts'
import { formatTable } from './shared/format-markdown.ts'

const RE_BLOCK = /^(?:={4,}|\*{4,}|_{4,}|\+{4,}|--)$/
const RE_LISTING = /^(?:-{4,}|\.{4,}|`{3}.*)$/

/** Detects AsciiDoc saved as Markdown by its `=` title and `==` sections. */
function isAsciidoc(text: string): boolean {
  return /^\s*= \S/.test(text) && /^== \S/m.test(text)
}

/** Converts headings, code, tables, lists and links to Markdown, preserving line numbers. */
function convertAsciidoc(text: string): string {
  const lines = text.split('\n')
  const out: string[] = []
  let language = ''
  for (let at = 0; at < lines.length; at++) {
    const line = lines[at]!.trimEnd()
    const source = /^\[source[^,\]]*, ?(\w+)/.exec(line)
    const end =
      RE_LISTING.test(line) || line === '|==='
        ? lines.findIndex((other, i) => i > at && other.trimEnd() === (line.startsWith('`') ? '```' : line))
        : -1
    if (source) {
      language = source[1]!
      out.push('')
    } else if (/^\[(?:NOTE)?\.(?:notes|speaker)\]$/.test(line)) {
      // Speaker notes are the following block or paragraph.
      const opens = RE_BLOCK.test(lines[at + 1]?.trimEnd() ?? '')
      const closes = lines.findIndex(
        (other, i) => i > at + 1 && (opens ? other.trimEnd() === lines[at + 1]!.trimEnd() : other.trim() === ''),
      )
      out.push('::: notes')
      if (closes > 0) lines[closes] = ':::'
    } else if (line === ':::') {
      out.push(line)
    } else if (end > 0) {
      const inner = lines.slice(at + 1, end)
      out.push(
        ...(line === '|==='
          ? convertTable(inner)
          : [line.startsWith('`') ? line : `\`\`\`${language}`, ...inner, '```']),
      )
      language = ''
      at = end
    } else {
      out.push(convertLine(line))
    }
  }
  return out.join('\n')
}

function convertLine(line: string): string {
  const [, level, heading] = /^(={1,6}) (.+)$/.exec(line) ?? []
  if (level) return `${'#'.repeat(level.length)} ${convertInline(heading!)}`
  // Document and block attributes.
  if (/^:!?[\w-]+!?:(?: |$)/.test(line) || /^\[[^\]]*\]$/.test(line) || RE_BLOCK.test(line) || line.startsWith('//'))
    return ''
  const [, bullets, item] = /^(\*+|\.+) (.+)$/.exec(line) ?? []
  if (bullets)
    return `${'   '.repeat(bullets.length - 1)}${bullets.startsWith('*') ? '-' : '1.'} ${convertInline(item!)}`
  const [, title] = /^\.([^\s.].*)$/.exec(line) ?? []
  return title ? `**${title}**` : convertInline(line)
}

function convertInline(line: string): string {
  return line
    .replace(
      /^(NOTE|TIP|IMPORTANT|WARNING|CAUTION): /,
      (_, name: string) => `**${name[0]}${name.slice(1).toLowerCase()}:** `,
    )
    .replace(
      /image::?([^\s[\]]+)\[([^\]]*)\]/g,
      (_, url: string, attributes: string) => `![${attributes.split(',')[0]}](${url})`,
    )
    .replace(/(?:link:|xref:)?(https?:\/\/[^\s[\]]+)\[([^\]^]+)\^?\]/g, '[$2]($1)')
    .replace(/(?:link|xref):[^\s[\]]+\[([^\]]+)\]/g, '$1')
    .replace(/<<[^<>,]+,([^<>]+)>>/g, '$1')
    .replace(/(?<![\w*])\*(?=\S)([^*\n]+)(?<=\S)\*(?![\w*])/g, '**$1**')
}

/** Cells may share a line or have one each. The first line gives the column count. */
function convertTable(lines: string[]): string[] {
  const rows = lines
    .filter(line => line.trim() !== '')
    .map(line =>
      line
        .split('|')
        .slice(1)
        .map(cell => convertInline(cell.trim())),
    )
  const columns = Math.max(1, rows[0]?.length ?? 1)
  const cells = rows.flat()
  const whole = formatTable(
    Array.from({ length: Math.ceil(cells.length / columns) }, (_, i) => cells.slice(i * columns, (i + 1) * columns)),
  )
  return [...whole, ...Array.from<string>({ length: Math.max(0, lines.length + 2 - whole.length) }).fill('')]
}

/** AsciiDoc saved as Markdown. */
export const asciidoc: Dialect = {
  name: 'asciidoc',
  selectors: { hasPrivateText: isAsciidoc },
  extends: [containers],
  blocks: [{ rewrite: convertAsciidoc }],
}
