import type { Dialect } from './dialect.ts'

/** Detects Org saved as Markdown by its `#+` keywords and `*` headings. */
function isOrg(text: string): boolean {
  return /^#\+(?:title|author|date|options|startup|begin_\w+)\b/im.test(text) && /^\*+ \S/m.test(text)
}

const RE_IGNORED =
  /^[ \t]*(?:#\+\w+:.*|#\+(?:begin|end)_(?!src|example).*|# .*|:\w+:.*|(?:DEADLINE|SCHEDULED|CLOSED): .*)$/i

/** Converts headings, code, links and emphasis to Markdown, preserving line numbers. */
function convertOrg(text: string): string {
  let isCode = false
  return text
    .split('\n')
    .map(line => {
      const [, opens, language = ''] = /^[ \t]*#\+(begin|end)_(?:src|example)(?:[ \t]+([\w+#-]+))?/i.exec(line) ?? []
      if (opens !== undefined) {
        isCode = opens.toLowerCase() === 'begin'
        return `\`\`\`${isCode ? language : ''}`
      }
      const note = /^[ \t]*#\+(begin|end)_notes?\b/i.exec(line)?.[1]
      if (note !== undefined) return note.toLowerCase() === 'begin' ? '::: notes' : ':::'
      return isCode ? line : convertLine(line)
    })
    .join('\n')
}

function convertLine(line: string): string {
  const title = /^#\+title:(.*)$/i.exec(line)?.[1]
  if (title !== undefined) return `# ${title.trim()}`
  if (RE_IGNORED.test(line)) return ''
  // Org's table rules use `+` between columns.
  if (/^[ \t]*\|[-+]+\|[ \t]*$/.test(line)) return line.replaceAll('+', '|')
  const [, stars, heading] = /^(\*+) (?:(?:TODO|DONE) )?(.+)$/.exec(line) ?? []
  return stars === undefined
    ? convertInline(line)
    : `${'#'.repeat(Math.min(6, stars.length + 1))} ${convertInline(heading!.replace(/[ \t]:(?:[\w@]+:)+[ \t]*$/, ''))}`
}

function convertInline(line: string): string {
  return line
    .replace(/\[\[([^[\]]+)\]\[([^[\]]+)\]\]/g, '[$2](<$1>)')
    .replace(/\[\[(?:file:)?([^[\]]+)\]\]/g, (_, url: string) =>
      /\.(?:png|jpe?g|gif|svg|webp)$/i.test(url) ? `![](<${url}>)` : `<${url}>`,
    )
    .replace(/(?<![\w*])\*(?=\S)([^*\n]+)(?<=\S)\*(?![\w*])/g, '**$1**')
    .replace(/(?<![\w/:<])\/(?=[^\s/])([^/\n]+)(?<=\S)\/(?![\w/])/g, '*$1*')
    .replace(/(?<![\w=~])([=~])(?=\S)([^=~\n]+)(?<=\S)\1(?![\w=~])/g, '`$2`')
}

/** Org saved as Markdown. */
export const org: Dialect = {
  name: 'org',
  selectors: { hasPrivateText: isOrg },
  blocks: [{ rewrite: convertOrg }],
}
