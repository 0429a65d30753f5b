// Preloaded into a command, which then kills itself at KILL_PHASE. A signal from the test could arrive too late.
import { subscribe } from 'node:diagnostics_channel'
import fs from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import { join } from 'node:path'
import process from 'node:process'

const kill = () => process.kill(process.pid, 'SIGKILL')
const isDraft = path => String(path).startsWith(join(process.cwd(), '.making-'))

const PHASES = {
  /** The draft's folder has been created. */
  preparing() {
    const { mkdtemp } = fs.promises
    fs.promises.mkdtemp = (prefix, options) => mkdtemp(prefix, options).finally(() => isDraft(prefix) && kill())
  },

  /** The browser requests its first page. */
  rendering() {
    subscribe('http.server.request.start', kill)
  },

  /** The draft is complete, and about to replace the output. */
  replacing() {
    const { renameSync } = fs
    fs.renameSync = (from, to) => (isDraft(from) === isDraft(to) ? renameSync(from, to) : kill())
  },
}

PHASES[process.env.KILL_PHASE]?.()
syncBuiltinESMExports()

// Child processes inherit `--import`.
delete process.env.KILL_PHASE
