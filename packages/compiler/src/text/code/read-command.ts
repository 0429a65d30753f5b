/** Finds the lines that continue a command in a terminal session. */
import type { Prompt } from './session-prompts.ts'
import { readDistinctPrompt } from './session-prompts.ts'

/** What a shell prints on a command's further lines. */
const RE_SECOND_PROMPT = /^(?:>>?|More\?|(?:heredoc|d?quote|pipe|cmdand|for|while|then|if)>)(?: |$)/
/** The last group is a quote that stays open. */
const RE_QUOTED_OR_COMMENT = /\\.|'[^']*'|"(?:\\.|[^"\\])*"|(?<!\S)#.*|(['"]).*/g
const RE_WINDOWS_PATH = / (?:[a-z]:|\.{1,2}(?=\\\w))\\[^\s"']*/gi
const RE_OPEN_END = /(?:[\\|`^]|&&)$/
/** In PowerShell and R, `if (` has braces instead of `fi`. */
const RE_BLOCK_START = /(?<=^|[;&|] ?|\b(?:do|then|else) )(?:for|while|until|if|case)(?= (?!\([^(]))|[({]/g
const RE_BLOCK_END = /(?<=^|; ?)(?:done|fi|esac)\b|[)}]/g
const RE_HERE_DOCUMENT = /(?<!<)<<-? *['"\\]?([a-z_][\w-]*)/i
const RE_REDIRECTION = /^>>? [^\s-]\S*$/

function removeSecondPrompt(line: string): string {
  return line.replace(RE_SECOND_PROMPT, '')
}

/** Maps each line's text to its last position, so that no here-document searches for an end that is missing. */
export function indexLastLines(lines: string[]): Map<string, number> {
  return new Map(lines.map((line, index) => [removeSecondPrompt(line).trim(), index]))
}

/** Returns the line that ends a here-document. Without its marker, it lasts until the next prompt. */
function findHereDocumentEnd(lines: string[], start: number, marker: string, lastLines: Map<string, number>): number {
  const isClosed = (lastLines.get(marker) ?? -1) > start
  for (let index = start + 1; index < lines.length; index++) {
    if (isClosed && removeSecondPrompt(lines[index]!).trim() === marker) return index
    if (!isClosed && readDistinctPrompt(lines[index]!)) return index - 1
  }
  return lines.length - 1
}

/** Follows backslashes, operators, quotes, loops and here-documents. */
function findLastLine(lines: string[], start: number, prompt: Prompt, lastLines: Map<string, number>): number {
  let certain = start
  let quote = ''
  let depth = 0
  let marker: string | undefined

  for (let index = start; index < lines.length; index++) {
    const line = lines[index]!
    const text = index === start ? line.slice(prompt.text.length) : removeSecondPrompt(line)
    if (index > start && startsCommand(line, prompt)) break

    const source = quote + (prompt.isWindows ? text.replaceAll('\\', '/') : text.replace(RE_WINDOWS_PATH, ' _'))
    quote = ''
    const bare = source
      .replace(RE_QUOTED_OR_COMMENT, (_, opened = '') => {
        quote = opened
        return '_'
      })
      .trim()
    depth += (bare.match(RE_BLOCK_START)?.length ?? 0) - (bare.match(RE_BLOCK_END)?.length ?? 0)
    // In `$((1<<n))`, it is a shift.
    if (bare.replaceAll(/\(\([^()]*\)\)/g, '').includes('<<')) marker = RE_HERE_DOCUMENT.exec(text)?.[1]

    if (RE_OPEN_END.test(bare.replace(/`[^`]+`/g, '_'))) {
      if (certain === index) certain++
      continue
    }
    if (marker) index = findHereDocumentEnd(lines, index, marker, lastLines)
    // Quotes around a here-document close after it.
    if (!quote && depth <= 0) return index

    if (marker) certain = index
    marker = undefined
  }
  // A quote or a bracket that never closes was only a character.
  return Math.min(certain, lines.length - 1)
}

function startsCommand(line: string, prompt: Prompt): boolean {
  if (line.startsWith(prompt.text) || line.startsWith('➜ ')) return true
  return !RE_SECOND_PROMPT.test(line) && readDistinctPrompt(line) !== undefined
}

/** Returns the lines of the command that starts after a prompt, as they were typed. */
export function readCommand(lines: string[], start: number, prompt: Prompt, lastLines: Map<string, number>): string[] {
  const typed = [lines[start]!.slice(prompt.text.length)]
  const { continuation } = prompt
  if (continuation) {
    for (let index = start + 1; continuation.test(lines[index] ?? ''); index++)
      typed.push(lines[index]!.replace(continuation, ''))
    return typed
  }

  const rest = lines.slice(start + 1, findLastLine(lines, start, prompt, lastLines) + 1)
  const isRedirection = rest.length === 1 && typed[0]!.endsWith('\\') && RE_REDIRECTION.test(rest[0]!)
  const hasPrompts = !isRedirection && rest.every(line => RE_SECOND_PROMPT.test(line))
  return [...typed, ...(hasPrompts ? rest.map(removeSecondPrompt) : rest)]
}
