import { spawn } from 'node:child_process'
import { delimiter, join } from 'node:path'
import process from 'node:process'
import { projectRoot } from '../../packages/cli/src/log/run-command.ts'

interface CommandResult {
  code: number | null
  stdout: string
  stderr: string
}

/** The environment of an npm script, with `node_modules/.bin` first in `PATH`. */
export function getNpmEnvironment(): NodeJS.ProcessEnv {
  return { ...process.env, PATH: [join(projectRoot, 'node_modules', '.bin'), process.env.PATH].join(delimiter) }
}

/** Runs a command in the project root like an npm script, and waits for it to exit. */
export async function spawnCommand(program: string, args: string[]): Promise<CommandResult> {
  const child = spawn(program, args, { cwd: projectRoot, env: getNpmEnvironment(), stdio: ['ignore', 'pipe', 'pipe'] })
  const result: CommandResult = { code: null, stdout: '', stderr: '' }
  child.stdout.on('data', chunk => (result.stdout += chunk))
  child.stderr.on('data', chunk => (result.stderr += chunk))
  result.code = await new Promise((end, reject) => child.on('error', reject).on('close', end))
  return result
}

/**
 * Runs a command that must succeed, and returns its standard output.
 * @throws {Error} with the command's output if it fails
 */
export async function runCommand(program: string, args: string[]): Promise<string> {
  const { code, stdout, stderr } = await spawnCommand(program, args)
  if (code !== 0) throw new Error(`${program} ${args.join(' ')} ended with ${code}:\n${stdout}${stderr}`)
  return stdout
}
