/** `>`, `<`, `2>&1` and the like: where a command reads from and writes to. */
import type { Scope } from './expand.ts'
import type { Machine } from './machine.ts'
import type { Redirection } from './syntax.ts'
import { textOf } from './expand.ts'

export interface Io { input: string, out: (text: string) => void, err: (text: string) => void }

/** So many bytes of nothing, which nobody keeps. */
const zeros = (bytes: number): string => `\uE005${bytes}`
/** What a command reads and writes; undefined where that can't be, which is said. */
export function redirect(
  { machine, scope }: { machine: Machine, scope: Scope },
  redirections: readonly Redirection[],
  io: Io,
): Io | undefined {
  let { input } = io
  const to: Record<number, (text: string) => void> = { 1: io.out, 2: io.err }
  for (const { from, how, to: word } of redirections) {
    const name = textOf(word, scope)
    const path = machine.pathOf(name)
    if (how === '<<') {
      input = name
    }
    else if (how === '<') {
      const text = path === '/dev/null' ? '' : path === '/dev/zero' ? zeros(Infinity) : machine.read(path)
      if (text === undefined) {
        io.err(`sh: can't open ${name}: no such file\n`)
        return undefined
      }
      input = text
    }
    else if (how === '>&') {
      to[from] = to[Number(name)] ?? (() => {})
    }
    else if (path === '/dev/null' || path === '/dev/stdout' || path === '/dev/stderr') {
      to[from] = path === '/dev/null' ? () => {} : to[path === '/dev/stdout' ? 1 : 2]!
    }
    else if (
      machine.isFolder(path)
      || (!machine.isFolder(path.replace(/\/[^/]*$/, '') || '/') && !machine.isHidden(path))
    ) {
      io.err(`sh: can't create ${name}: ${machine.isFolder(path) ? 'Is a directory' : 'nonexistent directory'}\n`)
      return undefined
    }
    else {
      machine.write(path, how === '>>' ? machine.read(path) ?? '' : '')
      to[from] = text => machine.write(path, (machine.read(path) ?? '') + text)
    }
  }
  return { input, out: to[1]!, err: to[2]! }
}
