import type { ShikiTransformer, ShikiTransformerContextCommon, ThemedToken } from 'shiki'
import { RE_LONG_PROMPT } from '#compiler/typography'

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
    const isCommand = continued.has(index) || RE_LONG_PROMPT.test(line) || (RE_PROMPT.test(line) && !isOutput)
    if (isCommand && line.replace(RE_LITERAL_BACKSLASHES, '').trimEnd().endsWith('\\')) continued.add(index + 1)
  }
  return continued
}

function isSession({ options }: ShikiTransformerContextCommon): boolean {
  return options.lang === 'console' || options.lang === 'shellsession'
}

/** Highlights a line that the grammar left as one token as if its prompt were `$`. */
function highlightCommand(line: ThemedToken[], context: ShikiTransformerContextCommon): ThemedToken[] {
  const [token] = line
  const prompt = token && RE_LONG_PROMPT.exec(token.content)?.[0]
  if (!token || !prompt || line.length > 1) return line

  const { tokens } = context.codeToTokens(`$${token.content.slice(prompt.length)}`, context.options)
  const shift = token.offset + prompt.length - 1
  return tokens
    .flat()
    .map((part, index) =>
      index === 0 ? { ...token, content: prompt + part.content.slice(1) } : { ...part, offset: part.offset + shift },
    )
}

/** Shiki's grammar takes every line for output unless it knows its prompt. */
export const continuedCommandsTransformer: ShikiTransformer = {
  name: 'podium:continued-commands',
  tokens(lines) {
    return isSession(this) ? lines.map(line => highlightCommand(line, this)) : lines
  },
  span(node, lineNumber) {
    if (!isSession(this)) return

    const { style } = node.properties
    if (typeof style === 'string' && findContinuedLines(this.source.split('\n', lineNumber)).has(lineNumber - 1))
      node.properties.style = style.replaceAll('--panel-soft', '--panel-ink')
  },
}
