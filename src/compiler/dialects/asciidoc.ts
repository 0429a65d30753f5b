import type { Dialect } from './dialect.ts'

const RE_BLOCK = /^(?:={4,}|\*{4,}|_{4,}|\+{4,}|--)$/
const RE_LISTING = /^(?:-{4,}|\.{4,}|`{3}.*)$/

/** Whether a text is AsciiDoc that was saved as Markdown: its title and its parts begin with signs of equality. */
function isAsciidoc(text: string): boolean {
  return /^\s*= \S/.test(text) && /^== \S/m.test(text)
}

/** AsciiDoc's headings, code, tables, lists and links as Markdown's, each on the lines where they were. */
function fromAsciidoc(text: string): string {
  const lines = text.split('\n')
  const out: string[] = []
  let language = ''
  for (let at = 0; at < lines.length; at++) {
    const line = lines[at]!.trimEnd()
    const source = /^\[source[^,\]]*, ?(\w+)/.exec(line)
    const end = RE_LISTING.test(line) || line === '|==='
      ? lines.findIndex((other, i) => i > at && other.trimEnd() === (line.startsWith('`') ? '```' : line))
      : -1
    if (source) {
      language = source[1]!
      out.push('')
    }
    else if (/^\[(?:NOTE)?\.(?:notes|speaker)\]$/.test(line)) {
      // What is for the speaker stands in the block below, or in one paragraph.
      const opens = RE_BLOCK.test(lines[at + 1]?.trimEnd() ?? '')
      const closes = lines.findIndex(
        (other, i) => i > at + 1 && (opens ? other.trimEnd() === lines[at + 1]!.trimEnd() : other.trim() === ''),
      )
      out.push('::: notes')
      if (closes > 0)
        lines[closes] = ':::'
    }
    else if (line === ':::') {
      out.push(line)
    }
    else if (end > 0) {
      const inner = lines.slice(at + 1, end)
      out.push(...line === '|===' ? table(inner) : [line.startsWith('`') ? line : `\`\`\`${language}`, ...inner, '```'])
      language = ''
      at = end
    }
    else {
      out.push(lineOf(line))
    }
  }
  return out.join('\n')
}

function lineOf(line: string): string {
  const [, level, heading] = /^(={1,6}) (.+)$/.exec(line) ?? []
  if (level)
    return `${'#'.repeat(level.length)} ${words(heading!)}`
  // Attributes of the document and of the block below.
  if (/^:!?[\w-]+!?:(?: |$)/.test(line) || /^\[[^\]]*\]$/.test(line) || RE_BLOCK.test(line) || line.startsWith('//'))
    return ''
  const [, marks, item] = /^(\*+|\.+) (.+)$/.exec(line) ?? []
  if (marks)
    return `${'   '.repeat(marks.length - 1)}${marks.startsWith('*') ? '-' : '1.'} ${words(item!)}`
  const [, title] = /^\.([^\s.].*)$/.exec(line) ?? []
  return title ? `**${title}**` : words(line)
}

function words(line: string): string {
  return line
    .replace(
      /^(NOTE|TIP|IMPORTANT|WARNING|CAUTION): /,
      (_, name: string) => `**${name[0]}${name.slice(1).toLowerCase()}:** `,
    )
    .replace(
      /image::?([^\s[\]]+)\[([^\]]*)\]/g,
      (_, address: string, given: string) => `![${given.split(',')[0]}](${address})`,
    )
    .replace(/(?:link:|xref:)?(https?:\/\/[^\s[\]]+)\[([^\]^]+)\^?\]/g, '[$2]($1)')
    .replace(/(?:link|xref):[^\s[\]]+\[([^\]]+)\]/g, '$1')
    .replace(/<<[^<>,]+,([^<>]+)>>/g, '$1')
    .replace(/(?<![\w*])\*(?=\S)([^*\n]+)(?<=\S)\*(?![\w*])/g, '**$1**')
}

/** A table's cells may stand in one line or below each other; its first line tells how many a row has. */
function table(lines: string[]): string[] {
  const rows = lines
    .filter(line => line.trim() !== '')
    .map(line =>
      line
        .split('|')
        .slice(1)
        .map(cell => words(cell.trim())))
  const columns = Math.max(1, rows[0]?.length ?? 1)
  const cells = rows.flat()
  const made = Array.from(
    { length: Math.ceil(cells.length / columns) },
    (_, i) => `| ${cells.slice(i * columns, (i + 1) * columns).join(' | ')} |`,
  )
  const whole = [...made.slice(0, 1), `|${' --- |'.repeat(columns)}`, ...made.slice(1)]
  return [...whole, ...Array.from<string>({ length: Math.max(0, lines.length + 2 - whole.length) }).fill('')]
}

/** AsciiDoc that was saved as Markdown. */
export const asciidoc: Dialect = {
  blocks: [{ sign: isAsciidoc, rewrite: fromAsciidoc }],
}
