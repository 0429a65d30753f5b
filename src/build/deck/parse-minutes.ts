import { UserError } from '../../errors.ts'

/**
 * Parses `--minutes`.
 * @throws UserError unless it is a positive number
 */
export function parseMinutes(value: string | undefined): number | undefined {
  const minutes = value === undefined ? undefined : Number(value)
  if (minutes !== undefined && !(minutes > 0))
    throw new UserError(`invalid --minutes "${value}". Use a positive number, such as --minutes 20`)
  return minutes
}
