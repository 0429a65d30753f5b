import type { ShikiTransformer } from 'shiki'

/** A prompt, after an optional `(venv)` and `user@host:~` or `[user@host ~]`. */
const RE_PROMPT = /^(?:\(\S+\) )?(?:\[[^\]]*\] ?|[\w.-]+[:@]\S* ?|\w*sh[\d.-]*)?[#$%>❯➜] /
/** An escaped backslash, or a Windows path. */
const RE_LITERAL_BACKSLASHES = /\\\\| (?:[a-z]:|\.{1,2}(?=\\\w))\\\S*/gi
/** In a session with `$` prompts, these start a comment or a quotation in the output. */
const RE_AMBIGUOUS_PROMPT = /^[#%>] /

/** Returns the 0-based lines of a shell session that continue a command after a backslash. */
export function findContinuedLines(lines: readonly string[]): Set<number> {
  const continued = new Set<number>()

  for (const [index, line] of lines.entries()) {
    const isOutput = lines[0]!.startsWith('$ ') && RE_AMBIGUOUS_PROMPT.test(line)
    const isCommand = continued.has(index) || (RE_PROMPT.test(line) && !isOutput)
    if (isCommand && line.replace(RE_LITERAL_BACKSLASHES, '').trimEnd().endsWith('\\')) continued.add(index + 1)
  }
  return continued
}

/** Shiki's grammar takes every line without a prompt for output. */
export const continuedCommandsTransformer: ShikiTransformer = {
  name: 'podium:continued-commands',
  span(node, lineNumber) {
    if (this.options.lang !== 'console' && this.options.lang !== 'shellsession') return

    const { style } = node.properties
    if (typeof style === 'string' && findContinuedLines(this.source.split('\n', lineNumber)).has(lineNumber - 1))
      node.properties.style = style.replaceAll('--panel-soft', '--panel-ink')
  },
}
