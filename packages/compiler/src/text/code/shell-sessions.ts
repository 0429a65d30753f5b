import type { Code, RootContent } from 'mdast'
import { RE_LONG_PROMPT } from './line-start.ts'
import { getLanguageDisplayName } from './resolve-language.ts'

/** A command at a shell prompt. */
const RE_COMMAND = /^(?:[\w.@~:/-]*[$%]|PS [^>]*>) \S/
const SHELLS = new Set(['', 'bash', 'console', 'sh', 'shell', 'shellsession', 'zsh'])
/** Longest session that stays legible from the back row. */
const MAX_LINES = 12

/** Merges adjacent shell commands and their output into one code block. */
export function mergeShellSessions(blocks: RootContent[]): RootContent[] {
  return blocks.reduce<RootContent[]>((out, block) => {
    const last = out.at(-1)
    const session = block.type === 'code' && startsWithPrompt(block) ? { ...block, lang: 'console' } : block
    return last?.type === 'code' && session.type === 'code' && continuesSession(last, session)
      ? [...out.slice(0, -1), joinCodeBlocks(last, session)]
      : [...out, session]
  }, [])
}

/** Blocks with fence options, diagram sources and skipped blocks are never merged. */
function isPlain({ meta, data }: Code): boolean {
  return !meta && !data?.drawn && !data?.skipped
}

function startsWithPrompt(code: Code): boolean {
  return (
    isPlain(code) && SHELLS.has(code.lang ?? '') && (RE_COMMAND.test(code.value) || RE_LONG_PROMPT.test(code.value))
  )
}

function continuesSession(session: Code, next: Code): boolean {
  const isOutput = isPlain(next) && getLanguageDisplayName(next.lang ?? '') === undefined
  const lines = [session, next].reduce((sum, { value }) => sum + value.split('\n').length, 0)
  const isSeparate =
    next.data?.follows || [session, next].some(({ data }) => data?.marks ?? data?.startLine ?? data?.title)
  return !isSeparate && startsWithPrompt(session) && (startsWithPrompt(next) || isOutput) && lines <= MAX_LINES
}

function joinCodeBlocks(a: Code, b: Code): Code {
  const position = a.position && b.position && { start: a.position.start, end: b.position.end }
  return { ...a, value: `${a.value.trimEnd()}\n${b.value}`, ...(position ? { position } : {}) }
}
