import type { ChildProcess } from 'node:child_process'
import { spawnSync } from 'node:child_process'
import process from 'node:process'
import { rethrowUnlessSystemError } from '#base/errors'

/** Except on Windows, the child must have been started with `detached`, which gives it a process group of its own. */
export function killProcessTree({ pid }: ChildProcess, signal: NodeJS.Signals): void {
  if (pid === undefined) return
  try {
    if (process.platform === 'win32') spawnSync('taskkill', ['/pid', String(pid), '/t', '/f'], { stdio: 'ignore' })
    else process.kill(-pid, signal)
  } catch (error) {
    rethrowUnlessSystemError(error)
  }
}
