import { join } from 'node:path'
import { setImmediate } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { load, root } from '../../../../bin/load.js'

const loadSetup = name => load(`packages/cli/src/slidev/setup/${name}.ts`)

/** Running this setup has no effect, except that it imports the extension's hooks. */
async function loadTransformers() {
  const { default: setup } = await loadSetup('transformers')
  await setup()
}

/** Slidev compiles this setup and its imports with jiti. The same options give the same disk cache. */
async function compileShikiSetup() {
  const { createJiti } = await import('jiti')
  const jiti = createJiti(fileURLToPath(import.meta.resolve('@slidev/cli')), { moduleCache: false })
  await jiti.import(join(root, 'setup/shiki.ts'))
}

const STEPS = [
  () => loadSetup('preparser'),
  () => loadSetup('vite-plugins'),
  loadTransformers,
  () => import('vue/compiler-sfc'),
  compileShikiSetup,
]

/** Loads what Slidev will need for any deck, until the deck is ready. */
export async function preloadSetups(isDeckReady) {
  for (const step of STEPS) {
    // Imports can finish without a turn of the event loop, which delivers the parent's message.
    await setImmediate()
    if (isDeckReady()) return
    await step()
  }
}
