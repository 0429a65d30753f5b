import type { Command, CommandEntry } from './define-subcommand.ts'
import { extname } from 'node:path'
import { closestMatch } from 'leven'
import { UserError } from '#base/errors'
import extension from '#extension'
import { RE_URL } from './define-subcommand.ts'
import { formatImportAdvice, suggestImport } from './import/suggest-import.ts'
import { withPhase } from './log/progress.ts'

/** In the order of the help. To add a command, add a file to commands/ and an entry here, then run `npm run docs:cli`. */
export const COMMANDS: Readonly<Record<string, CommandEntry>> = {
  init: {
    description: 'Create a project with a sample article and a GitHub Pages workflow',
    load: () => import('./commands/init.ts'),
  },
  import: {
    description: 'Convert a PowerPoint deck, PDF, web page or document to Markdown and images',
    isSlow: true,
    load: () => import('./commands/import.ts'),
  },
  outline: {
    description: 'Write a talk from an article, with a model or in your own words, and check its facts',
    load: () => import('./commands/outline.ts'),
  },
  present: {
    description: 'Start the presentation server with live reload',
    isSlow: true,
    load: () => import('./commands/present.ts'),
  },
  build: {
    description: 'Build a static site with the slides, a reading view and PDFs',
    isSlow: true,
    load: () => import('./commands/build.ts'),
  },
  preview: {
    description: 'Serve a built site on this computer',
    load: () => import('./commands/preview.ts'),
  },
  export: {
    description: 'Export the slides to PDF, PowerPoint, HTML or PNG, or a handout or the speaker notes to PDF',
    isSlow: true,
    load: () => import('./commands/export.ts'),
  },
  check: {
    description: 'Report errors and warnings without writing any files',
    load: () => import('./commands/check.ts'),
  },
  slides: {
    description: 'List the slides with their IDs and times, or print one to edit',
    load: () => import('./commands/slides.ts'),
  },
  deck: {
    description: 'Compile articles to Slidev Markdown',
    load: () => import('./commands/deck.ts'),
  },
  ...extension.commands,
}

export const COMMAND_ALIASES: ReadonlyMap<string, string> = new Map([['dev', 'present']])

/** An unknown command may be a typo or an article's path. */
function suggestCommand(name: string): string {
  const advice = RE_URL.test(name) ? formatImportAdvice(name) : suggestImport(name)
  if (advice) return advice

  const closest = closestMatch(name, [...Object.keys(COMMANDS), ...COMMAND_ALIASES.keys(), 'help'], { maxDistance: 2 })
  if (extname(name)) return `To present this article, run: podium present ${name}`
  return closest ? `Did you mean "${closest}"?` : 'Run "podium --help" to list the commands'
}

export function isCommand(nameOrAlias: string): boolean {
  return Object.hasOwn(COMMANDS, nameOrAlias) || COMMAND_ALIASES.has(nameOrAlias)
}

/** @throws UserError if no command has this name or alias */
export async function loadCommand(nameOrAlias: string, { quiet = false } = {}): Promise<Command> {
  const name = COMMAND_ALIASES.get(nameOrAlias) ?? nameOrAlias
  if (!isCommand(name)) throw new UserError(`unknown command "${name}". ${suggestCommand(name)}`)

  const { isSlow, load } = COMMANDS[name]!
  return (await (isSlow && !quiet ? withPhase('Loading Podium', load) : load())).default
}

export function loadAllCommands(): Promise<Command[]> {
  return Promise.all(Object.keys(COMMANDS).map(name => loadCommand(name)))
}
