/** Saves an article atomically, so that a power cut leaves either the old or the new version. */
import type { Buffer } from 'node:buffer'
import type { SaveFailure } from '#editor'
import { access, chmod, chown, constants, realpath, stat, writeFile } from 'node:fs/promises'
import { rethrowUnlessSystemError, UserError } from '#base/errors'
import { writeAtomically } from '../safe-write/atomic-write.ts'

const FAILURE_REASONS: Record<string, SaveFailure> = {
  EACCES: 'folder',
  EPERM: 'folder',
  EROFS: 'folder',
  ENOSPC: 'full',
  EDQUOT: 'full',
  EBUSY: 'place',
  EXDEV: 'place',
}

/**
 * Replaces a file, keeping its owner and mode and following symlinks.
 * @returns the reason if it couldn't be written
 */
export async function saveArticle(path: string, text: Buffer): Promise<SaveFailure | undefined> {
  const target = await realpath(path)
  // A rename would replace even a read-only file.
  if (
    !(await access(target, constants.W_OK).then(
      () => true,
      () => false,
    ))
  )
    return 'file'
  const { mode, uid, gid } = await stat(target)
  try {
    await writeAtomically(target, async draft => {
      // The content must reach the disk before the rename does.
      await writeFile(draft, text, { flag: 'wx', mode, flush: true })
      // This matters only for root, who can write other users' files. For anyone else it may fail.
      await chown(draft, uid, gid).catch(rethrowUnlessSystemError)
      await chmod(draft, mode)
    })
  } catch (error) {
    if (!(error instanceof UserError)) rethrowUnlessSystemError(error)
    return FAILURE_REASONS[(error as NodeJS.ErrnoException).code ?? ''] ?? 'open'
  }
  return undefined
}
