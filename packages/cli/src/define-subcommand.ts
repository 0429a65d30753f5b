import type { ArgDef, ArgsDef, ParsedArgs } from 'citty'
import type { ParseArgsConfig } from 'node:util'
import { existsSync } from 'node:fs'
import process from 'node:process'
import { parseArgs } from 'node:util'
import { runCommand } from 'citty'
import { closestMatch } from 'leven'
import { UserError } from '#base/errors'
import { quoteArgument } from './format-shell-command.ts'
import { formatImportAdvice } from './import/suggest-import.ts'

interface ArgOptions {
  /** The next argument is this option's value, even if it starts with a dash. */
  allowsDash?: boolean
  /** A URL may stand in place of the path. */
  allowsUrl?: boolean
}

type CommandArgs = Record<string, ArgDef & ArgOptions>

/** Other names that people try, from Slidev, Vite and the like. */
const OPTION_ALIASES = new Map([
  ['--language', '--lang'],
  ['--out', '--output'],
  ['--out-dir', '--output'],
])

export const RE_URL = /^[a-z][a-z\d+.-]+:\/\//i
/** The `valueHint` of each option that takes a path. Every positional argument is one too. */
const PATH_HINTS = new Set(['article', 'file', 'folder', 'log', 'path'])

function findOptionsEnd(argv: string[]): number {
  return argv.includes('--') ? argv.indexOf('--') : argv.length
}

/** Resolves option aliases, and allows `--remote` without a password, even before the article. */
function normalizeArgs(argv: string[]): string[] {
  const end = findOptionsEnd(argv)
  return argv.map((token, index) => {
    if (index >= end) return token
    const [name = '', ...value] = token.split('=')
    const next = argv[index + 1]
    if (token === '--remote' && (next === undefined || next.startsWith('-') || existsSync(next))) return '--remote='
    // Node would read `-o=site` as the value `=site`.
    if (/^-[a-z]=./i.test(token)) return name + value.join('=')
    return [OPTION_ALIASES.get(name) ?? name, ...value].join('=')
  })
}

function toParseArgsOptions(args: ArgsDef): NonNullable<ParseArgsConfig['options']> {
  return Object.fromEntries(
    Object.entries(args)
      .filter(([, { type }]) => type !== 'positional')
      .map(([name, arg]) => [
        name,
        {
          type: arg.type === 'boolean' ? 'boolean' : 'string',
          ...('alias' in arg && typeof arg.alias === 'string' ? { short: arg.alias } : {}),
        },
      ]),
  )
}

/** Rewrites `--name -x` as `--name=-x` for the options with `allowsDash`, so that no parser reads the value as a flag. */
export function inlineDashValues(argv: string[], args: CommandArgs): string[] {
  const dashArgs = Object.fromEntries(Object.entries(args).filter(([, { allowsDash }]) => allowsDash))
  const { tokens } = parseArgs({ args: argv, options: toParseArgsOptions(dashArgs), strict: false, tokens: true })

  const inlined = [...argv]
  for (const token of tokens.toReversed()) {
    if (token.kind === 'option' && token.inlineValue === false)
      inlined.splice(token.index, 2, `--${token.name}=${token.value}`)
  }
  return inlined
}

function getOptionValues(argv: string[], args: ArgsDef, option: string): string[] {
  const { tokens } = parseArgs({ args: argv, options: toParseArgsOptions(args), strict: false, tokens: true })
  return tokens.flatMap(token => (token.kind === 'option' && token.name === option ? (token.value ?? []) : []))
}

/** Rejects unknown options, missing values, and missing or extra arguments. citty ignores most of those. */
function validateArgs(argv: string[], { name, args, maxPositionals }: Command): void {
  const helpHint = `Run "podium help ${name}" for usage`
  const options = toParseArgsOptions(args)
  const { tokens, positionals } = parseArgs({ args: argv, options, strict: false, tokens: true })
  for (const token of tokens) {
    if (token.kind !== 'option') continue
    const written = argv[token.index]!
    const option = [token.name, token.name.replace(/^no-/, '')].find(known => Object.hasOwn(options, known))
    if (option === undefined && /^-[^-].*\.\w+$/.test(written))
      throw new UserError(`unknown option "${written}". If it is a file, write ./${written}`)
    if (option === undefined || (option !== token.name && options[option]!.type === 'string')) {
      const closest = token.name.length > 1 && closestMatch(token.name, Object.keys(options), { maxDistance: 2 })
      throw new UserError(`unknown option "${token.rawName}". ${closest ? `Did you mean --${closest}?` : helpHint}`)
    }
    const isValueMissing = token.value === undefined || (!token.inlineValue && /^-./.test(token.value))
    if (options[option]!.type === 'string' && isValueMissing)
      throw new UserError(`${token.rawName} needs a value. ${helpHint}`)
    if (options[option]!.type === 'boolean' && token.value !== undefined)
      throw new UserError(`${token.rawName} doesn't take a value. ${helpHint}`)
  }
  const required = Object.entries(args).filter(([, arg]) => arg.type === 'positional' && arg.required !== false)
  const [missing] = required[positionals.length] ?? []
  if (missing) throw new UserError(`missing argument <${missing}>. ${helpHint}`)
  if (positionals.length > maxPositionals)
    throw new UserError(`unexpected argument "${positionals[maxPositionals]}". ${helpHint}`)
}

