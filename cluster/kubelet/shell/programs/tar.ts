/**
 * `tar`, to put files into a container and to get them out: `kubectl cp` is made of it.
 *
 * Models archival/tar.c of busybox, and https://pubs.opengroup.org/onlinepubs/9799919799/utilities/pax.html (ustar)
 */
import type { Around, Program } from './program.ts'
import { bytesOfText, textOfBytes } from '../bytes.ts'
import { folder } from '../machine.ts'
import { withTimes } from '../text.ts'
import { unknown } from './program.ts'

const block = 512
const padded = (text: string, length: number) => text + '\0'.repeat(Math.max(0, length - text.length))
const octal = (value: number, length: number) => `${value.toString(8).padStart(length - 1, '0')}\0`

/** An entry's first block. A folder has no size. */
function header(name: string, size: number | undefined): string {
  const fields = (checksum: string) => padded([
    padded(name, 100),
    octal(size === undefined ? 0o755 : 0o644, 8),
    octal(0, 8),
    octal(0, 8),
    octal(size ?? 0, 12),
    octal(0, 12),
    checksum,
    size === undefined ? '5' : '0',
    padded('', 100),
    'ustar  \0',
    padded('root', 32),
    padded('root', 32),
  ].join(''), block)
  const sum = bytesOfText(fields(' '.repeat(8))).reduce((all, byte) => all + byte, 0)
  return fields(`${sum.toString(8).padStart(6, '0')}\0 `)
}

function entry(name: string, text: string | undefined): string {
  if (text === undefined)
    return header(`${name}/`, undefined)
  // Times in it are marks until somebody reads them.
  const size = bytesOfText(withTimes(text, 0)).length
  return header(name, size) + text + '\0'.repeat((block - size % block) % block)
}

function create(names: readonly string[], { machine, io }: Around): number {
  let code = 0
  let archive = ''
  if (names.some(name => name.startsWith('/')))
    io.err('tar: removing leading \'/\' from member names\n')
  for (const name of names) {
    const path = machine.pathOf(name)
    if (machine.isHidden(path) && machine.read(path) === undefined)
      return unknown('tar')(names, { machine, io } as Around)
    if (!machine.exists(path)) {
      io.err(`tar: ${name}: No such file or directory\n`)
      code = 1
    }
    for (const each of machine.exists(path) ? [path, ...machine.under(path).sort()] : []) {
      archive += entry(
        `${name.replace(/^\/+|\/+$/g, '')}${each.slice(path.length)}`,
        machine.isFolder(each) ? undefined : machine.read(each),
      )
    }
  }
  if (code)
    io.err('tar: error exit delayed from previous errors\n')
  io.out(archive + '\0'.repeat(2 * block))
  return code
}

function extract(to: string, { machine, io }: Around): number {
  const archive = bytesOfText(io.input)
  const textAt = (at: number, length: number) =>
    new TextDecoder().decode(archive.subarray(at, at + length)).replace(/\0[\s\S]*$/, '')
  for (let at = 0; archive[at];) {
    const prefix = textAt(at + 257, 6) === 'ustar' ? textAt(at + 345, 155) : ''
    const name = `${prefix && `${prefix}/`}${textAt(at, 100)}`.replace(/\/$/, '')
    const size = Number.parseInt(textAt(at + 124, 12).trim() || '0', 8)
    const kind = textAt(at + 156, 1)
    const path = machine.pathOf(`${to}/${name}`)
    if (kind === '5' && !machine.exists(path))
      machine.write(path, folder)
    else if (kind === '0' || kind === '')
      machine.write(path, textOfBytes(archive.subarray(at + block, at + block + size)))
    at += block + Math.ceil(size / block) * block
  }
  return 0
}

/** From and to its own input and output: what `kubectl cp` asks for. */
export const tar: Program = (args, around) => {
  const [mode = '', ...rest] = args.filter(arg => !arg.startsWith('--'))
  const at = rest.indexOf('-C')
  const to = at < 0 ? '.' : rest[at + 1]!
  const names = rest.filter((name, index) => name !== '-' && name !== '-C' && (at < 0 || index !== at + 1))
  if (!/f/.test(mode) || !rest.includes('-') || !/[cx]/.test(mode) || /z/.test(mode))
    return unknown('tar')(args, around)
  if (!around.machine.isFolder(around.machine.pathOf(to))) {
    around.io.err(`tar: can't change directory to '${to}': No such file or directory\n`)
    return 1
  }
  return mode.includes('c') ? create(names, around) : extract(to, around)
}
