import type { ShikiTransformer, ShikiTransformerContextCommon, ThemedToken } from 'shiki'
import { extractCommands, listSessionCommands } from '#compiler/sessions'
import { DIFF_FLAG, RE_LONG_PROMPT } from '#compiler/typography'

/** The continued lines of each block that is being highlighted. */
const continuedByBlock = new WeakMap<object, Set<number>>()

/** Returns the 0-based lines of a shell session that continue a command. */
export function findContinuedLines(code: string): Set<number> {
  const commands = listSessionCommands(code, 'console')
  return new Set(commands.flatMap(({ line, lines }) => lines.slice(1).map((_, index) => line + index + 1)))
}

/** Returns a session's `data-commands`, for its Copy button. It is encoded, so that no later step takes it for markup. */
export function encodeCommands(code: string, language: string): string | undefined {
  const commands = extractCommands(code, language)
  return commands && encodeURIComponent(commands.toWellFormed())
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
    if (!isSession(this)) return lines

    continuedByBlock.set(this.meta, findContinuedLines(this.source))
    return lines.map(line => highlightCommand(line, this))
  },
  pre(node) {
    // A diff's commands would include the removed ones.
    if (this.options.meta?.__raw?.includes(DIFF_FLAG)) return

    const commands = encodeCommands(this.source, this.options.lang)
    if (commands) node.properties['data-commands'] = commands
  },
  span(node, lineNumber) {
    const { style } = node.properties
    if (typeof style === 'string' && continuedByBlock.get(this.meta)?.has(lineNumber - 1))
      node.properties.style = style.replaceAll('--panel-soft', '--panel-ink')
  },
}
