import type { ReadingPassage } from '#compiler'
import { escapeHtml } from '../site/meta-tags.ts'

const RE_CAPTION_LIST = /<([ou]l) class="captions".*?<\/\1>/s

/** How a passage shows the code block that its slide's component stands for. */
export interface CodeFigure {
  /** The output of its commands answers the passage's title. */
  isSession?: boolean
  /** `line` is the start of a line, without indentation. */
  annotations?: { line: string; label?: string }[]
}

/** By passage ID. */
export type CodeFigures = ReadonlyMap<string, CodeFigure>

/** Returns the HTML of the terminal session that is a passage's figure. */
export function findSession({ id, bodyHtml }: ReadingPassage, figures?: CodeFigures): string | undefined {
  return figures?.get(id)?.isSession ? /<pre class="session"[\s\S]*?<\/pre>/.exec(bodyHtml)?.[0] : undefined
}

/**
 * Splits a passage into its annotated code, its captions and the remaining HTML. Returns undefined if it has no
 * annotations. `--indent` is the hanging indent of wrapped lines.
 */
export function extractAnnotatedCode(
  { id, bodyHtml }: ReadingPassage,
  figures?: CodeFigures,
): { code: string; captions: string; rest: string } | undefined {
  const annotations = figures?.get(id)?.annotations
  const [code] = /<pre class="code"[\s\S]*?<\/pre>/.exec(bodyHtml) ?? []
  if (!annotations || !code) return undefined

  const annotated = code.replace(/<span class="line"[^>]*>(.*)/g, (_, content: string) => {
    const [, indent = '', text = ''] = /^([ -]*)(.*)/.exec(content.replace(/<[^>]+>/g, '')) ?? []
    const label = annotations.find(({ line }) => text.startsWith(line))?.label
    const attribute = label === undefined ? '' : ` data-label="${escapeHtml(label)}"`
    return `<span class="line" style="--indent:${indent.length + 2}ch"${attribute}>${content}`
  })

  const [captions = ''] = RE_CAPTION_LIST.exec(bodyHtml) ?? []
  return { code: annotated, captions, rest: bodyHtml.replace(code, '').replace(captions, '') }
}
