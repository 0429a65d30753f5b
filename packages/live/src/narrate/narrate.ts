import type { ClickInput } from './create-context.ts'
import type { IsPublic } from './omit-private.ts'
import type { Statement } from './statement.ts'
import { createContext } from './create-context.ts'
import { describeClick } from './describe-click.ts'
import { omitPrivate } from './omit-private.ts'
import { summarizeCommand } from './summarize-command.ts'

export interface NarrationInput extends ClickInput {
  /** A statement loses the image or the message that this rejects, or else is left out. `getLabel` isn't checked. */
  isPublic?: IsPublic
}

/**
 * Describes the net change between two of a record's states. From its first state to its last, the result has priority.
 * Returns nothing if nothing happened, where a picture can use `describeState`.
 */
export function narrate({ isPublic, ...input }: NarrationInput): Statement[] {
  const context = createContext(input)
  const statements = context.isFirst && context.isLast ? summarizeCommand(context) : describeClick(context)

  return isPublic ? omitPrivate(statements, isPublic) : statements
}
