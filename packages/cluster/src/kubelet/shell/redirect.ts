import type { Redirection } from './ast.ts'
/** I/O redirections such as `>`, `<` and `2>&1`. */
import type { ShellScope } from './expand.ts'
import type { ShellMachine } from './machine-state.ts'
import { expandToString } from './expand.ts'
import { getParentPath, refuseWrite } from './read-only.ts'

export interface ShellIo {
  input: string
  out: (text: string) => void
  err: (text: string) => void
}

/** Represents that many zero bytes without allocating them. */
const createZerosPlaceholder = (bytes: number): string => `\uE005${bytes}`

function readRedirectedFile(machine: ShellMachine, path: string): string | undefined {
  if (path === '/dev/null') return ''
  return path === '/dev/zero' ? createZerosPlaceholder(Infinity) : machine.read(path)
}

/** Returns the redirected streams. On failure, prints the error and returns undefined. */
export function applyRedirections(
  { machine, scope }: { machine: ShellMachine; scope: ShellScope },
  redirections: readonly Redirection[],
  io: ShellIo,
): ShellIo | undefined {
  let input: string | undefined
  const to: Record<number, (text: string) => void> = { 1: io.out, 2: io.err }
  for (const { from, how, to: word } of redirections) {
    const name = expandToString(word, scope)
    const path = machine.resolvePath(name)
    if (how === '<<') {
      input = name
    } else if (how === '<') {
      const text = readRedirectedFile(machine, path)
      if (text === undefined) {
        io.err(`sh: can't open ${name}: no such file\n`)
        return undefined
      }
      input = text
    } else if (how === '>&') {
      to[from] = to[Number(name)] ?? (() => {})
    } else if (path === '/dev/null' || path === '/dev/stdout' || path === '/dev/stderr') {
      to[from] = path === '/dev/null' ? () => {} : to[path === '/dev/stdout' ? 1 : 2]!
    } else if (machine.isDirectory(path) || (!machine.isDirectory(getParentPath(path)) && !machine.isHidden(path))) {
      io.err(`sh: can't create ${name}: ${machine.isDirectory(path) ? 'Is a directory' : 'nonexistent directory'}\n`)
      return undefined
    } else if (refuseWrite({ machine, io: { err: to[2]! } }, name, `sh: can't create ${name}`)) {
      return undefined
    } else {
      machine.write(path, how === '>>' ? (machine.read(path) ?? '') : '')
      to[from] = text => machine.write(path, (machine.read(path) ?? '') + text)
    }
  }
  // Unless it is redirected, the input is shared, so that each `read` in a loop gets the next line.
  const source = input === undefined ? io : { input }
  return {
    get input() {
      return source.input
    },
    set input(rest) {
      source.input = rest
    },
    out: to[1]!,
    err: to[2]!,
  }
}
