import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { compileArticle } from '../../packages/cli/src/deck/compile.ts'
import { exportPng } from '../../packages/cli/src/export/export-png.ts'
import { exportPdf } from '../../packages/cli/src/export/pdf/export-pdf.ts'
import { readPdfText } from '../../packages/cli/src/export/pdf/read-pdf.ts'

const LONG_TITLE =
  'Content debt: what it is, where to find it, and how to prevent it in the first place, by anyone who writes'
const ARTICLE = `---
title: Debt
lang: en
---

## ${LONG_TITLE}

### Short

Few words.

### A query

\`\`\`mermaid
sequenceDiagram
  participant API@{ "type": "boundary" } as Public gateway
  API->>DB: Query
\`\`\`
`

let folder: string
let entry: string
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'podium-export-'))
  await writeFile(join(folder, 'talk.md'), ARTICLE)
  entry = (await compileArticle(join(folder, 'talk.md'), { outDir: join(folder, 'deck') })).entry
})
afterAll(() => rm(folder, { recursive: true, force: true }))

/** Exports the deck with other content in place of the paragraph. */
async function exportWith(content: string) {
  const [variant, out] = [join(folder, 'deck/variant.md'), join(folder, 'talk.pdf')]
  await writeFile(variant, (await readFile(entry, 'utf8')).replace('Few words.', content))
  const warnings: string[] = []
  await exportPdf({ entry: variant, out, onWarning: warning => warnings.push(warning) })
  return { warnings, text: (await readPdfText(await readFile(out))).join(' ') }
}

it(
  'finds nothing missing with text that ends in an ellipsis or is in closed details, or a Mermaid shape that has a shadow',
  { tags: 'full' },
  async () => {
    const style = 'width: 200px; overflow: hidden; white-space: nowrap; text-overflow: ellipsis'
    const details = '<details><summary>Hint</summary>Nobody prints these folded words</details>'
    const { warnings, text } = await exportWith(`<div style="${style}">${LONG_TITLE}</div>${details}`)
    expect(warnings).toEqual([])
    expect(text).toContain('Public gateway')
  },
)

it('writes the PDF and warns if text is missing from it or runs over the edge', async () => {
  const filtered = '<div style="filter: blur(1px)">Chromium prints these words as an image</div>'
  const { warnings, text } = await exportWith(`${filtered}<div style="position: absolute; top: 900px">Too low</div>`)
  expect(warnings).toEqual([
    expect.stringMatching(/^talk\.md:\d+: slide \d is cut off at "Too low"/),
    expect.stringMatching(/^talk\.pdf may be incomplete: .* words are missing/),
  ])
  expect(text).toContain('Debt')
})

it('reports each error on a slide with its number', { tags: 'full' }, async () => {
  const out = join(folder, 'errors.pdf')
  const slides = [
    '<Scene name="missing" />',
    '<Diagram name="missing" />',
    '<script setup>\nconst Broken = () => { throw new Error("No data") }\n</script>\n\n<Broken />',
    '<p role="alert">Not an error</p>',
  ]
  await writeFile(join(folder, 'errors.slide.md'), slides.join('\n\n---\n\n'))
  await writeFile(join(folder, 'errors.md'), '# Errors\n\n## A\n\nText.\n\n<!-- slide: file errors.slide.md -->\n')
  const deck = await compileArticle(join(folder, 'errors.md'), { outDir: join(folder, 'errors') })

  const warnings: string[] = []
  const exporting = exportPdf({ entry: deck.entry, out, onWarning: warning => warnings.push(warning) })

  await expect(exporting).rejects.toThrow('No data')
  expect(warnings).toEqual([
    expect.stringMatching(/^errors\.md:\d+: slide 3 has an error: .*missing/),
    expect.stringContaining('slide 4 has an error: No drawing named missing'),
    expect.stringContaining('slide 5 has an error: Error: No data'),
  ])
})

it("keeps other slides' images and edited images when it exports a range", async () => {
  const out = join(folder, 'images')
  await exportPng({ entry, out, range: '1-2' })
  await writeFile(join(out, '002.png'), 'edited')
  await exportPng({ entry, out, range: '2' })
  expect((await readdir(out)).sort()).toEqual(['.podium-manifest.json', '001.png', '002.backup.png', '002.png'])
  expect(await readFile(join(out, '002.backup.png'), 'utf8')).toBe('edited')
  // The image that stayed is still Podium's to replace.
  await expect(exportPng({ entry, out, range: '1' })).resolves.toBe(1)
})

it('numbers equations across slides', async () => {
  const article = join(folder, 'equations.md')
  const out = join(folder, 'equations.pdf')
  const createSection = (name: string) => `## ${name}\n\n$$\n\\begin{equation}x = y\\end{equation}\n$$\n`
  await writeFile(article, ['---\nlang: en\n---', ...['First', 'Second'].map(createSection)].join('\n'))

  const deck = await compileArticle(article, { outDir: join(folder, 'equations') })
  await exportPdf({ entry: deck.entry, out })

  const pages = await readPdfText(await readFile(out))
  expect(pages.flatMap(text => text.replaceAll(' ', '').match(/\(\d\)/g) ?? [])).toEqual(['(1)', '(2)'])
})
