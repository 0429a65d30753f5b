/** Builds and exports one article again and again. deck-inputs.test.ts tries each kind of edit on its own. */
import { randomUUID } from 'node:crypto'
import { globSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { basename, dirname, join, relative } from 'node:path'
import process from 'node:process'
import { expect, it } from 'vitest'
import { hashContent, hashFiles, listFilesRecursively } from '#base/cache'
import { shareBrowser } from '../../packages/cli/src/browser/shared-browser.ts'
import { compileArticle } from '../../packages/cli/src/deck/compile.ts'
import { exportPdf } from '../../packages/cli/src/export/pdf/export-pdf.ts'
import { readPdfText } from '../../packages/cli/src/export/pdf/read-pdf.ts'
import { CLI_CACHE_FOLDER, createProject, PODIUM_CLI, runPodium } from '../../packages/cli/test/run-podium.ts'
import { sampleCases } from '../../packages/compiler/test/sweep.ts'
import { runCommand } from './command.ts'

const ARTICLE = `---
lang: en
---

# Ponds

## Frogs

![A frog](frog.svg)

<!-- note: Oldnote -->

## Code

<<< @/count.ts

## Newts

{{#include _newts.md}}

## Toads

Oldsection is dry.

<!-- slide: text -->

Oldtext has a formula, $n^2$, by Erdős.
`

function createTalk() {
  const folder = createProject({
    // A PDF is cached by its content, so an earlier run of this test must not have printed it.
    'talk.md': `${ARTICLE}\n## Batch\n\n${randomUUID()}\n`,
    'frog.svg': '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 400 200"><text y="50">Oldimage</text></svg>',
    'count.ts': 'const Oldsnippet = 3\n',
    '_newts.md': 'Oldinclude is smooth.\n',
  })
  const edit = (name: string, from: string, to: string) =>
    writeFileSync(join(folder, name), readFileSync(join(folder, name), 'utf8').replace(from, to))
  return { folder, article: join(folder, 'talk.md'), edit }
}

/** Lists the marked words in the files, including the text of PDFs. */
async function findWords(paths: string[]): Promise<string[]> {
  const words = new Set<string>()
  for (const file of listFilesRecursively(paths)) {
    const bytes = readFileSync(file)
    const text = file.endsWith('.pdf') ? (await readPdfText(bytes)).join(' ') : bytes.toString()
    for (const [word] of text.matchAll(/(?:Old|New)(?:note|section|image|snippet|include|text)/g)) words.add(word)
  }
  return [...words].sort()
}

it('reuses a site and the exported PDF, and publishes nothing that was edited or hidden since', async () => {
  const { folder, article, edit } = createTalk()
  const site = join(folder, 'talk-site')
  const podium = (...args: string[]) => runCommand(process.execPath, [PODIUM_CLI, ...args, article])

  // Each PDF has the time at which it was printed.
  await podium('export')
  await podium('build', '--notes')
  expect(readFileSync(join(site, 'slides.pdf')).equals(readFileSync(join(folder, 'talk.pdf')))).toBe(true)
  const firstBuild = hashFiles(listFilesRecursively([site]))
  await podium('build', '--notes')
  expect(hashFiles(listFilesRecursively([site]))).toBe(firstBuild)
  expect(await findWords([site])).toEqual(['Oldimage', 'Oldinclude', 'Oldnote', 'Oldsection', 'Oldsnippet', 'Oldtext'])

  for (const name of ['frog.svg', 'count.ts', '_newts.md']) edit(name, 'Old', 'New')
  edit('talk.md', '## Toads\n', '## Toads\n\n<!-- slide: hide -->\n')
  await podium('build')
  await podium('export')
  expect(await findWords([site, join(folder, 'talk.pdf')])).toEqual(['Newimage', 'Newinclude', 'Newsnippet'])
})

/** Hashes each file of a site. A PDF has the time at which it was printed, so only its text counts. */
async function describeSite(site: string): Promise<Record<string, string>> {
  const hashes: Record<string, string> = {}
  for (const file of listFilesRecursively([site])) {
    const bytes = readFileSync(file)
    if (!file.endsWith('.podium-manifest.json'))
      hashes[relative(site, file)] = hashContent(file.endsWith('.pdf') ? (await readPdfText(bytes)).join() : bytes)
  }
  return hashes
}

it('builds only what an edit changes, and gives the same site as a clean build', { tags: 'full' }, async () => {
  const { folder, article, edit } = createTalk()
  const site = join(folder, 'talk-site')
  const listCached = () => globSync(join(CLI_CACHE_FOLDER, `builds/decks/${hashContent(article)}-*/*`))

  /** Returns the steps that ran. */
  async function build(): Promise<string[]> {
    const before = listCached()
    await runCommand(process.execPath, [PODIUM_CLI, 'build', article])
    const added = listCached().filter(entry => !before.includes(entry))
    return added.map(entry => basename(dirname(entry)).split('-')[1]!).sort()
  }

  await build()
  // No slide has a formula or an ő.
  const styles = readFileSync(globSync(join(site, 'assets/*.css'))[0]!, 'utf8')
  expect(styles).toContain('KaTeX_Main')
  expect(styles).toMatch(/U\+150-151/i)

  edit('talk.md', 'Oldsection', 'Newsection')
  edit('talk.md', '## Toads\n', '## Toads\n\n<!-- slide: hide start -->\n\nOldsection\n\n<!-- slide: hide end -->\n')
  expect(await build()).toEqual(['handout', 'pages', 'preview', 'slides'])

  edit('talk.md', 'Oldtext', 'Newtext is\nlonger, and')
  expect(await build()).toEqual(['handout', 'pages', 'preview'])

  edit('talk.md', 'Oldnote', `Newnote.\n${'Wait for an answer. '.repeat(50)}`)
  edit('talk.md', '\nOldsection', '\nOldsection\n\nOldnote')
  expect(await build()).toEqual(['pages'])
  expect(await findWords([site])).toEqual(['Newsection', 'Newtext', 'Oldimage', 'Oldinclude', 'Oldsnippet'])

  edit('talk.md', 'Newtext is', '<!-- slide: hide start -->Newtext<!-- slide: hide end --> It is')
  expect(await build()).toEqual(['handout', 'pages', 'preview'])
  expect(await findWords([site])).not.toContain('Newtext')

  const rebuilt = await describeSite(site)
  for (const path of [site, ...listCached()]) rmSync(path, { recursive: true })
  await build()
  expect(rebuilt).toEqual(await describeSite(site))
})

it('prints the PDF again after any edit, and for any other option', { tags: 'full' }, async () => {
  const { folder, article, edit } = createTalk()
  async function isPrinted(options = {}) {
    const { entry } = await compileArticle(article, { outDir: join(createProject(), 'deck') })
    let hasPrinted = false
    await exportPdf({ entry, out: join(folder, 'talk.pdf'), onStatus: () => (hasPrinted = true), ...options })
    return hasPrinted
  }

  await shareBrowser(async () => {
    expect(await isPrinted()).toBe(true)
    expect(await isPrinted()).toBe(false)

    for (const options of [
      { dark: true },
      { withClicks: true },
      { noSteps: true },
      { range: '2' },
      { address: 'https://example.org/' },
    ])
      expect(await isPrinted(options), JSON.stringify(options)).toBe(true)

    for (const name of ['frog.svg', 'count.ts', '_newts.md']) {
      edit(name, 'Old', 'New')
      expect(await isPrinted(), name).toBe(true)
    }
  })
})

it.each(
  sampleCases(
    [
      ['a custom slide', 'slide: file pod.slide.md', 'talk.md'],
      ["an outline's reading view", 'slide: scene pod-deleted', 'talk.outline.md'],
    ],
    1,
  ),
)(
  "builds %s again after an edit of a file that the project's scene imports",
  { tags: 'full' },
  async (_, directive, input) => {
    const guide = readFileSync('docs/contributing/writing-a-scene.md', 'utf8')
    const scene = /```ts\n([\s\S]+?)```/.exec(guide)![1]!.replace(/placed: 'The new pod.*/, 'placed,')
    const folder = createProject({
      'talk.md': `---\nlang: en\n---\n\n# Pods\n\n## Deleting\n\nText.\n\n<!-- ${directive} -->\n`,
      'talk.outline.md': '---\nsource: talk.md\npublishSource: true\n---\n\n## Pods come back\n\nText.\n',
      'pod.slide.md': '# Watch\n\n<Scene name="pod-deleted" />\n',
      'scenes/pod-deleted.ts': `import { placed } from '../captions.ts'\n${scene}`,
      'scenes/unfinished.ts': `${scene}\nconst =`,
    })

    for (const word of ['Oldinclude', 'Newinclude']) {
      writeFileSync(join(folder, 'captions.ts'), `export const placed = '${word}'\n`)
      const { status, stderr } = runPodium(`build ${input} -o talk-site`, folder)
      expect(status, stderr).toBe(0)
      expect(stderr).not.toContain('unfinished')
    }
    expect(await findWords([join(folder, 'talk-site')])).toEqual(['Newinclude'])
  },
)
