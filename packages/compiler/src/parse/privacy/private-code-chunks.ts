import type { Code } from 'mdast'

/** An executable chunk of R Markdown or Quarto. `{.python}` is plain code. */
const RE_EXECUTABLE = /^\{(?!task\b)[a-z]/i
/** Chunks that Podium renders: `echo: false` hides their source, which no output shows anyway. */
const RE_DIAGRAM = /^\{?\.?mermaid\b/i
const RE_NOT_INCLUDED = /\binclude\s*[=:]\s*(?:FALSE|F|[Ff]alse|no)\b/
/** Jupyter Book's tags. */
const RE_HIDING_TAG = /\b(?:remove|hide)[-_](?:cell|input)\b/
/** nbdev's `#| hide`. */
const RE_HIDE_OPTION = /\|\s*hide\s*$/m
const RE_NO_ECHO = /\becho\s*[=:]\s*(?:FALSE|F|[Ff]alse|no)\b/
const RE_ECHO = /\becho\s*[=:]\s*(?:TRUE|T|[Tt]rue|yes|fenced)\b/
/** A YAML key and its indented lines. */
const RE_FRONTMATTER_DEFAULTS = /^[ \t]*(?:execute|opts_chunk):.*(?:\n[ \t].*)*/m
const RE_KNITR_DEFAULTS = /^[ \t]*(?:knitr::)?opts_chunk\$set\([^)]{0,1000}/m

/** Whether the article turns code off for all chunks, with `execute:` in its frontmatter or `opts_chunk$set()`. */
export function hidesChunksByDefault(frontmatter: string, body: string): boolean {
  const [execute = ''] = RE_FRONTMATTER_DEFAULTS.exec(frontmatter) ?? []
  const [setup = ''] = RE_KNITR_DEFAULTS.exec(body) ?? []
  return [execute, setup].some(options => RE_NO_ECHO.test(options) || isExcluded(options))
}

/**
 * Whether a chunk's options keep its code from readers.
 * @param code the chunk
 * @param header its `#|` option lines
 * @param byDefault the result of {@link hidesChunksByDefault}
 */
export function isPrivateChunk(code: Code, header: string, byDefault: boolean): boolean {
  const info = `${code.lang ?? ''} ${code.meta ?? ''}`
  const isDiagram = RE_DIAGRAM.test(info)
  if (!info.includes('{') && !isDiagram) return false

  const options = `${info}\n${header}`
  if (isExcluded(options)) return true
  if (isDiagram) return false
  if (RE_NO_ECHO.test(options)) return true

  // The article's default applies only to code that runs, and a chunk can override it.
  return byDefault && RE_EXECUTABLE.test(info) && !RE_ECHO.test(options)
}

function isExcluded(options: string): boolean {
  return RE_NOT_INCLUDED.test(options) || RE_HIDING_TAG.test(options) || RE_HIDE_OPTION.test(options)
}
