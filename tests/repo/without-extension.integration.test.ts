import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { readPdf } from '../../packages/cli/test/read-pdf.ts'
import { EXTENSION_PACKAGES } from '../../scripts/import-rules.ts'
import { createClone, readText, runNode } from '../talk/create-clone.ts'

const ARTICLE = '---\ntitle: Tea\nlang: en\n---\n\n## Brewing\n\nUse water that has just boiled.\n'

function runPodium(clone: string, ...args: string[]) {
  const { status, stderr } = runNode(clone, 'bin/podium.js', ...args, '--quiet')
  return { status, stderr }
}

function removeExtension(folder: string): void {
  const manifest = JSON.parse(readText(folder, 'package.json'))
  Object.assign(manifest.imports, {
    '#extension': './none.ts',
    '#extension/*': './none.ts',
    '#extension/diagram.css': './none.css',
  })
  writeFileSync(join(folder, 'package.json'), JSON.stringify(manifest))
  writeFileSync(join(folder, 'none.ts'), 'export default {}\n')
  writeFileSync(join(folder, 'none.css'), '')
}

it(
  'checks, exports and builds an article without the Kubernetes code and the talk',
  { tags: 'full', timeout: 600_000 },
  async () => {
    const clone = createClone()
    const packages = [...EXTENSION_PACKAGES, 'cluster'].map(name => `packages/${name}`)
    for (const path of [...packages, 'talk', 'deck.config.ts']) rmSync(join(clone, path), { recursive: true })
    for (const folder of ['.', 'packages/cli', 'packages/client']) removeExtension(join(clone, folder))
    writeFileSync(join(clone, 'tea.md'), ARTICLE)

    for (const command of ['check', 'export', 'build'])
      expect(runPodium(clone, command, 'tea.md', '--strict'), command).toEqual({ status: 0, stderr: '' })
    expect((await readPdf(readFileSync(join(clone, 'tea.pdf')))).pages.join(' ')).toContain(
      'water that has just boiled',
    )
    expect(readText(clone, 'tea-site/read/index.html')).toContain('water that has just boiled')
    expect(existsSync(join(clone, 'tea-site/index.html'))).toBe(true)
    expect(runPodium(clone, 'check').stderr).toContain('no article given')
  },
)

it('checks an article although the talk’s config has a typo', () => {
  const clone = createClone()
  writeFileSync(join(clone, 'deck.config.ts'), 'export default defineDeks(\n')
  writeFileSync(join(clone, 'tea.md'), ARTICLE)
  expect(runPodium(clone, 'check', 'tea.md')).toEqual({ status: 0, stderr: '' })
  expect(runPodium(clone, 'check')).toMatchObject({ status: 1, stderr: expect.stringContaining('deck.config.ts') })
})
