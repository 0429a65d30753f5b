/** The wait for the talk's first slide while every core is busy. */
import { spawn } from 'node:child_process'
import { availableParallelism } from 'node:os'
import process from 'node:process'
import { resolveProjectPath } from '../src/paths.ts'
import { measureStartup } from './dev-server.ts'

const MAX_SECONDS = 60

const busy = Array.from({ length: availableParallelism() }, () => spawn(process.execPath, ['-e', 'for (;;);']))
try {
  const args = [resolveProjectPath('bin/podium.js'), 'present', '--no-open', '--port', '3933']
  const seconds = await measureStartup({ program: process.execPath, args, env: {} })
  console.log(`First slide with every core busy: ${seconds.toFixed(1)} s, limit ${MAX_SECONDS} s`)
  if (seconds > MAX_SECONDS) process.exitCode = 1
} finally {
  busy.forEach(child => child.kill('SIGKILL'))
}
