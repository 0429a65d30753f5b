import type { Code, RootContent } from 'mdast'
import { nameOfLanguage } from './language.ts'

/** A line that somebody types at a shell's prompt. */
const RE_COMMAND = /^(?:[\w.@~:/-]*[$%]|PS [^>]*>) \S/
const SHELLS = new Set(['', 'bash', 'console', 'sh', 'shell', 'shellsession', 'zsh'])
/** Lines of a session that a slide shows in type for the back row. */
const MAX_LINES = 12

/** Commands at a prompt and what they answer, with no words between, are one piece of code. */
export function inSessions(blocks: RootContent[]): RootContent[] {
  return blocks.reduce<RootContent[]>((out, block) => {
    const last = out.at(-1)
    const session = block.type === 'code' && isTyped(block) ? { ...block, lang: 'console' } : block
    return last?.type === 'code' && session.type === 'code' && goesOn(last, session)
      ? [...out.slice(0, -1), joined(last, session)]
      : [...out, session]
  }, [])
}

/** Code with marks of its own stands alone; what is hidden stays so. */
function isPlain({ meta, data }: Code): boolean {
  return !meta && !data?.drawn && !data?.skipped
}

function isTyped(code: Code): boolean {
  return isPlain(code) && SHELLS.has(code.lang ?? '') && RE_COMMAND.test(code.value)
}

function goesOn(session: Code, next: Code): boolean {
  const isAnswer = isPlain(next) && nameOfLanguage(next.lang ?? '') === undefined
  const lines = [session, next].reduce((sum, { value }) => sum + value.split('\n').length, 0)
  return isTyped(session) && (isTyped(next) || isAnswer) && lines <= MAX_LINES
}

function joined(a: Code, b: Code): Code {
  const position = a.position && b.position && { start: a.position.start, end: b.position.end }
  return { ...a, value: `${a.value.trimEnd()}\n${b.value}`, ...position ? { position } : {} }
}
