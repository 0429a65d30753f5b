import { getErrorCode, UserError } from '#base/errors'

/** @throws UserError unless the text is a whole number in the range */
export function parseIntegerOption(name: string, text: string, min: number, max: number): number {
  const number = /^\d+$/.test(text) ? Number(text) : Number.NaN
  if (!(number >= min && number <= max))
    throw new UserError(`invalid --${name} "${text}". Use a whole number from ${min} to ${max}`)
  return number
}

/** Port 0 lets the system choose a free port. */
export function parsePort(text = '0', min = 0): number {
  return parseIntegerOption('port', text, min, 65_535)
}

/** Turns a failure to listen on a port into a UserError. Returns any other error as it is. */
export function explainListenError(error: unknown, port: number): unknown {
  const reason = { EADDRINUSE: 'is already in use', EACCES: 'needs more permissions' }[getErrorCode(error)]
  return reason ? new UserError(`port ${port} ${reason}. Choose another one with --port`, { cause: error }) : error
}
