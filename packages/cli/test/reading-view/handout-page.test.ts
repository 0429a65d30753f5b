import type { PageContext } from '../../src/reading-view/page.ts'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { readMessages } from '#client/catalogs'
import { createTranslator } from '#client/translate'
import { buildReadingView } from '#compiler'
import { createBrandingAssets } from '../../src/reading-view/branding-assets.ts'
import { renderHandout } from '../../src/reading-view/handout.ts'
import { createCodeHighlighter } from '../../src/reading-view/highlight-code.ts'
import { renderReadingPage } from '../../src/reading-view/page.ts'

const around: PageContext = {
  translate: createTranslator('en', readMessages('en')),
  pictures: new Map(),
  getSlideRoute: () => undefined,
  links: {},
  exercises: new Map(),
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

it('moves command output and its explanation to the answers', async () => {
  const reading = buildReadingView(article, { file: 'a.md', highlight: await createCodeHighlighter(['console']) })
  const html = renderHandout(reading, { ...around, codeFigures: new Map([['delete', { isSession: true }]]) }, 'a4')
  const [text, answers] = html.split('class="answers"') as [string, string]
  expect(text).toContain('<b>rm a</b>')
  expect(text).not.toMatch(/Two\.|b {1,2}c/)
  expect(answers).toMatch(/How many are left\?[\s\S]*Two\.[\s\S]*b {1,2}c/)
})

it('applies the branding to the reading view and the handout', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'own-look-'))
  try {
    await writeFile(join(folder, 'font.woff2'), 'a font')
    const { style, files } = createBrandingAssets(
      { colours: ['#a4123f', '#f08aa5'], font: [{ file: './font.woff2', weight: '400' }] },
      folder,
    )
    expect([...files.keys()]).toEqual(['font.woff2'])
    const reading = buildReadingView(article, { file: 'a.md' })
    for (const html of [
      renderReadingPage(reading, { ...around, brandingCss: style }),
      renderHandout(reading, { ...around, brandingCss: style }, 'a4'),
    ]) {
      expect(html).toContain("url('font.woff2')")
      expect(html).toContain('--part-0: #a4123f')
    }
  } finally {
    await rm(folder, { recursive: true })
  }
})

it('shows the title once, keeps a partly bold sentence together, and leaves formulas unchanged', () => {
  const html = renderReadingPage(
    buildReadingView('# Files\n\n**A file** is a name with bytes.\n\nThere are $x_{k-1}$ of them.\n', { file: 'a.md' }),
    around,
  )
  expect(html.match(/>Files</g)).toHaveLength(1)
  expect(html).toContain('<p><strong>A file</strong> is a name with bytes.</p>')
  expect(/<math[\s\S]*<\/math>/.exec(html)![0]).not.toContain('<span')
})

it("shows the text above a scene, its commands, the PDF's steps and the text below it, in that order", () => {
  const source =
    '# Pods\n\n## Scale\n\nAbove.\n\n```scene\nbegin:\n- kubectl run a --image=nginx\n---\nkubectl get pods\n```\n\nBelow.\n'
  const reading = buildReadingView(source, { file: 'a.md', isPublicCommand: () => true })
  const steps = ['First', 'Between', 'Last'].map((caption, at) => ({
    caption,
    frame: { wide: '<svg width="9" height="9"></svg>' },
    altText: 'A pod',
    isPrinted: at === 1 ? undefined : (true as const),
  }))
  const pictures = new Map([['scale', { steps }]])
  const handout = renderHandout(reading, { ...around, pictures }, 'a4')
  for (const html of [handout, renderReadingPage(reading, { ...around, pictures })])
    expect(html).toMatch(/Above\..*kubectl run a.*kubectl get pods.*First.*Last.*Below\./s)
  expect(handout).not.toContain('Between')
})

it('asks once in the reading view if a caption is the question', () => {
  const source =
    '# Pods\n\n## Where? {#where}\n\n<!-- slide: question Which node? -->\n\n<!-- answer: The first. -->\n\nText.\n'
  const steps = [{ caption: 'Which node?', frame: { wide: '<svg width="9" height="9"></svg>' } }]
  const pictures = new Map([['where', { steps }]])
  const html = renderReadingPage(buildReadingView(source, { file: 'a.md' }), { ...around, pictures })
  expect(html.match(/Which node\?|The first\.|Text\./g)).toEqual(['Which node?', 'The first.', 'Text.'])
})
