import type { InlineConfig } from 'vite'
import process from 'node:process'
import { build } from 'vite'

let running = 0
let before: string | undefined

/**
 * Vite's `build`, for readers whatever `NODE_ENV` says: the shell may have set it, and Vite itself does when a scene is
 * played. A page would get the slower Vue that is meant for developers, and the paths of this machine.
 */
export async function buildForReaders(config: InlineConfig): ReturnType<typeof build> {
  if (running++ === 0)
    before = process.env.NODE_ENV
  process.env.NODE_ENV = 'production'
  try {
    return await build(config)
  }
  finally {
    // Slidev's server, which this process may start, is for developers.
    if (--running === 0)
      process.env.NODE_ENV = before ?? ''
  }
}
