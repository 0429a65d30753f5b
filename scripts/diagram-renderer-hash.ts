/** Records which version of the renderer drew the talk's diagrams. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { hashContent } from '#base/cache'
import { resolveProjectPath } from '#base/paths'
import { hashModuleGraph } from './module-graph.ts'

const HASH_FILE = resolveProjectPath('talk/diagrams/drawn/renderer-hash.txt')

/** A change in one of these modules, or in anything they import, makes every rendered SVG stale. */
const RENDERER_ENTRIES = [
  'packages/diagrams/src/mermaid/flowchart/render.ts',
  'packages/diagrams/src/mermaid/prepare-page.ts',
  'packages/diagrams/src/mermaid/sequence/draw.ts',
  'packages/diagrams/src/mermaid/sequence/parse.ts',
  'packages/diagrams/src/mermaid/portrait/render.ts',
].map(resolveProjectPath)

function hashRenderer(): string {
  const mermaid = createRequire(import.meta.url)('mermaid/package.json') as { version: string }
  return hashContent(mermaid.version + hashModuleGraph(RENDERER_ENTRIES))
}

export function hasRendererChanged(): boolean {
  return !existsSync(HASH_FILE) || readFileSync(HASH_FILE, 'utf8').trim() !== hashRenderer()
}

export function saveRendererHash(): void {
  writeFileSync(HASH_FILE, `${hashRenderer()}\n`)
}
