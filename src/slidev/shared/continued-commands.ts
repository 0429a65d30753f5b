import type { ShikiTransformer } from 'shiki'

/** A prompt, after an optional `(venv)` and `user@host:~` or `[user@host ~]`. */
const RE_PROMPT = /^(?:\(\S+\) )?(?:\[[^\]]*\] ?|[\w.-]+[:@]\S* ?|\w*sh[\d.-]*)?[#$%>❯➜] /
const RE_BACKSLASH_PAIR = /\\\\/g

/** Returns the 0-based lines of a shell session that continue a command after a backslash. */
export function findContinuedLines(lines: readonly string[]): Set<number> {
  const continued = new Set<number>()

  for (const [index, line] of lines.entries()) {
    const isCommand = continued.has(index) || RE_PROMPT.test(line)
    if (isCommand && line.replace(RE_BACKSLASH_PAIR, '').trimEnd().endsWith('\\')) continued.add(index + 1)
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
