import type { Dialect } from './dialect.ts'
/** Whether a text is Org that was saved as Markdown: it says something of itself, or its code begins, as Org has it. */
function isOrg(text: string): boolean {
  return /^#\+(?:title|author|date|options|startup|begin_\w+)\b/im.test(text) && /^\*+ \S/m.test(text)
}

const RE_SILENT
  = /^[ \t]*(?:#\+\w+:.*|#\+(?:begin|end)_(?!src|example).*|# .*|:\w+:.*|(?:DEADLINE|SCHEDULED|CLOSED): .*)$/i

/** Org's headings, code, links and marks as Markdown's, each on the line where it was. */
function fromOrg(text: string): string {
  let isCode = false
  return text.split('\n').map((line) => {
    const [, opens, language = ''] = /^[ \t]*#\+(begin|end)_(?:src|example)(?:[ \t]+([\w+#-]+))?/i.exec(line) ?? []
    if (opens !== undefined) {
      isCode = opens.toLowerCase() === 'begin'
      return `\`\`\`${isCode ? language : ''}`
    }
    const note = /^[ \t]*#\+(begin|end)_notes?\b/i.exec(line)?.[1]
    if (note !== undefined)
      return note.toLowerCase() === 'begin' ? '::: notes' : ':::'
    return isCode ? line : lineOf(line)
  }).join('\n')
}

function lineOf(line: string): string {
  const title = /^#\+title:(.*)$/i.exec(line)?.[1]
  if (title !== undefined)
    return `# ${title.trim()}`
  if (RE_SILENT.test(line))
    return ''
  // A table's line of dashes has crosses between its columns.
  if (/^[ \t]*\|[-+]+\|[ \t]*$/.test(line))
    return line.replaceAll('+', '|')
  const [, stars, heading] = /^(\*+) (?:(?:TODO|DONE) )?(.+)$/.exec(line) ?? []
  return stars === undefined
    ? words(line)
    : `${'#'.repeat(Math.min(6, stars.length + 1))} ${words(heading!.replace(/[ \t]:(?:[\w@]+:)+[ \t]*$/, ''))}`
}

function words(line: string): string {
  return line
    .replace(/\[\[([^[\]]+)\]\[([^[\]]+)\]\]/g, '[$2](<$1>)')
    .replace(/\[\[(?:file:)?([^[\]]+)\]\]/g, (_, address: string) =>
      /\.(?:png|jpe?g|gif|svg|webp)$/i.test(address) ? `![](<${address}>)` : `<${address}>`)
    .replace(/(?<![\w*])\*(?=\S)([^*\n]+)(?<=\S)\*(?![\w*])/g, '**$1**')
    .replace(/(?<![\w/:<])\/(?=[^\s/])([^/\n]+)(?<=\S)\/(?![\w/])/g, '*$1*')
    .replace(/(?<![\w=~])([=~])(?=\S)([^=~\n]+)(?<=\S)\1(?![\w=~])/g, '`$2`')
}

/** Org that was saved as Markdown. */
export const org: Dialect = {
  blocks: [{ sign: isOrg, rewrite: fromOrg }],
}
