/** A `mermaid` code block. */
export interface MermaidFence {
  source: string
  /** The zero-based line of the Markdown on which the source starts. */
  line: number
  /** The indentation, or the markers of a quote or a list item. */
  prefix: string
  /** What follows the language, such as Slidev's `{scale: 0.5}`. */
  options: string
  /** Returns the block with another source. */
  withSource: (source: string) => string
}

/** Matches every code block, so that a `mermaid` block inside another one is skipped. */
const RE_FENCE =
  /^([ \t>]*(?:(?:[-*+]|\d+[.)]) +)?)(`{3,}(?=[^`\n]*\n)|~{3,}(?!~))(.*)\n([\s\S]*?)(^[ \t>]*\2[`~]*[ \t]*$|(?![\s\S]))/gm
const RE_MERMAID = /^\s*mermaid(?![\w-])(.*)/

/** Replaces each `mermaid` block of Markdown that has LF line endings. If `replace` returns undefined, the block stays. */
export function replaceFences(markdown: string, replace: (fence: MermaidFence) => string | undefined): string {
  return markdown.replace(
    RE_FENCE,
    (block, prefix: string, marker: string, info: string, body: string, closing: string, offset: number) => {
      const options = RE_MERMAID.exec(info)?.[1]?.trim()
      if (options === undefined) return block

      const line = markdown.slice(0, offset).split('\n').length
      const withSource = (source: string) => `${prefix}${marker}${info}\n${source}\n${closing}`
      return replace({ source: body.trimEnd(), line, prefix, options, withSource }) ?? block
    },
  )
}

export function findFences(markdown: string): MermaidFence[] {
  const fences: MermaidFence[] = []
  replaceFences(markdown, fence => void fences.push(fence))
  return fences
}
