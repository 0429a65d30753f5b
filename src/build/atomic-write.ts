import { renameSync, statSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import process from 'node:process'
import { UserError } from '../errors.ts'
import { resolveRealPath } from './safe-write/real-path.ts'
import { withTemporaryFolder } from './temporary-folder.ts'

/**
 * Renames a file, retrying while Windows reports it as locked: a virus scanner releases it soon, a viewer doesn't.
 * It is synchronous so that no signal handler can end the process in the middle of a series of renames.
 */
export function renameWithRetry(from: string, to: string): void {
  for (let delay = 20; ; delay *= 2) {
    try {
      return renameSync(from, to)
    } catch (error) {
      const { code = '' } = error as NodeJS.ErrnoException
      if (process.platform !== 'win32' || !['EPERM', 'EACCES', 'EBUSY'].includes(code)) throw error
      if (delay > 1000)
        throw new UserError(`${to}: another program has it open. Close it there and try again`, { cause: error })
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, delay)
    }
  }
}

/**
 * Writes a file under a temporary name and renames it into place, so that a failure leaves the previous version.
 * The caller checks that an existing file may be overwritten: see safe-write/overwrite.ts.
 * @param path the file; missing parent folders are created, and a symlink is followed
 * @param write writes the content to the temporary path that it receives
 */
export async function writeAtomically(path: string, write: (draft: string) => Promise<void>): Promise<void> {
  const target = resolveRealPath(path)
  if (statSync(target, { throwIfNoEntry: false })?.isDirectory())
    throw new UserError(`${path}: this is a folder. Specify a file name`)
  await withTemporaryFolder(dirname(target), async folder => {
    const draft = join(folder, basename(target))
    await write(draft)
    renameWithRetry(draft, target)
  })
}
