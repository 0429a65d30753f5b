/** Tells the commands of a terminal session from its prompts and its output. */
import { indexLastLines, readCommand } from './read-command.ts'
import { findFirstCommand, readPrompt } from './session-prompts.ts'

export interface SessionCommand {
  /** The 0-based line of its prompt. */
  line: number
  /** As they were typed, without prompts. */
  lines: string[]
}

/** After such a command, `#` is a prompt. Before, it starts a comment, often one in a printed file. */
const RE_ROOT_SHELL = /^(?:su|ssh|chroot|sudo (?:-[is]|su|bash|sh|chroot)|minikube ssh)\b| -(?:it|ti)\b/

/** Returns no command for a script or a file, even if it has comments or quotes a session. */
export function listSessionCommands(code: string, language: string): SessionCommand[] {
  const written = code.split('\n')
  const indent = /^ */.exec(written.find(line => line.trim()) ?? '')![0]
  const lines = written.map(line => (line.startsWith(indent) ? line.slice(indent.length) : line))

  const session = findFirstCommand(lines, language)
  if (!session) return []

  const commands: SessionCommand[] = []
  const lastLines = indexLastLines(lines)
  for (let line = session.line; line < lines.length;) {
    const prompt = readPrompt(lines, line, session)
    const typed = prompt ? readCommand(lines, line, prompt, lastLines) : []
    if (typed[0]?.trim()) commands.push({ line, lines: typed })
    if (RE_ROOT_SHELL.test(typed[0] ?? '')) session.sign = '#'
    line += Math.max(typed.length, 1)
  }
  return commands
}

/** Returns what a Copy button takes from a session, or undefined if the code isn't one. */
export function extractCommands(code: string, language: string): string | undefined {
  const typed = listSessionCommands(code, language).flatMap(({ lines }) => lines)
  return typed.length > 0 ? typed.join('\n') : undefined
}
