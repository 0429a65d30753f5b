/** The errors that the kernel returns for changes to read-only mounts. */
import type { ShellMachine } from './machine-state.ts'

export const READ_ONLY_ERROR = 'Read-only file system'

interface WriteContext {
  machine: ShellMachine
  io: { err: (text: string) => void }
}

export const getParentPath = (path: string) => path.slice(0, path.lastIndexOf('/')) || '/'

/** The innermost mount decides, so a volume stays writable inside a read-only one. */
export function isReadOnly(machine: ShellMachine, path: string): boolean {
  const mode = machine.mounts[path]
  if (mode) return mode === 'ro'

  return path !== '/' && isReadOnly(machine, getParentPath(path))
}

/** If the file `name` can't be written, prints why after `prefix`, and returns true. */
export function refuseWrite({ machine, io }: WriteContext, name: string, prefix: string): boolean {
  const isRefused = isReadOnly(machine, machine.resolvePath(name))
  if (isRefused) io.err(`${prefix}: ${READ_ONLY_ERROR}\n`)

  return isRefused
}

/** Like `refuseWrite`, for removing or replacing a file. That changes its directory, and never works on a mount. */
export function refuseRemoval(context: WriteContext, name: string, prefix: string): boolean {
  const path = context.machine.resolvePath(name)
  if (refuseWrite(context, getParentPath(path), prefix)) return true

  const isMount = path in context.machine.mounts
  if (isMount) context.io.err(`${prefix}: Device or resource busy\n`)

  return isMount
}