function describeUrlFix(url: string, kind: string): string {
  return kind === 'article' && /^https?:/i.test(url) ? formatImportAdvice(url) : 'Use a path on this computer'
}

/** Rejects a URL in place of a path, which would otherwise be reported as missing, or created as a folder. */
function assertNoUrls(argv: string[], args: CommandArgs): void {
  const { positionals } = parseArgs({ args: argv, options: toParseArgsOptions(args), strict: false })

  for (const [name, { type, valueHint = '', allowsUrl }] of Object.entries(args)) {
    if (allowsUrl || (type !== 'positional' && !PATH_HINTS.has(valueHint))) continue

    const paths = type === 'positional' ? positionals : getOptionValues(argv, args, name)
    const url = paths.find(path => RE_URL.test(path))
    if (url) throw new UserError(`${url}: this command doesn't read URLs. ${describeUrlFix(url, valueHint || name)}`)
  }
}

/** Rejects an option that npm consumed because `--` was missing. The command would silently run without it. */
function assertNoNpmOptions(args: ArgsDef): void {
  const { npm_lifecycle_event: script, ...environment } = process.env
  // A `timeout` usually comes from .npmrc.
  const names = Object.keys(args).filter(name => name !== 'timeout')
  // npm parses --lang as four short flags. The first, -l, sets `long`.
  const consumed = [...names, ...('output' in args ? ['out'] : [])].find(
    name => environment[`npm_config_${name === 'lang' ? 'long' : name.replaceAll('-', '_')}`] !== undefined,
  )
  if (script && consumed)
    throw new UserError(
      `npm didn't pass --${consumed} to Podium. Add "--": npm run ${script} ${quoteArgument('--')} --${consumed}`,
    )
}

export type Example = readonly [command: string, purpose: string]

/** A `podium` command. Each has a file in commands/ and is listed in command-list.ts. */
export interface Command {
  name: string
  /** Paragraphs for the help. Inline code is the only Markdown allowed. */
  notes: readonly string[]
  examples: readonly Example[]
  args: CommandArgs
  maxPositionals: number
  execute: (argv: string[]) => Promise<void>
}

/** What the main help needs, so that it loads no command. */
export interface CommandEntry {
  /** One line in the imperative. */
  description: string
  /** Whether it can take minutes, and so also reports a slow start. */
  isSlow?: boolean
  load: () => Promise<{ default: Command }>
}

interface CommandDefinition<T extends CommandArgs> extends Pick<Command, 'name' | 'examples'> {
  notes?: readonly string[]
  args: T
  /** Defaults to the number of positional arguments in `args`. */
  maxPositionals?: number
  /** `getValues` returns every value of a repeated option. `args` has only the last. */
  run: (args: ParsedArgs<T>, getValues: (option: keyof T & string) => string[]) => Promise<void>
}

export function defineSubcommand<const T extends CommandArgs>({ run, ...definition }: CommandDefinition<T>): Command {
  const { args } = definition
  const command: Command = {
    notes: [],
    maxPositionals: Object.values(args).filter(({ type }) => type === 'positional').length,
    ...definition,
    async execute(argv) {
      const rawArgs = normalizeArgs(inlineDashValues(argv, args))
      assertNoNpmOptions(args)
      validateArgs(rawArgs, command)
      assertNoUrls(rawArgs, args)
      const getValues = (option: string) => getOptionValues(rawArgs, args, option)
      await runCommand({ args, run: context => run(context.args, getValues) }, { rawArgs })
    },
  }
  return command
}

/** Options of the commands that compile a deck. */
export const deckArgs = {
  'article': {
    type: 'positional',
    required: false,
    description: 'Path of the article (default: the decks of your deck.config.ts, or the Kubernetes talk)',
  },
  'lang': {
    type: 'string',
    valueHint: 'code',
    description: "Language, such as fr. Selects a deck, or sets the language of an article that doesn't declare one",
  },
  'short': { type: 'boolean', description: 'Use only the slides that the deck config marks as short' },
  'minutes': {
    type: 'string',
    valueHint: 'number',
    description: 'Drop slides until the talk fits this speaking time, or else fail',
  },
  'download-images': { type: 'boolean', description: 'Save remote images in downloaded-images/ next to the article' },
  'strict': { type: 'boolean', description: 'Treat warnings as errors' },
  'allow-leaks': { type: 'boolean', description: 'Treat content that may be private as a warning, not an error' },
} as const satisfies ArgsDef

/** Options that select a real cluster and its namespaces. */
export const realClusterArgs = {
  'context': { type: 'string', valueHint: 'name', description: 'kubeconfig context (default: the current context)' },
  'namespace': {
    type: 'string',
    alias: 'n',
    valueHint: 'name',
    description: "Namespace to show (default: the context's namespace)",
  },
  'all-namespaces': { type: 'boolean', alias: 'A', description: 'Show all namespaces' },
} as const satisfies ArgsDef

/** The port of a server that listens only on the loopback interface. */
export const loopbackPortArg = {
  type: 'string',
  alias: 'p',
  valueHint: 'number',
  description: 'Port on 127.0.0.1 (default: any free port)',
} as const
