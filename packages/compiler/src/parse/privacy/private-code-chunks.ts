import type { Code } from 'mdast'

/** An executable chunk of R Markdown or Quarto. `{.python}` is plain code. */
const RE_EXECUTABLE = /^\{(?!task\b)[a-z]/i
/** Chunks that Podium renders: `echo: false` hides their source, which no output shows anyway. */
const RE_DIAGRAM = /^\{?\.?mermaid\b/i
const RE_EXCLUDED = /\binclude\s*[=:]\s*(?:FALSE|F|[Ff]alse|no)\b|\b(?:remove|hide)[-_](?:cell|input)\b|\|\s*hide\s*$/m
const RE_NO_ECHO = /\becho\s*[=:]\s*(?:FALSE|F|[Ff]alse|no)\b/
const RE_ECHO = /\becho\s*[=:]\s*(?:TRUE|T|[Tt]rue|yes|fenced)\b/

/** Whether the article turns code off for all chunks, with `execute:` in its frontmatter or `opts_chunk$set()`. */
export function hidesChunksByDefault(frontmatter: string, body: string): boolean {
  const execute = /^[ \t]*(?:execute|opts_chunk):.*(?:\n[ \t].*)*/m.exec(frontmatter)?.[0] ?? ''
  const setup = /^[ \t]*(?:knitr::)?opts_chunk\$set\([^)]{0,1000}/m.exec(body)?.[0] ?? ''
  return [execute, setup].some(options => RE_NO_ECHO.test(options) || RE_EXCLUDED.test(options))
}

/**
 * Whether a chunk's options keep its code from readers.
 * @param code the chunk
 * @param header its `#|` option lines
 * @param byDefault the result of {@link hidesChunksByDefault}
 */
export function isPrivateChunk(code: Code, header: string, byDefault: boolean): boolean {
  const info = `${code.lang ?? ''} ${code.meta ?? ''}`
  if (!info.includes('{') && !RE_DIAGRAM.test(info)) return false
  const options = `${info}\n${header}`
  if (RE_EXCLUDED.test(options)) return true
  return (
    !RE_DIAGRAM.test(info) &&
    (RE_NO_ECHO.test(options) || (byDefault && RE_EXECUTABLE.test(info) && !RE_ECHO.test(options)))
  )
}
