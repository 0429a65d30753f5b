import process from 'node:process'
import { UserError } from '#base/errors'
import { isCommand, loadCommand } from './command-list.ts'
import { inlineDashValues } from './define-subcommand.ts'
import { formatCommandHelp, formatMainHelp } from './help.ts'
import { formatError } from './log/format-error.ts'
import { runAndReport } from './log/run-command.ts'
import { readPackageJson } from './package-json.ts'

/** Removes the global flags, which may come before or after the command. */
function extractGlobalFlags(argv: string[]) {
  const end = argv.includes('--') ? argv.indexOf('--') : argv.length
  let args = argv.slice(0, end)
  const take = (...flags: string[]) => {
    const isPresent = args.some(arg => flags.includes(arg))
    args = args.filter(arg => !flags.includes(arg))
    return isPresent
  }
  const flags = {
    debug: take('--debug'),
    quiet: take('--quiet', '-q'),
    help: take('--help', '-h'),
    version: take('--version', '-v', '-V'),
  }
  return { ...flags, args: [...args, ...argv.slice(end)] }
}

/** Only the command knows whether `-h` is a flag, or the value of the option before it. */
async function inlineCommandValues(argv: string[]): Promise<string[]> {
  const { args, quiet } = extractGlobalFlags(argv)
  const [name = ''] = args
  return isCommand(name) ? inlineDashValues(argv, (await loadCommand(name, { quiet })).args) : argv
}

async function printHelp(name: string | undefined): Promise<void> {
  const isMain = name === undefined || name === 'help'
  console.log(isMain ? formatMainHelp() : formatCommandHelp(await loadCommand(name)))
}

// Covers errors in event handlers and timers, and unhandled rejections.
process.on('uncaughtException', error => {
  console.error(formatError(error))
  process.exit(1)
})

await runAndReport(async () => {
  const argv = process.argv.slice(2)
  // Set first, because the command may fail to load.
  if (extractGlobalFlags(argv).debug) process.env.PODIUM_DEBUG = '1'

  const { quiet, help, version, args } = extractGlobalFlags(await inlineCommandValues(argv))
  const [name, ...rest] = args
  if (quiet) process.env.PODIUM_QUIET = '1'
  if (name?.startsWith('-')) throw new UserError(`unknown option "${name}". Usage: podium <command> [options]`)
  if (version) return console.log(readPackageJson().version)
  if (name === 'help') return printHelp(rest[0])
  if (help || name === undefined) return printHelp(name)
  await (await loadCommand(name)).execute(rest)
})
