import type { Around } from '../../src/cli/read/page.ts'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { highlighter } from '../../src/cli/read/code.ts'
import { handoutPage } from '../../src/cli/read/handout.ts'
import { ownLook } from '../../src/cli/read/own-look.ts'
import { readingPage } from '../../src/cli/read/page.ts'
import { readingOf } from '../../src/compiler/reading/reading.ts'
import { readMessages } from '../../src/locales/read.ts'
import { translator } from '../../src/locales/translate.ts'

const around: Around = {
  translate: translator('en', readMessages('en')),
  scenes: new Map(),
  drawings: new Map(),
  slideOf: () => undefined,
  links: {},
  tasks: new Map(),
}
const article = `# Files

## You delete one. How many are left? {#delete}

**Two.** The third is gone.

\`\`\`console
$ rm a
$ ls
b  c
\`\`\`
`

it('keeps what a command prints, and what that means, for the answers at the end', async () => {
  const plan = { language: 'en', slides: { delete: { component: 'TerminalSession' } } } as never
  const html = handoutPage(
    readingOf(article, { file: 'a.md', plan, highlight: await highlighter(['console']) }),
    around,
    'a4',
  )
  const [text, answers] = html.split('class="answers"') as [string, string]
  expect(text).toContain('<b>rm a</b>')
  expect(text).not.toMatch(/Two\.|b {1,2}c/)
  expect(answers).toMatch(/How many are left\?[\s\S]*Two\.[\s\S]*b {1,2}c/)
})

it('gives the page and the hand-out the colour and the fonts of the slides', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'own-look-'))
  try {
    await writeFile(join(folder, 'font.woff2'), 'a font')
    const { style, files } = ownLook(
      { colours: ['#a4123f', '#f08aa5'], font: [{ file: './font.woff2', weight: '400' }] },
      folder,
    )
    expect([...files.keys()]).toEqual(['font.woff2'])
    const reading = readingOf(article, { file: 'a.md' })
    for (const html of [
      readingPage(reading, { ...around, look: style }),
      handoutPage(reading, { ...around, look: style }, 'a4'),
    ]) {
      expect(html).toContain('url(\'font.woff2\')')
      expect(html).toContain('--part-0: #a4123f')
    }
  }
  finally {
    await rm(folder, { recursive: true })
  }
})

it('says the article\'s title once, keeps a sentence whole whose first words are bold, and leaves formulas alone', () => {
  const html = readingPage(
    readingOf('# Files\n\n**A file** is a name with bytes.\n\nThere are $x_{k-1}$ of them.\n', { file: 'a.md' }),
    around,
  )
  expect(html.match(/>Files</g)).toHaveLength(1)
  expect(html).toContain('<p><strong>A file</strong> is a name with bytes.</p>')
  expect(/<math[\s\S]*<\/math>/.exec(html)![0]).not.toContain('<span')
})
