/**
 * `tar`, which `kubectl cp` uses to copy files to and from a container.
 * Models archival/tar.c of busybox, and https://pubs.opengroup.org/onlinepubs/9799919799/utilities/pax.html (ustar)
 */
import type { ShellUtility, UtilityContext } from './helpers.ts'
import { DIRECTORY_MARKER } from '../machine-state.ts'
import { resolveTimes } from '../output-placeholders.ts'
import { refuseWrite } from '../read-only.ts'
import { decodeBytes, encodeText } from '../utf8-codec.ts'
import { createUnmodelledUtility } from './helpers.ts'

const BLOCK_SIZE = 512
const padWithNul = (text: string, length: number) => text + '\0'.repeat(Math.max(0, length - text.length))
const formatOctal = (value: number, length: number) => `${value.toString(8).padStart(length - 1, '0')}\0`

/** Builds an entry's header block. `size` is undefined for a directory. */
function createHeader(name: string, size: number | undefined): string {
  const formatFields = (checksum: string) =>
    padWithNul(
      [
        padWithNul(name, 100),
        formatOctal(size === undefined ? 0o755 : 0o644, 8),
        formatOctal(0, 8),
        formatOctal(0, 8),
        formatOctal(size ?? 0, 12),
        formatOctal(0, 12),
        checksum,
        size === undefined ? '5' : '0',
        padWithNul('', 100),
        'ustar  \0',
        padWithNul('root', 32),
        padWithNul('root', 32),
      ].join(''),
      BLOCK_SIZE,
    )
  const sum = encodeText(formatFields(' '.repeat(8))).reduce((all, byte) => all + byte, 0)
  return formatFields(`${sum.toString(8).padStart(6, '0')}\0 `)
}

function createEntry(name: string, text: string | undefined): string {
  if (text === undefined) return createHeader(`${name}/`, undefined)
  // Resolve time placeholders first, to get the real size.
  const size = encodeText(resolveTimes(text, 0)).length
  return createHeader(name, size) + text + '\0'.repeat((BLOCK_SIZE - (size % BLOCK_SIZE)) % BLOCK_SIZE)
}

function createArchive(names: readonly string[], { machine, io }: UtilityContext): number {
  let code = 0
  let archive = ''
  if (names.some(name => name.startsWith('/'))) io.err("tar: removing leading '/' from member names\n")
  for (const name of names) {
    const path = machine.resolvePath(name)
    if (machine.isHidden(path) && machine.read(path) === undefined)
      return createUnmodelledUtility('tar')(names, { machine, io } as UtilityContext)
    if (!machine.exists(path)) {
      io.err(`tar: ${name}: No such file or directory\n`)
      code = 1
    }
    for (const each of machine.exists(path) ? [path, ...machine.under(path).sort()] : []) {
      archive += createEntry(
        `${name.replace(/^\/+|\/+$/g, '')}${each.slice(path.length)}`,
        machine.isDirectory(each) ? undefined : machine.read(each),
      )
    }
  }
  if (code) io.err('tar: error exit delayed from previous errors\n')
  io.out(archive + '\0'.repeat(2 * BLOCK_SIZE))
  return code
}

function extractArchive(to: string, { machine, io }: UtilityContext): number {
  const archive = encodeText(io.input)
  const readField = (at: number, length: number) =>
    new TextDecoder().decode(archive.subarray(at, at + length)).replace(/\0[\s\S]*$/, '')
  for (let at = 0; archive[at];) {
    const prefix = readField(at + 257, 6) === 'ustar' ? readField(at + 345, 155) : ''
    const name = `${prefix && `${prefix}/`}${readField(at, 100)}`.replace(/\/$/, '')
    const size = Number.parseInt(readField(at + 124, 12).trim() || '0', 8)
    const kind = readField(at + 156, 1)
    const path = machine.resolvePath(`${to}/${name}`)
    const isNewFolder = kind === '5' && !machine.exists(path)
    const isFile = kind === '0' || kind === ''
    const action = isFile ? 'remove old file' : 'make dir'
    if ((isFile || isNewFolder) && refuseWrite({ machine, io }, path, `tar: can't ${action} ${name}`)) return 1

    if (isNewFolder) machine.write(path, DIRECTORY_MARKER)
    else if (isFile) machine.write(path, decodeBytes(archive.subarray(at + BLOCK_SIZE, at + BLOCK_SIZE + size)))
    at += BLOCK_SIZE + Math.ceil(size / BLOCK_SIZE) * BLOCK_SIZE
  }
  return 0
}

/** Only supports archives on stdin and stdout, as `kubectl cp` uses them. */
export const runTar: ShellUtility = (args, context) => {
  const [mode = '', ...rest] = args.filter(arg => !arg.startsWith('--'))
  const at = rest.indexOf('-C')
  const to = at < 0 ? '.' : rest[at + 1]!
  const names = rest.filter((name, index) => name !== '-' && name !== '-C' && (at < 0 || index !== at + 1))
  if (!/f/.test(mode) || !rest.includes('-') || !/[cx]/.test(mode) || /z/.test(mode))
    return createUnmodelledUtility('tar')(args, context)
  if (!context.machine.isDirectory(context.machine.resolvePath(to))) {
    context.io.err(`tar: can't change directory to '${to}': No such file or directory\n`)
    return 1
  }
  return mode.includes('c') ? createArchive(names, context) : extractArchive(to, context)
}
