import { appendFileSync } from 'node:fs'
import { join } from 'node:path'
import { listFilesRecursively } from '#base/cache'
import { listTransitiveImports } from '../../packages/cli/src/evaluate/list-imports.ts'

/** Makes an installed package's sources throw in Node, which must run only the bundle. Browsers can still run them. */
export function forbidSources(root: string): void {
  const sources = listFilesRecursively(['deck.config.ts', 'packages', 'talk'].map(path => join(root, path)))
  // Slidev loads this setup file in the browser too, so it can't import the bundle.
  const allowed = listTransitiveImports([join(root, 'setup/shiki.ts')])
  for (const file of sources.filter(file => /(?<!\.d)\.ts$/.test(file) && !allowed.includes(file)))
    appendFileSync(file, `\nif (globalThis.process?.pid) throw new Error('Node loaded a source file')\n`)
}
