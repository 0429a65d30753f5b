import type { Plugin } from 'vite'
import { statSync } from 'node:fs'
import { rethrowUnlessSystemError } from '#base/errors'

/** Longer than chokidar's throttle of 50 ms. */
const RECHECK_DELAY_MS = 100

function readVersion(file: string): string | undefined {
  try {
    const { mtimeMs, size } = statSync(file)
    return `${mtimeMs}:${size}`
  } catch (error) {
    return rethrowUnlessSystemError(error)
  }
}

/**
 * Reports the changes that Vite's watcher drops: chokidar ignores a file for 50 ms after each `change` event. If an
 * editor truncates a file and writes it within that time, Vite would keep serving the empty file. chokidar's
 * `awaitWriteFinish` avoids that too, but delays every update.
 */
export function createRecheckChangesPlugin(): Plugin {
  return {
    name: 'podium:recheck-changes',
    apply: 'serve',
    configureServer({ watcher }) {
      const timers = new Map<string, NodeJS.Timeout>()

      watcher.on('change', file => {
        const reported = readVersion(file)
        const recheck = () => {
          const current = readVersion(file)
          if (current !== undefined && current !== reported) watcher.emit('change', file)
        }

        clearTimeout(timers.get(file))
        timers.set(file, setTimeout(recheck, RECHECK_DELAY_MS).unref())
      })
    },
  }
}
