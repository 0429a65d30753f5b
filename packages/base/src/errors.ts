/** An error that the user can fix. Its message is one line that names the input and the fix. */
export class UserError extends Error {
  override name = 'UserError'
}

/** System errors that the environment causes: a wrong path, missing permissions, a full disk, a port in use. */
const EXPECTED_CODES = new Set([
  'EACCES',
  'EADDRINUSE',
  'EADDRNOTAVAIL',
  'EBUSY',
  'EDQUOT',
  'EEXIST',
  'EFBIG',
  'EIO',
  'EISDIR',
  'ELOOP',
  'EMFILE',
  'ENAMETOOLONG',
  'ENFILE',
  'ENOENT',
  'ENOMEM',
  'ENOSPC',
  'ENOTDIR',
  'ENOTEMPTY',
  'EPERM',
  'EPIPE',
  'EROFS',
  'ERR_FS_FILE_TOO_LARGE',
  'EXDEV',
])

export function getErrorCode(error: unknown): string {
  return error instanceof Error && 'code' in error ? String(error.code) : ''
}

export function isExpectedSystemError(error: unknown): boolean {
  return EXPECTED_CODES.has(getErrorCode(error))
}

/** As Node and Rolldown report it. Rolldown has only the system's number, which is 112 on Windows. */
const RE_FULL_DISK = /ENOSPC: no space left on device|\(os error (?:28|112)\)/

/** Throws Node's error for a full disk, if the output of a failed build reports one. */
export function throwIfDiskIsFull(output: string): void {
  if (RE_FULL_DISK.test(output)) throw Object.assign(new Error(output), { code: 'ENOSPC', syscall: 'write' })
}

/** For `catch` blocks with a fallback: rethrows anything but a failed system call or an expected system error. */
export function rethrowUnlessSystemError(error: unknown): undefined {
  if (!isExpectedSystemError(error) && !(error instanceof Error && 'syscall' in error)) throw error
}
