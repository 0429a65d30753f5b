import type { Command } from './define-subcommand.ts'
import { extname } from 'node:path'
import { closestMatch } from 'leven'
import { UserError } from '#base/errors'
import extension from '#extension'

/** In the order of the help. To add a command, add a file to commands/ and a line here, then run `npm run docs:cli`. */
const COMMANDS: Record<string, () => Promise<{ default: Command }>> = {
  init: () => import('./commands/init.ts'),
  outline: () => import('./commands/outline.ts'),
  present: () => import('./commands/present.ts'),
  build: () => import('./commands/build.ts'),
  preview: () => import('./commands/preview.ts'),
  export: () => import('./commands/export.ts'),
  check: () => import('./commands/check.ts'),
  deck: () => import('./commands/deck.ts'),
  ...extension.commands,
}

export const COMMAND_ALIASES: ReadonlyMap<string, string> = new Map(
  Object.entries({ dev: 'present', ...extension.commandAliases }),
)

/** An unknown command may be a typo or an article's path. */
function suggestCommand(name: string): string {
  const closest = closestMatch(name, [...Object.keys(COMMANDS), ...COMMAND_ALIASES.keys(), 'help'], { maxDistance: 2 })
  if (extname(name)) return `To present this article, run: podium present ${name}`
  return closest ? `Did you mean "${closest}"?` : 'Run "podium --help" to list the commands'
}

export function isCommand(nameOrAlias: string): boolean {
  return Object.hasOwn(COMMANDS, nameOrAlias) || COMMAND_ALIASES.has(nameOrAlias)
}

/** @throws UserError if no command has this name or alias */
export async function loadCommand(nameOrAlias: string): Promise<Command> {
  const name = COMMAND_ALIASES.get(nameOrAlias) ?? nameOrAlias
  if (!isCommand(name)) throw new UserError(`unknown command "${name}". ${suggestCommand(name)}`)
  return (await COMMANDS[name]!()).default
}

export function loadAllCommands(): Promise<Command[]> {
  return Promise.all(Object.keys(COMMANDS).map(loadCommand))
}
