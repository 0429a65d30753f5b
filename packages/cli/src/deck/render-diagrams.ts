import type { Page } from 'playwright-core'
import type { DrawnDiagram } from '#compiler'
import type { DiagramIcons } from '#diagrams/icons'
import type { RenderedDiagram } from '#diagrams/render'
import type { RenderResult } from './diagram-cache.ts'
import { Buffer } from 'node:buffer'
import { dirname, join } from 'node:path'
import { hashContent } from '#base/cache'
import { getSvgSize } from '#compiler/utils'
import { chooseRenderer } from '#diagrams/inspect'
import { getDiagramName } from '#diagrams/source'
import { parseSizeError } from '#unfold'
import { BrokenBrowserError } from '../slidev/find-chromium.ts'
import { renderWithCache } from './diagram-cache.ts'
import { loadIcons } from './load-icons.ts'

/** An article's rendered diagrams, their files, and warnings for those that failed. */
export interface ArticleDiagrams {
  diagrams: Map<string, DrawnDiagram[]>
  /** Absolute path → bytes. */
  files: Map<string, Uint8Array>
  /** By source. */
  icons: Map<string, DiagramIcons>
  problems: string[]
  notices: string[]
}

/** In px. Smaller text can't be read from the back of a room. */
const MIN_READABLE_FONT_SIZE = 11

/**
 * Renders an article's Mermaid diagrams in a browser at compile time.
 * @param requests each diagram's source and line in the article
 * @param article its name in messages
 * @param output path of the deck; the SVG files go into its images/
 * @param path of the article, whose project may have icon packs
 * @param fallback what happens to a diagram that fails, for messages
 */
export async function renderArticleDiagrams(
  requests: { source: string; line: number }[],
  article: string,
  output: string,
  path = article,
  fallback = 'shown as code',
): Promise<ArticleDiagrams> {
  const icons = new Map(requests.map(({ source }) => [source, loadIcons(source, path)]))
  const drawn: ArticleDiagrams = { diagrams: new Map(), files: new Map(), icons, problems: [], notices: [] }
  let results: Map<string, RenderResult<RenderedDiagram[]>>
  try {
    results = await renderWithCache(
      'slide',
      requests.map(({ source }) => source),
      renderForSlide,
      icons,
    )
  } catch (error) {
    if (error instanceof BrokenBrowserError) throw error

    drawn.problems.push(
      `${article}:${requests[0]!.line - 1}: the diagrams can't be rendered and are ${fallback}: ` +
        `${(error as Error).message.split('\n')[0]}`,
    )
    return drawn
  }
  for (const { source, line } of requests) {
    const { value: result = [], error } = results.get(source)!
    if (error !== undefined) {
      const { problem, line: offset } = describeMermaidError(error, source)
      drawn.problems.push(`${article}:${line + offset}: ${problem}. The diagram is ${fallback}`)
      continue
    }
    for (const warning of chooseRenderer(source, icons.get(source)).warnings)
      drawn.problems.push(`${article}:${line + warning.line}: ${warning.message}`)
    if (result[0]?.warning) drawn.problems.push(`${article}:${line}: ${result[0].warning}`)
    const notice = result[0]?.notice
    if (notice) drawn.notices.push(`${article}:${line + notice.line}: ${notice.message}`)

    const parts = result.map(({ svg }, i): DrawnDiagram => {
      const name = getDiagramName(source) + (i === 0 ? '' : `-${i + 1}`)
      drawn.files.set(join(dirname(output), 'images', `${name}.svg`), Buffer.from(svg))
      return {
        name,
        ...getSvgSize(svg)!,
        title: i === 0 ? getSvgTitle(svg) : (findFirstNewMessage(source, svg, result[i - 1]!.svg) ?? getSvgTitle(svg)),
      }
    })
    const type = Math.min(...result.map(({ minFontSize: type }) => type))
    if (type < MIN_READABLE_FONT_SIZE) {
      drawn.problems.push(
        `${article}:${line}: the text of this diagram is only ${Math.round(type)} px high on the slide. ` +
          'Use fewer nodes or shorter labels, or split the diagram',
      )
    }
    drawn.diagrams.set(source, parts)
  }
  return drawn
}

async function renderForSlide(page: Page, source: string, icons?: DiagramIcons): Promise<RenderedDiagram[]> {
  const { renderDiagram } = await import('#diagrams/render')
  return renderDiagram(page, source, hashContent(source), icons)
}

/** Reduces a Mermaid error to one line, with the zero-based source line that it refers to. */
export function describeMermaidError(message: string, source: string): { problem: string; line: number } {
  const sizeError = parseSizeError(message)
  if (sizeError) return { line: 0, problem: sizeError.message }

  const [, at] = /(?:Parse|Lexical) error on line (\d+)/.exec(message) ?? []
  if (at === undefined) {
    return {
      line: 0,
      problem: /No diagram type detected/.test(message)
        ? 'unknown Mermaid diagram type. Start with a type such as "flowchart LR" or "sequenceDiagram"'
        : `Mermaid can't render this diagram: ` +
          `${message
            .replace(/^page\.evaluate: (?:\w*Error: )?/, '')
            .split('\n')[0]!
            .slice(0, 160)}`,
    }
  }
  // Mermaid's line numbers skip comments and leading blank lines.
  const counted = source
    .split('\n')
    .map((text, line) => ({ text, line }))
    .filter(({ text }) => !/^\s*%%(?!\{)/.test(text))
  const first = counted.findIndex(({ text }) => text.trim() !== '')
  const { text, line } = counted.slice(0, first + Number(at)).findLast(({ text }) => text.trim() !== '') ?? {
    text: '',
    line: 0,
  }
  return {
    line,
    problem: `Mermaid syntax error at "${text.trim().slice(0, 60)}". Check this line and the one before`,
  }
}

/**
 * The first message that is in this part of a split sequence diagram but not in the previous one. It titles the slide.
 */
function findFirstNewMessage(source: string, svg: string, before: string): string | undefined {
  const normalize = (text: string) => text.replace(/<[^>]*>|&\w+;/g, '').replace(/[^\p{L}\p{N}]/gu, '')
  const [currentText, previousText] = [svg, before].map(normalize) as [string, string]
  const messages = source
    .split('\n')
    .filter(line => /->|-x|-\)/.test(line) && line.includes(':'))
    .map(line =>
      line
        .slice(line.indexOf(':') + 1)
        .replace(/<br\s*\/?>/gi, ' ')
        .replace(/\s+/g, ' ')
        .trim(),
    )
  return messages.find(
    message => message !== '' && currentText.includes(normalize(message)) && !previousText.includes(normalize(message)),
  )
}

/** The fallback title for the diagram's slide. */
function getSvgTitle(svg: string): string {
  const title = /<title[^>]*>([^<]*)</.exec(svg)?.[1] ?? ''
  return title
    .replace(/&lt;/g, '<')
    .replace(/&gt;/g, '>')
    .replace(/&quot;/g, '"')
    .replace(/&amp;/g, '&')
}
