import { copyFile, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import { compileArticle } from '../../packages/cli/src/deck/compile.ts'
import { exportPdf } from '../../packages/cli/src/export/pdf/export-pdf.ts'
import { readPdf } from '../../packages/cli/test/read-pdf.ts'
import { sampleCases } from '../../packages/compiler/test/sweep.ts'
import { captureBothRenderers, capturePrintView } from './capture-print-view.ts'

let folder: string
let entry: string

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'renderers-'))
  const font = '@fontsource-variable/jetbrains-mono/files/jetbrains-mono-latin-wght-normal.woff2'
  await copyFile(createRequire(import.meta.url).resolve(font), join(folder, 'mono.woff2'))
  await copyFile(resolveProjectPath('tests/fixtures/articles/red.png'), join(folder, 'red.png'))
  await copyFile(resolveProjectPath('tests/fixtures/renderers/every-feature.md'), join(folder, 'talk.md'))
  for (const name of ['states.drawing.svg', 'stack.drawing.svg'])
    await copyFile(resolveProjectPath(`tests/fixtures/renderers/${name}`), join(folder, name))
  const deck = await compileArticle(join(folder, 'talk.md'), { outDir: join(folder, 'deck') })
  expect(deck.warnings).toEqual([expect.stringContaining('text colour is not kept exactly')])
  entry = deck.entry
})
afterAll(() => rm(folder, { recursive: true, force: true }))

describe('the prebuilt renderer', () => {
  it.each(
    sampleCases<[string, object]>(
      [
        ['one page per slide', {}],
        ['one dark page per click', { withClicks: true, dark: true }],
      ],
      1,
    ),
  )('shows the same text, structure and pixels as Slidev, with %s', async (_, options) => {
    const { renderers, actual, expected } = await captureBothRenderers({ entry, ...options })
    expect(renderers).toEqual(['slidev', 'prebuilt'])
    expect(expected.pages.length).toBeGreaterThan(18)
    expect(actual).toEqual(expected)
  })

  // This is the process's second deck, so it also fails if Slidev keeps using the first one's folder.
  it('leaves a deck with a hand-written slide to Slidev', { tags: 'full' }, async () => {
    await writeFile(join(folder, 'sum.slide.md'), '# The sum is {{ 20 + 22 }}\n')
    await writeFile(
      join(folder, 'own.md'),
      '# Own\n\n## Sum\n\n<!-- slide: file sum.slide.md -->\n\nAdd them.\n\n## Flow\n\n```mermaid\ngraph LR\n  Twenty --> Sum\n```\n',
    )
    const deck = await compileArticle(join(folder, 'own.md'), { outDir: join(folder, 'own-deck') })
    const { renderer, pages } = await capturePrintView({ entry: deck.entry })
    expect(renderer).toBe('slidev')
    expect(pages.map(({ text }) => text).join()).toContain('Twenty')
    expect(pages.map(({ title }) => title)).toContain('The sum is 42')
  })
})

it('prints a range with Slidev, without a blank page for the slides after it', { tags: 'full' }, async () => {
  const out = join(folder, 'range.pdf')
  await exportPdf({ entry, out, range: '2-3', forceSlidev: true })

  expect((await readPdf(await readFile(out))).pages).toHaveLength(2)
})
