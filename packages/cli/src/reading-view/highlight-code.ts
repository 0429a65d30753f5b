import type { ShikiTransformer } from 'shiki'
import type { CodeDecorations } from '#compiler'
import { bundledLanguages, createOnigurumaEngine } from 'shiki'
import { createHighlighter, encodeCommands, findContinuedLines } from '#client/highlight'
import { DIFF_FLAG, RE_LONG_PROMPT } from '#compiler/typography'

/** Shell sessions are rendered separately, to distinguish commands from output. */
const SESSION_LANGUAGES = ['console', 'shell-session', 'shellsession', 'terminal']

function escapeText(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;')
}

/** Reduces the gap between the columns of command output to one space, so that tables fit on a phone. */
function compactTables(lines: readonly string[]): string[] {
  const result: string[] = []
  for (let position = 0; position < lines.length;) {
    const starts = /^[A-Z][A-Z-]*(?: {2,}[A-Z][A-Z-]*)+ *$/.test(lines[position]!)
      ? [...lines[position]!.matchAll(/\S+/g)].map(({ index }) => index)
      : []
    const length = starts.length > 0 ? lines.slice(position).findIndex(line => line === '' || line.startsWith('$ ')) : 1
    const rows = lines.slice(position, length < 0 ? undefined : position + length)
    const cells = rows.map(row => starts.map((start, column) => row.slice(start, starts[column + 1]).trimEnd()))
    const widths = starts.map((_, column) => Math.max(...cells.map(row => row[column]!.length)))
    result.push(
      ...(starts.length > 0
        ? cells.map(row =>
            row
              .map((cell, column) => cell.padEnd(widths[column]!))
              .join(' ')
              .trimEnd(),
          )
        : rows),
    )
    position += rows.length
  }
  return result
}

/** Prevents line breaks inside command-line options. */
function wrapOptions(text: string) {
  return escapeText(text).replace(/(?<= )-[\w=-]+/g, option => `<span class="whole">${option}</span>`)
}

/** Lines that start with a prompt are commands. The styles add `$ ` to those that aren't `continued`. */
function renderSession(code: string): string {
  const lines = compactTables(code.split('\n'))
  const continued = findContinuedLines(code)

  const rendered = lines.map((line, index) => {
    if (line.startsWith('$ ') && !continued.has(index)) return `<b>${wrapOptions(line.slice(2))}</b>`

    const isCommand = continued.has(index) || RE_LONG_PROMPT.test(line)
    return isCommand ? `<b class="continued">${wrapOptions(line)}</b>` : `<span>${escapeText(line)}</span>`
  })
  const commands = encodeCommands(code, 'console') ?? ''
  return `<pre class="session" tabindex="0" data-commands="${commands}"><code>${rendered.join('\n')}</code></pre>`
}

/** Code with line drawings must not wrap. */
const RE_ASCII_ART = /[\u2500-\u257F]|[+|]--|--[+|>]/

/** A page reads only `--shiki-light`, whose token follows the colour scheme. */
const RE_DARK_COLOUR = /(<span style="[^"]*);--shiki-dark:[^;"]*/g

/** Inline, so that a page without callouts loads nothing for them. A badge can't be selected, so it isn't copied. */
const BADGE_STYLE = [
  'display:inline-block;min-width:1.4em;margin-left:1ch;border-radius:1em',
  'background:var(--panel-accent);color:var(--panel);font-weight:700;line-height:1.4;text-align:center;text-indent:0',
  '-webkit-user-select:none;user-select:none',
].join(';')

/** Does for a page what Slidev's code block does on a slide. The styles show the numbers, so that they aren't copied. */
function createLineTransformer({ startLine, highlighted, callouts = [] }: CodeDecorations): ShikiTransformer {
  const indexes = new Set(highlighted)
  const badges = new Map<number, number[]>()
  for (const { line, number } of callouts) badges.set(line, [...(badges.get(line) ?? []), number])

  return {
    line(node, number) {
      if (indexes.has(number - 1)) this.addClassToHast(node, 'highlighted')
      if (startLine !== undefined) node.properties['data-number'] = startLine + number - 1

      for (const badge of badges.get(number - 1) ?? []) {
        const properties = { class: 'callout', style: BADGE_STYLE }
        node.children.push({
          type: 'element',
          tagName: 'span',
          properties,
          children: [{ type: 'text', value: `${badge}` }],
        })
      }
    },
  }
}

interface CodeHighlighter {
  (code: string, language: string, decorations?: CodeDecorations): string
  /** Frees the grammars, which would otherwise pile up in a course's build. */
  dispose: () => void
}

/**
 * Highlights code with the slides' themes.
 * @param requested the article's languages; unknown ones are plain text
 */
export async function createCodeHighlighter(requested: Iterable<string>): Promise<CodeHighlighter> {
  const languages = [...new Set(requested)].filter(language => Object.hasOwn(bundledLanguages, language))
  // Plain text needs no regular expressions, and this engine takes long to compile its WebAssembly.
  const engine = languages.length > 0 ? await createOnigurumaEngine(import('shiki/wasm')) : undefined
  const highlighter = await createHighlighter(engine)
  for (const language of languages) await highlighter.loadLanguage(language)
  const highlight = (code: string, language: string, decorations: CodeDecorations = {}) => {
    const { hasSigns, startLine, highlighted, callouts } = decorations
    const isPlain = !hasSigns && startLine === undefined && !highlighted && !callouts
    if (isPlain && SESSION_LANGUAGES.includes(language) && /^\$ /m.test(code)) return renderSession(code)

    return highlighter
      .highlight(code, language, { meta: hasSigns ? DIFF_FLAG : '', transformer: createLineTransformer(decorations) })
      .replace(/^<pre class="[^"]*" style="[^"]*"/, `<pre class="code${RE_ASCII_ART.test(code) ? ' drawn' : ''}"`)
      .replace(RE_DARK_COLOUR, '$1')
  }
  return Object.assign(highlight, { dispose: highlighter.dispose })
}
