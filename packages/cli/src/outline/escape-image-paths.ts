interface EscapedPrompt {
  text: string
  /** Unescapes the paths in an answer. */
  restore: (output: string) => string
}

/** Ollama also attaches WAV files. */
const BEFORE_EXTENSION = String.raw`(?=(?:png|jpe?g|gif|svg|webp|avif|wav)\b)`
const RE_DOT = new RegExp(String.raw`\.${BEFORE_EXTENSION}`, 'gi')
const RE_ESCAPED_DOT = new RegExp(String.raw`\[\.+\]${BEFORE_EXTENSION}`, 'gi')
const RE_FROM_FIRST_SLASH = /[/\\][^\n]*/g

/**
 * Writes `img/a.png` as `img/a[.]png`. Ollama takes everything from a slash to an image's extension as a path, even with
 * spaces, and attaches that file. All such paths are escaped, so that the prompt doesn't reveal which files exist.
 */
export function escapeImagePaths(prompt: string): EscapedPrompt {
  // The prompt's own `[.]png`, as in a regular expression, must come back unchanged.
  const existingEscapes = new Set(prompt.match(RE_ESCAPED_DOT))
  let escapedDot = '[.]'
  while (existingEscapes.has(escapedDot)) escapedDot = escapedDot.replace('.', '..')

  return {
    text: prompt.replace(RE_FROM_FIRST_SLASH, rest => rest.replace(RE_DOT, escapedDot)),
    restore: output => output.replace(RE_ESCAPED_DOT, match => (match === escapedDot ? '.' : match)),
  }
}
