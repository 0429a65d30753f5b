import { UserError } from '#base/errors'

/** Playwright has no error class for these. */
const RE_CRASH = /(?:Page|Target) crashed|browser has been closed/

/** Replaces the error of a crashed page or browser, which would be reported as a bug. Returns any other as it is. */
export function explainCrash(cause: Error): Error {
  if (!RE_CRASH.test(String(cause))) return cause
  return new UserError('the browser crashed or was closed. Try again when more memory is free', { cause })
}
