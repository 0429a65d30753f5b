/** Readers never see half a file: two commands may write at once, and either can be killed. */
import { randomUUID } from 'node:crypto'
import { existsSync, mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import process from 'node:process'
import { getErrorCode, UserError } from './errors.ts'

/**
 * Renames a file, retrying while Windows reports it as locked: a virus scanner releases it soon, a viewer doesn't.
 * It is synchronous so that no signal handler can end the process in the middle of a series of renames.
 */
export function renameWithRetry(from: string, to: string): void {
  for (let delay = 20; ; delay *= 2) {
    try {
      return renameSync(from, to)
    } catch (cause) {
      const code = getErrorCode(cause)
      if (process.platform !== 'win32' || !['EPERM', 'EACCES', 'EBUSY'].includes(code)) throw cause
      // With the code, a cache can still ignore it as a system error.
      const message = `${to}: another program has it open. Close it there and try again`
      if (delay > 1000) throw Object.assign(new UserError(message, { cause }), { code })
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, delay)
    }
  }
}

/** Writes a file under a temporary name and renames it into place. Creates missing parent folders. */
export function writeAndRename(file: string, content: string | Uint8Array, { mode }: { mode?: number } = {}): void {
  const draft = `${file}.${randomUUID()}.tmp`
  mkdirSync(dirname(file), { recursive: true })
  try {
    writeFileSync(draft, content, { mode })
    renameWithRetry(draft, file)
  } finally {
    rmSync(draft, { force: true })
  }
}

/** Renames a finished build into a cache, unless another process has put the same one there first. */
export function renameUnlessExists(draft: string, folder: string): void {
  try {
    if (!existsSync(folder)) renameWithRetry(draft, folder)
  } catch (error) {
    if (!existsSync(folder)) throw error
  }
}
