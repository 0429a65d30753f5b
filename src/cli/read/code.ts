import type { ShikiTransformer } from 'shiki'
import { bundledLanguages, createHighlighter } from 'shiki'
import shiki from '../../../setup/shiki.ts'

/** Shell sessions are set apart from other code: what is typed, and what comes back. */
const SESSIONS = ['console', 'shell-session', 'shellsession', 'terminal']

function escape(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;')
}

/** Tables that a command prints, with a single space between their columns: so they fit a phone. */
function closedUp(lines: readonly string[]): string[] {
  const closed: string[] = []
  for (let at = 0; at < lines.length;) {
    const starts = /^[A-Z][A-Z-]*(?: {2,}[A-Z][A-Z-]*)+ *$/.test(lines[at]!)
      ? [...lines[at]!.matchAll(/\S+/g)].map(({ index }) => index)
      : []
    const length = starts.length > 0 ? lines.slice(at).findIndex(line => line === '' || line.startsWith('$ ')) : 1
    const rows = lines.slice(at, length < 0 ? undefined : at + length)
    const cells = rows.map(row => starts.map((start, column) => row.slice(start, starts[column + 1]).trimEnd()))
    const widths = starts.map((_, column) => Math.max(...cells.map(row => row[column]!.length)))
    closed.push(
      ...(starts.length > 0
        ? cells.map(row =>
            row
              .map((cell, column) => cell.padEnd(widths[column]!))
              .join(' ')
              .trimEnd(),
          )
        : rows),
    )
    at += rows.length
  }
  return closed
}

/** An option stays in one piece where a line is too long. */
function withOptions(text: string) {
  return escape(text).replace(/(?<= )-[\w=-]+/g, option => `<span class="whole">${option}</span>`)
}

/** Lines that begin with a dollar are typed. */
function session(code: string): string {
  const lines = closedUp(code.split('\n')).map(line =>
    line.startsWith('$ ') ? `<b>${withOptions(line.slice(2))}</b>` : `<span>${escape(line)}</span>`)
  return `<pre class="session" tabindex="0"><code>${lines.join('\n')}</code></pre>`
}

/** Lines that draw something must stay below one another. */
const RE_DRAWN = /[\u2500-\u257F]|[+|]--|--[+|>]/

/**
 * Colours code as the slides do.
 * @param wanted the languages that an article names; those that nobody knows are plain text
 */
export async function highlighter(wanted: Iterable<string>): Promise<(code: string, language: string) => string> {
  const { themes, transformers } = (await shiki({} as never)) as {
    themes: { light: never, dark: never }
    transformers: ShikiTransformer[]
  }
  const langs = [...new Set(wanted)].filter(language => Object.hasOwn(bundledLanguages, language))
  const known = await createHighlighter({ themes: Object.values(themes), langs })
  const loaded = new Set(known.getLoadedLanguages())
  return (code, language) => {
    if (SESSIONS.includes(language) && /^\$ /m.test(code))
      return session(code)
    const lang = loaded.has(language) ? language : 'text'
    return known
      .codeToHtml(code, { lang, themes, defaultColor: false, transformers })
      .replace(/^<pre class="[^"]*" style="[^"]*"/, `<pre class="code${RE_DRAWN.test(code) ? ' drawn' : ''}"`)
  }
}
