/** An author's files in a clone, which the presentation server must not serve. */
import type { BrowserContext } from 'playwright-chromium'
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from 'vitest'
import { resolveProjectPath } from '#base/paths'

const FILES = {
  'talk.md': '---\nlang: en\n---\n\n# Ponds\n\n## Frogs\n\nFrogs lay eggs. %% ZQ %%\n',
  'grades.txt': 'ZQ',
  'prod.env': 'TOKEN=ZQ',
  'marks.yaml': 'ada: ZQ',
  'marks.json': '"ZQ"',
  'notes.html': 'ZQ',
  'solve.ts': 'export default "ZQ"',
}
const QUERIES = ['', '?raw', '?import', '?import&raw', '?url', '?inline', '?vue&type=style&index=0&lang.css']

/** Returns their folder, which the caller deletes, and their paths with that of the talk's config. */
export function writePrivateFiles(): { folder: string; files: string[] } {
  const parent = resolveProjectPath('test-results')
  mkdirSync(parent, { recursive: true })
  const folder = mkdtempSync(join(parent, 'served-files-'))
  for (const [name, text] of Object.entries(FILES)) writeFileSync(join(folder, name), text)

  const files = Object.keys(FILES).map(name => join(folder, name))
  return { folder, files: [...files, resolveProjectPath('deck.config.ts')] }
}

/** Requests each path in every way that Vite can serve a file. */
export async function expectForbidden(paths: string[], serverUrl: string): Promise<void> {
  for (const path of paths.flatMap(file => QUERIES.map(query => file + query)))
    expect.soft((await fetch(new URL(path, serverUrl))).status, path).toBe(403)
}

/** Returns a list that grows by each URL that the server refuses to the context's pages. */
export function collectRefusedUrls(context: BrowserContext): string[] {
  const refused: string[] = []
  context.on('response', response => [403, 500].includes(response.status()) && refused.push(response.url()))
  return refused
}
