import { appendFileSync, readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { readText, runNode } from './create-clone.ts'
import { createSmallClone, getArticlePath } from './small-talk.ts'

const ADDED_SECTIONS = `
## Flow {#flow}

\`\`\`mermaid
flowchart LR
  laptop[Laptop] --> vpn[Campus]
\`\`\`

## Draft {#draft}

\`\`\`mermaid
flowchart LR
  a[Unfinished] --> b[Diagram]
\`\`\`

## Rack {#rack}

![A rack](rack.svg)

<!-- slide: file try.slide.md -->
`

/** Compiles mine.md and its reading view. */
const SCRIPT = `
import { compileArticle } from './packages/cli/src/deck/compile.ts'
import { prepareDeckReading } from './packages/cli/src/reading-view/prepare-from-deck.ts'

const deck = await compileArticle('mine.md', { outDir: 'out' })
const { reading, files } = await prepareDeckReading(deck)
const html = reading.passages.find(({ id }) => id === 'flow').bodyHtml
console.log(JSON.stringify({ entry: deck.entry, problems: deck.problems, html, files: [...files.keys()] }))
process.exit()
`

it("shows the diagrams, images and custom slides of a clone's article", { timeout: 600_000 }, () => {
  const clone = createSmallClone()
  const write = (path: string, text: string) => writeFileSync(join(clone, path), text)
  appendFileSync(join(clone, getArticlePath('en')), ADDED_SECTIONS)
  write('talk/article/rack.svg', '<svg xmlns="http://www.w3.org/2000/svg" width="800" height="400"/>')
  write('talk/article/try.slide.md', '# Try it\n')
  write('mine.md', '---\nextends: kubernetes\nhide: [draft]\n---\n')
  write('run.mjs', SCRIPT)

  const { status, stdout, stderr } = runNode(clone, 'run.mjs')
  expect(status, stderr).toBe(0)
  const { entry, problems, html, files } = JSON.parse(stdout)
  const deck = readText(entry)
  const images = readdirSync(join(clone, 'out/images')).map(name => readText(clone, 'out/images', name))

  expect(JSON.stringify(problems)).not.toMatch(/rack|try\.slide|diagram/)
  expect(deck).toMatch(/# Flow\n[^#]*<Diagram /)
  expect(deck).toMatch(/images\/rack-.*src: .*try\.slide\.md/s)
  expect(images.join()).toContain('Campus')
  expect(images.join()).not.toContain('Unfinished')
  expect(html).not.toContain('flowchart LR')
  expect(files).toContainEqual(expect.stringMatching(/^images\/rack-/))
})
