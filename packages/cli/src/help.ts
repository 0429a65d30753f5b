/** The help as data, and its terminal rendering. scripts/cli-reference.ts renders the same data as Markdown. */
import type { ArgDef } from 'citty'
import type { Command, Example } from './define-subcommand.ts'
import { resolveProjectPath } from '#base/paths'
import { COMMAND_ALIASES, COMMANDS } from './command-list.ts'

export type HelpRow = readonly [term: string, description: string]

export interface CommandHelp {
  description: string
  usage: string
  aliases: string[]
  positionals: HelpRow[]
  options: HelpRow[]
}

export const SUMMARY = 'Turn a Markdown article into slides, a static site or a PDF'

export const GLOBAL_OPTIONS: readonly HelpRow[] = [
  ['-q, --quiet', 'Hide progress and summaries. Warnings and errors are still printed'],
  ['--debug', 'Print the stack trace of an error'],
  ['-h, --help', 'Show help'],
  ['-v, --version', 'Print the version'],
]

const MAIN_EXAMPLES: readonly Example[] = [
  ['podium init my-talk', 'Create a project'],
  ['podium present talk.md', 'Present an article with live reload'],
  ['podium export talk.md', 'Export it to talk.pdf'],
  ['podium import lecture.pptx', 'Convert a deck to Markdown'],
  ['podium help build', 'Show the options of a command'],
]

const WIDTH = 100

function describeOption(name: string, option: ArgDef): HelpRow {
  if (option.type === 'boolean' && option.default === true) return [`--no-${name}`, option.negativeDescription ?? '']
  const short = 'alias' in option && option.alias ? `-${option.alias}, ` : ''
  const hint = option.valueHint ?? (option.type === 'enum' ? option.options?.join('|') : undefined) ?? 'value'
  const value = option.type === 'boolean' ? '' : hint.startsWith('[') ? ` ${hint}` : ` <${hint.toLowerCase()}>`
  const fallback = option.default === undefined ? '' : ` (default: ${option.default})`
  return [`${short}--${name}${value}`, `${option.description}${fallback}`]
}

function listAliases(name: string): string[] {
  return [...COMMAND_ALIASES].filter(([, target]) => target === name).map(([alias]) => alias)
}

export function describeCommand({ name, args, maxPositionals }: Command): CommandHelp {
  const entries = Object.entries(args)
  const positionals = entries
    .filter(([, { type }]) => type === 'positional')
    .map(([key, { required, description = '' }]): HelpRow => {
      const term = maxPositionals > 1 ? `${key}...` : key
      return [required === false ? `[${term}]` : `<${term}>`, description]
    })
  return {
    description: COMMANDS[name]!.description,
    usage: ['podium', name, ...positionals.map(([term]) => term), '[options]'].join(' '),
    aliases: listAliases(name),
    positionals,
    options: entries.filter(([, { type }]) => type !== 'positional').map(entry => describeOption(...entry)),
  }
}

function wrapText(text: string, width: number): string[] {
  return text.match(new RegExp(`\\S(?:.{0,${width - 2}}\\S)?(?= |$)|\\S+`, 'g')) ?? []
}

function formatTable(title: string, rows: readonly HelpRow[]): string {
  const indent = Math.max(0, ...rows.map(([term]) => term.length)) + 4
  const lines = rows.map(
    ([term, text]) => `  ${term}`.padEnd(indent) + wrapText(text, WIDTH - indent).join(`\n${' '.repeat(indent)}`),
  )
  return rows.length > 0 ? [`${title}:`, ...lines].join('\n') : ''
}

function formatExamples(examples: readonly Example[]): string {
  return ['Examples:', ...examples.map(([command, purpose]) => `  # ${purpose}\n  ${command}`)].join('\n')
}

export function formatCommandHelp(command: Command): string {
  const { description, usage, aliases, positionals, options } = describeCommand(command)
  return [
    description,
    [`Usage: ${usage}`, ...aliases.map(alias => `Alias: podium ${alias}`)].join('\n'),
    ...command.notes.map(note => wrapText(note.replaceAll('`', ''), WIDTH).join('\n')),
    formatTable('Arguments', positionals),
    formatTable('Options', [...options, ...GLOBAL_OPTIONS.filter(([term]) => !term.endsWith('--version'))]),
    formatExamples(command.examples),
  ]
    .filter(Boolean)
    .join('\n\n')
}

export function formatMainHelp(): string {
  const rows = Object.entries(COMMANDS).map(([name, { description }]): HelpRow => [
    [name, ...listAliases(name)].join(', '),
    description,
  ])
  return [
    SUMMARY,
    'Usage: podium <command> [options]',
    formatTable('Commands', [...rows, ['help', 'Show the help of a command']]),
    formatTable('Options', GLOBAL_OPTIONS),
    formatExamples(MAIN_EXAMPLES),
    `Documentation: ${resolveProjectPath('docs/guide/getting-started.md')}`,
  ].join('\n\n')
}
