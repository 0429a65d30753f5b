// @module-tag full
import { mkdtempDisposable, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import { startPrintServer } from '../../packages/cli/src/slidev/print-server.ts'

const HEADMATTER = `---
theme: none
fonts: { provider: none }
addons: [${JSON.stringify(resolveProjectPath('packages/unfold'))}]
---
`
const FLOW = 'flowchart LR\n  a --> b\n  b --> c'
const PIE = 'pie\n  "Dogs" : 3'

/** The deck's own Vite cache, which other servers don't clear. */
const VITE_CONFIG = "export default { cacheDir: 'node_modules/.vite' }\n"

const RE_DIAGRAM_FILE = /\b(?:UnfoldingDiagram|Mermaid)\.vue/
const RE_SOURCE_MAP = /\/\/# sourceMappingURL=.*/

const createFence = (code: string, info = 'mermaid', marks = '```') => `${marks}${info}\n${code}\n${marks}`
const prefixLines = (text: string, prefix: string) => text.replace(/^/gm, prefix)
const findDiagramFile = (module: string) => RE_DIAGRAM_FILE.exec(module)?.[0]

/** Returns the module that Slidev compiles from each slide. */
async function compileSlides(slides: Record<string, string>): Promise<Record<string, string>> {
  await using folder = await mkdtempDisposable(join(tmpdir(), 'podium-unfold-'))
  const entry = join(folder.path, 'slides.md')
  await writeFile(entry, `${HEADMATTER}\n${Object.values(slides).join('\n\n---\n\n')}\n`)
  await writeFile(join(folder.path, 'flow.mmd'), FLOW)
  await writeFile(join(folder.path, 'vite.config.mjs'), VITE_CONFIG)

  const server = await startPrintServer(entry)
  try {
    const modules: Record<string, string> = {}
    for (const [index, name] of Object.keys(slides).entries()) {
      const response = await fetch(new URL(`/slides.md__slidev_${index + 1}.md?import`, server.url('')))
      modules[name] = (await response.text()).replace(RE_SOURCE_MAP, '')
    }
    return modules
  } finally {
    await server.close()
  }
}

it('takes every fence that can unfold before Slidev does, and leaves the others to it', async () => {
  const modules = await compileSlides({
    backticks: createFence(FLOW),
    tildes: createFence(FLOW, 'mermaid {2|3}', '~~~'),
    list: `- Steps\n\n${prefixLines(createFence(FLOW), '  ')}`,
    quote: prefixLines(createFence(FLOW), '> '),
    snippet: '<<< @/flow.mmd mermaid',
    pie: createFence(PIE, 'mermaid {all} {scale: 0.8}'),
    invalid: createFence('flowchart LR\n  a -->'),
    example: createFence(createFence(FLOW), 'text', '````'),
  })

  expect(Object.entries(modules).map(([name, module]) => [name, findDiagramFile(module)])).toEqual([
    ['backticks', 'UnfoldingDiagram.vue'],
    ['tildes', 'UnfoldingDiagram.vue'],
    ['list', 'UnfoldingDiagram.vue'],
    ['quote', 'UnfoldingDiagram.vue'],
    ['snippet', 'UnfoldingDiagram.vue'],
    ['pie', 'Mermaid.vue'],
    ['invalid', 'Mermaid.vue'],
    ['example', undefined],
  ])
  expect(modules.pie).toContain('scale: 0.8')
  expect(modules.example).toContain('```mermaid')
})

it('turns on Slidev’s Mermaid addon for fences that Slidev doesn’t detect', async () => {
  const { quote } = await compileSlides({ quote: prefixLines(createFence(PIE), '> ') })
  expect(findDiagramFile(quote!)).toBe('Mermaid.vue')
})
