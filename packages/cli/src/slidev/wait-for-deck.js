// Loads Slidev while the parent compiles the deck. Slidev's CLI runs once the parent sends its first message.

import { once } from 'node:events'
import process from 'node:process'

async function loadSlidev() {
  let isDeckReady = false
  process.once('message', () => (isDeckReady = true))
  await import('@slidev/cli')

  // A build has no arguments yet. Its setups must wait for its folder and environment.
  if (process.argv.length <= 2) return

  const { preloadSetups } = await import('./preload-setups.js')
  // Slidev loads the same files, and reports their errors.
  await preloadSetups(() => isDeckReady).catch(() => {})
}

// Worker threads inherit this preload, but have no channel.
if (process.channel) {
  process.channel.ref()
  const [[{ args = [], cwd = '.', env }]] = await Promise.all([once(process, 'message'), loadSlidev()])
  process.channel.unref()
  // A build starts before its deck exists, so the message says what to build.
  process.argv.push(...args)
  process.chdir(cwd)
  Object.assign(process.env, env)
}
