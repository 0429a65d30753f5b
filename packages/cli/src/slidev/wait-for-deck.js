// Loads Slidev while the parent compiles the deck. Slidev's CLI runs once the parent sends its first message.

import { once } from 'node:events'
import process from 'node:process'

// Worker threads inherit this preload, but have no channel.
if (process.channel) {
  process.channel.ref()
  const [[{ args = [], cwd = '.', env }]] = await Promise.all([once(process, 'message'), import('@slidev/cli')])
  process.channel.unref()
  // A build starts before its deck exists, so the message says what to build.
  process.argv.push(...args)
  process.chdir(cwd)
  Object.assign(process.env, env)
}
