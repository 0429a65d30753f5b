import type { ChildProcess } from 'node:child_process'
import { spawn } from 'node:child_process'
import { stripVTControlCharacters } from 'node:util'
import { projectRoot } from '../../src/cli/command.ts'
import { npmEnvironment } from './command.ts'

/**
 * How long a page of a talk may take on a machine that has other work, in ms: its server makes it as it is asked for.
 */
export const PATIENCE = 240_000

/** A program that shows slides. */
export interface Talk {
  child: ChildProcess
  /** address of the first slide, as it printed it */
  url: string
  /** all that it has written so far, without colours */
  output: () => string
  /** ends it as Ctrl-C would, and waits for it */
  end: () => Promise<void>
}

async function end(child: ChildProcess): Promise<void> {
  if (child.exitCode === null && child.signalCode === null) {
    const ended = new Promise(resolve => child.on('close', resolve))
    child.kill('SIGINT')
    await ended
  }
}

/**
 * Starts a program in the project's folder and waits until it prints where it serves.
 * @throws Error with all that it wrote if it ends before
 */
export async function startTalk(program: string, args: string[], environment: NodeJS.ProcessEnv = {}): Promise<Talk> {
  const child = spawn(program, args, {
    cwd: projectRoot,
    env: { ...npmEnvironment(), ...environment },
    stdio: ['ignore', 'pipe', 'pipe'],
  })
  let written = ''
  const output = () => stripVTControlCharacters(written)
  const url = await new Promise<string>((resolve, reject) => {
    const read = (chunk: unknown) => {
      written += chunk
      const printed = /public slide show\s+>\s+(http:\/\/localhost:\d+\/)/.exec(output())
      if (printed)
        resolve(printed[1]!)
    }
    child.stdout.on('data', read)
    child.stderr.on('data', read)
    child.on('error', reject).on('close', code => reject(new Error(`ended with ${code} before it served:\n${written}`)))
  })
  return { child, url, output, end: () => end(child) }
}
