/** What a small program is: it reads words and texts, says others, and ends with a code. */
import type { Scope } from '../expand.ts'
import type { Machine } from '../machine.ts'
import type { Io } from '../redirect.ts'

export interface Around { machine: Machine, scope: Scope, io: Io }
export type Program = (args: readonly string[], around: Around) => number

/** How a program says that nobody knows here what it prints. */
export const unknownOutput = 'not modelled: what this program prints: '

export const linesOf = (text: string) => text ? text.replace(/\n$/, '').split('\n') : []
export const together = (lines: readonly string[]) => lines.map(line => `${line}\n`).join('')
export function flagsOf(args: readonly string[]) {
  return new Set(args.filter(arg => /^-[a-z]+$/i.test(arg)).flatMap(arg => [...arg.slice(1)]))
}
export const others = (args: readonly string[]) => args.filter(arg => !/^-./.test(arg))
export function escaped(text: string) {
  return text.replaceAll(/\\(?:([ntr\\])|0?(\d{1,3}))/g, (_, letter?: string, code?: string) =>
    letter ? { 'n': '\n', 't': '\t', 'r': '\r', '\\': '\\' }[letter]! : String.fromCharCode(Number.parseInt(code!, 8)))
}

/** Bytes of nothing are passed on as their number. */
export const sizeOf = (text: string) => text.startsWith('\uE005') ? Number(text.slice(1)) : undefined

/** The text of some files, or what is read where none is named. */
export function textOf(
  program: string,
  files: readonly string[],
  { machine, io }: Around,
): { text: string, code: number } {
  let [text, code] = [files.length ? '' : io.input, 0]
  for (const file of files) {
    const path = machine.pathOf(file)
    const found = file === '-'
      ? io.input
      : path === '/dev/zero' || path === '/dev/urandom'
        ? `\uE005Infinity`
        : path === '/dev/null'
          ? ''
          : machine.read(path)
    if (found === undefined && machine.isHidden(path) && !machine.isFolder(path)) {
      io.err(`${unknownOutput}${program} ${file}\n`)
    }
    else if (found === undefined) {
      io.err(
        machine.isFolder(path)
          ? `${program}: read error: Is a directory\n`
          : `${program}: ${program === 'cat' ? 'can\'t open ' : ''}${program === 'cat' ? `'${file}'` : file}: `
            + 'No such file or directory\n',
      )
      code = 1
    }
    text += found ?? ''
  }
  return { text, code }
}

/** A program that reads lines and says others. It holds what it reads. */
export function filter(
  name: string,
  change: (lines: string[], args: readonly string[], flags: ReadonlySet<string>) => string[],
  filesOf: (args: readonly string[]) => readonly string[] = others,
): Program {
  return (args, around) => {
    const { text, code } = textOf(name, filesOf(args), around)
    const size = sizeOf(text)
    if (size !== undefined) {
      around.machine.allocate(size)
      return code
    }
    around.io.out(together(change(linesOf(text), args, flagsOf(args))))
    return code
  }
}

export function bytes(text: string) {
  return Number.parseFloat(text) * ({ k: 1024, m: 1024 ** 2, g: 1024 ** 3 }[text.at(-1)!.toLowerCase()] ?? 1)
}

export function unknown(name: string): Program {
  return (args, { io }) => {
  // It goes to whoever looks, not into what a script works with.
    io.err(`${unknownOutput}${[name, ...args].join(' ')}\n`)
    return 0
  }
}

export function say(text: (around: Around, args: readonly string[]) => string): Program {
  return (args, around) => {
    around.io.out(`${text(around, args)}\n`)
    return 0
  }
}

/** An option's value, `-d: -f1` or `-d : -f 1`, and what stands beside the options. */
export function option(args: readonly string[], letter: string): string | undefined {
  const at = args.findIndex(arg => arg.startsWith(`-${letter}`))
  return at < 0 ? undefined : args[at]!.slice(2) || args[at + 1]
}

/** ms of `5`, `0.5`, `2m`, `infinity`. */
export function durationOf(text: string): number {
  return text === 'infinity'
    ? Infinity
    : Number.parseFloat(text) * ({ m: 60, h: 3600, d: 86_400 }[text.at(-1)!] ?? 1) * 1000
}
