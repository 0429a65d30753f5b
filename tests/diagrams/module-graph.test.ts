import { mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { listTransitiveImports } from '../../packages/cli/src/evaluate/list-imports.ts'
import { hashModuleGraph } from '../../scripts/module-graph.ts'

function createProject(files: Record<string, string>): string {
  const root = realpathSync(mkdtempSync(join(tmpdir(), 'podium-module-graph-')))
  onTestFinished(() => rmSync(root, { recursive: true }))
  for (const [name, text] of Object.entries(files)) writeFileSync(join(root, name), text)
  return root
}

it('follows relative, subpath and dynamic imports through cycles, and skips types and packages', () => {
  const root = createProject({
    'package.json': '{ "imports": { "#shared": "./shared.ts" } }',
    'entry.ts': 'import "vue"; import type { T } from "./types.ts"; export { a } from "./a.ts"',
    'a.ts': 'import "./entry.ts"; import "#shared"; export const a = () => import("./data.json")',
    'shared.ts': '// import "./comment.ts"',
    'data.json': '{}',
  })
  const names = listTransitiveImports([join(root, 'entry.ts')]).map(file => basename(file))
  expect(names).toEqual(['entry.ts', 'a.ts', 'shared.ts', 'data.json'])
})

it('changes the hash when imported code changes, but not for comments or formatting', () => {
  const hash = (code: string) => {
    const root = createProject({ 'entry.ts': 'import "./a.ts"', 'a.ts': code })
    return hashModuleGraph([join(root, 'entry.ts')])
  }
  const original = hash('export const a = ["x", 1]')
  expect(hash("/** Comment. */\r\nexport const a = [\r\n  'x',\r\n  (1),\r\n];")).toBe(original)
  expect(hash('export const a = ["x", 2]')).not.toBe(original)
})
