/** Generates docs/reference/cli.md from the command definitions, and diagnostics.md from the codes. */
import type { Command } from '../src/cli/define-subcommand.ts'
import type { HelpRow } from '../src/cli/help.ts'
import { writeFile } from 'node:fs/promises'
import { DIAGNOSTIC_CODES } from '#compiler'
import { isMainModule } from '../src/build/is-main-module.ts'
import { loadAllCommands } from '../src/cli/command-list.ts'
import { describeCommand, GLOBAL_OPTIONS } from '../src/cli/help.ts'
import { resolveProjectPath } from '../src/paths.ts'

export const CLI_REFERENCE_PATH: string = resolveProjectPath('docs/reference/cli.md')

const INTRODUCTION = `<!-- Generated from src/cli/commands by "npm run docs:cli". Don't edit this file. -->

# CLI reference

Run \`podium <command>\`, or \`npx podium <command>\` in a project that depends on Podium. \`podium help <command>\` prints
the same information as this page.`

const CONVENTIONS = `\`--out\` and \`--out-dir\` are aliases of \`--output\`, and \`--language\` is an alias of \`--lang\`.

## Errors and exit codes

Errors and warnings go to stderr, one per line. Warnings are sorted by file and line.

\`\`\`text
talk.md:12: warning: image flow.png not found. Add the file, or fix the path
error: unknown option "--minuts". Did you mean --minutes?
\`\`\`

The exit code is 1 after an error, and 0 otherwise. With \`--strict\`, a warning counts as an error.

## Project config

If the working directory has a \`deck.config.ts\`, commands without an article use its decks instead of the Kubernetes
talk. An article that the config lists also gets its settings when you name it on the command line.

\`\`\`ts
import { defineDecks } from 'podium-slides'

export default defineDecks({
  decks: [{ article: 'talk.md', language: 'en', output: 'decks/talk.md', slides: { 'why-cache': { minutes: 3 } } }],
})
\`\`\`

\`present\` shows the first deck, or the one that \`--lang\` selects. \`build\` and \`export\` take one deck per language.
Only \`deck\` writes to \`output\`.`

function formatTable(header: HelpRow, rows: readonly HelpRow[]): string {
  const lines = [header, ['---', '---'], ...rows].map(
    cells => `| ${cells.map(cell => cell.replaceAll('|', '\\|')).join(' | ')} |`,
  )
  return rows.length > 0 ? lines.join('\n') : ''
}

function formatOptions(rows: readonly HelpRow[]): string {
  return formatTable(
    ['Argument', 'Description'],
    rows.map(([term, text]) => [`\`${term}\``, text.replace(/(?<!\S)--[a-z][a-z-]*/g, '`$&`')]),
  )
}

function formatCommand(command: Command): string[] {
  const { usage, aliases, positionals, options } = describeCommand(command)
  const examples = command.examples.map(([line, purpose]) => `# ${purpose}\n${line}`).join('\n\n')
  return [
    `## podium ${command.name}`,
    `${command.description}.${aliases.map(alias => ` Alias: \`podium ${alias}\`.`).join('')}`,
    `\`\`\`text\n${usage}\n\`\`\``,
    ...command.notes,
    formatOptions([...positionals, ...options]),
    `\`\`\`sh\n${examples}\n\`\`\``,
  ]
}

export async function renderCliReference(): Promise<string> {
  const commands = await loadAllCommands()
  const overview = commands.map(({ name, description }): HelpRow => [`[\`${name}\`](#podium-${name})`, description])
  const blocks = [
    INTRODUCTION,
    formatTable(['Command', 'Description'], overview),
    '## Global options',
    formatOptions(GLOBAL_OPTIONS),
    CONVENTIONS,
    ...commands.flatMap(formatCommand),
  ]
  return `${blocks.filter(Boolean).join('\n\n')}\n`
}

export const DIAGNOSTICS_REFERENCE_PATH = resolveProjectPath('docs/reference/diagnostics.md')

const DIAGNOSTICS_INTRODUCTION = `<!-- Generated from diagnostic-codes.ts by "npm run docs:cli". Don't edit this file. -->

# Diagnostic codes

\`podium check --json\` gives each error, warning and notice a \`code\`. Messages may be reworded, but codes stay the same.
An error always fails the command, a warning only with \`--strict\`, and a notice never.`

export function renderDiagnosticsReference(): string {
  const prefix = 'Outline: '
  const rows = Object.entries(DIAGNOSTIC_CODES).map(([code, meaning]): HelpRow => [`\`${code}\``, meaning])
  const outlineRows = rows.flatMap(([code, meaning]): HelpRow[] =>
    meaning.startsWith(prefix)
      ? [[code, meaning.slice(prefix.length).replace(/^./, first => first.toUpperCase())]]
      : [],
  )
  const blocks = [
    DIAGNOSTICS_INTRODUCTION,
    '## Articles and outlines',
    formatTable(
      ['Code', 'Meaning'],
      rows.filter(([, meaning]) => !meaning.startsWith(prefix)),
    ),
    '## Outlines only',
    'See [Outlines](../guide/outlines.md). `source-not-found` is an error. `author-addition`, `figure-unused` and ' +
      '`passage-not-covered` are notices.',
    formatTable(['Code', 'Meaning'], outlineRows),
  ]
  return `${blocks.join('\n\n')}\n`
}

if (isMainModule(import.meta.url)) {
  await writeFile(CLI_REFERENCE_PATH, await renderCliReference())
  await writeFile(DIAGNOSTICS_REFERENCE_PATH, renderDiagnosticsReference())
}
