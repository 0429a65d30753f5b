import type { ArgsDef } from 'citty'
import type { Page } from 'playwright-chromium'
import type { ExportFormat } from '../../packages/cli/src/export/exporters.ts'
import { Buffer } from 'node:buffer'
import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { basename, extname, join, resolve, sep } from 'node:path'
import process from 'node:process'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
/** One article with every privacy marker, through every real output. Private text starts with `ZQ`. */
import { loadAllCommands } from '../../packages/cli/src/command-list.ts'
import exportCommand from '../../packages/cli/src/commands/export.ts'
import { EXPORTERS, FORMAT_FLAGS, SLIDE_FORMATS } from '../../packages/cli/src/export/exporters.ts'
import { projectRoot } from '../../packages/cli/src/log/run-command.ts'
import { copyEditor } from '../../packages/cli/src/site/copy-editor.ts'
import { EDITOR_FOLDER } from '../../packages/cli/src/site/site-paths.ts'
import { readPdf } from '../../packages/cli/test/read-pdf.ts'
import { PODIUM_CLI } from '../../packages/cli/test/run-podium.ts'
import {
  BLOCK_MARKERS,
  BLOCKS,
  createArticle,
  fill,
  INLINE_MARKERS,
} from '../../packages/compiler/test/helpers/private-content.ts'
import { createNotebook } from '../../packages/formats/test/converters/helpers.ts'
import { readPptxText } from '../../packages/formats/test/pptx/read-pptx.ts'
import { launchBrowser } from './browser.ts'
import { runCommand } from './command.ts'
import { serveFolder } from './serve.ts'

/** Commands that publish an article, and are tested below. */
const PUBLISHING_COMMANDS = ['build', 'deck', 'export']
/** Commands that only the author sees, or that don't read an article. */
const OTHER_COMMANDS = [
  'check',
  'cluster',
  'import',
  'init',
  'outline',
  'present',
  'preview',
  'scenes',
  'slides',
  'recording',
  'exercises',
  'watch',
]
/** `export` flags that don't select a format. Every other boolean flag counts as a format. */
const OPTION_FLAGS = ['with-clicks', 'steps', 'dark', 'letter', 'short', 'strict', 'allow-leaks', 'download-images']
const TEXT_FILES = ['', '.html', '.js', '.css', '.json', '.svg', '.md', '.txt', '.xml', '.webmanifest']
const MEDIA_FILES = ['.woff', '.woff2', '.ttf', '.png', '.jpg', '.webp']

const RE_PRIVATE = /ZQ(?:note|hidden)\w*/gi
const blocks = Object.values(BLOCKS).filter(block => !/mermaid|#include/.test(block))
const fragments = Object.values(BLOCK_MARKERS).map(({ template, isNote }, index) => {
  const content = fill(`${BLOCKS.paragraph}\n\n${blocks[index % blocks.length]}`, 'ZQ')
  // Markers without a heading of their own need a public section to belong to.
  const fragment = `${template.startsWith('##') ? '' : `## Part ${index}\n\nText.\n\n`}${fill(template, content)}`
  return fragment.replaceAll('ZQ', isNote ? `ZQnote${index}` : `ZQhidden${index}`)
})
const inlineFragments = INLINE_MARKERS.map(marker =>
  marker.replaceAll('ZQ', /note/.test(marker) ? 'ZQnote' : 'ZQhidden'),
)
const ARTICLE = `---\nlang: en\nscript: true\n---\n\n${createArticle(
  [
    `Text ${inlineFragments.join(' text ')}.`,
    '```{r, include=FALSE}\nZQnotechunk\n```',
    '<!-- slide: file extra.slide.md -->',
    '## Spoken\n\n<!-- script: ZQnotescript -->\n\nText.',
    '## Unspoken\n\n<!-- slide: hide -->\n\n<!-- script: ZQhiddenscript -->\n\nText.',
    '## Photo\n\nMISSING_IMAGE',
    '## Exercise\n\nText.\n\n<!-- slide: hide -->',
    fill(BLOCKS.exercise, 'ZQhiddenexercise'),
    '## Diagram\n\nText.\n\n<!-- slide: break -->\n\n<!-- slide: hide start -->',
    fill(BLOCKS.diagram, 'ZQhiddendiagram'),
    '<!-- slide: hide end -->',
    '## Drawing\n\n![A pond](shown.drawing.svg)\n\n[Its file](shown.drawing.svg)',
    '<!-- slide: break -->\n\n<!-- slide: hide start -->\n\n![](secret.drawing.svg)\n\n<!-- slide: hide end -->',
    ...fragments,
  ].join('\n\n'),
).replaceAll(/ZQ(?= )/g, 'ZQnote')}`
const FILES = {
  'ponds.md': ARTICLE,
  'extra.slide.md':
    '# Your turn\n\n<!-- ZQhiddencomment -->\n\nCount.\n\n<!-- ZQnote -->\n\n' +
    '---\nhide: true\nimage: secret.svg\n---\n\n# ZQhiddenslide\n',
  'shown.drawing.svg':
    '<svg viewBox="0 0 868 330"><desc>ZQhiddendesc</desc><text id="ZQhiddenid" class="blue" x="99" y="99">Pond</text>' +
    '<use href="parts.drawing.svg#frog"/><use href="parts.drawing.svg#draft"/><use href="secret.drawing.svg#key"/></svg>',
  'parts.drawing.svg':
    '<svg><defs><text id="frog" x="400" y="200">Publicpart</text><text id="toad" x="400" y="99">ZQhiddenunused</text></defs>' +
    '<g display="none"><text id="draft" x="600" y="99">ZQhiddenlayer</text></g></svg>',
  'secret.drawing.svg':
    '<svg viewBox="0 0 868 330"><text id="key" class="blue" x="400" y="99">ZQhiddendrawing</text></svg>',
  'school.potx': 'ZQhiddentemplate',
  'secret.svg': '<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"><text>ZQhiddenimage</text></svg>',
}

const PRIVATE_CELLS = [
  { cell_type: 'markdown', source: '# Ponds\n\n## Frogs\n\nPublicafter.' },
  { cell_type: 'markdown', source: 'ZQnote', metadata: { slideshow: { slide_type: 'notes' } } },
  { cell_type: 'markdown', source: 'ZQhidden', metadata: { slideshow: { slide_type: 'skip' } } },
  { cell_type: 'code', source: 'ZQhidden', metadata: { tags: ['remove-input'] } },
]

let folder: string
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'podium-privacy-'))
  const missingImage = `![](${join(folder, 'missing.png')})`
  for (const [name, content] of Object.entries(FILES))
    await writeFile(join(folder, name), content.replace('MISSING_IMAGE', missingImage))
})
afterAll(() => rm(folder, { recursive: true, force: true }))

async function runPodium(name: string, out: string, ...flags: string[]): Promise<string> {
  const path = join(folder, out)
  // Some markers are ambiguous on purpose. What they hide must stay hidden even so.
  await runCommand(process.execPath, [
    PODIUM_CLI,
    name,
    join(folder, 'ponds.md'),
    '--out',
    path,
    '--allow-leaks',
    ...flags,
  ])
  return path
}

async function readOutput(path: string): Promise<string> {
  const text = await readText(path)
  // Also as the end of a relative path. Slidev needs the paths in a deck, which stays on the author's machine.
  const localPaths = [projectRoot, folder].map(root => resolve(root).split(sep).slice(-2).join('/'))
  if (extname(path) !== '.md')
    expect
      .soft(
        localPaths.filter(local => text.includes(local)),
        path,
      )
      .toEqual([])
  return text
}

async function readText(path: string): Promise<string> {
  const bytes = await readFile(path)
  if (extname(path) === '.pdf') return JSON.stringify(await readPdf(bytes)).replaceAll(' ', '')
  if (extname(path) === '.pptx') return readPptxText(bytes)
  expect([...TEXT_FILES, ...MEDIA_FILES], `add a reader for ${basename(path)}`).toContain(extname(path))
  return bytes.toString()
}

function expectOnlyPublic(text: string, output: string): void {
  expect.soft(text.match(RE_PRIVATE), output).toBeNull()
  expect.soft(text.includes('Publicafter'), output).toBe(true)
  expect.soft(text.includes('Publicpart'), output).toBe(true)
}

function expectNotes(text: string): void {
  expect(text.match(/ZQhidden\w*/gi)).toBeNull()
  expect(text).toContain('ZQnotescript')
  expect(text).toMatch(/ZQnote(?!script)/)
}

it('knows of every command whether it publishes the article', async () => {
  const commands = await loadAllCommands()
  expect(commands.map(({ name }) => name).sort()).toEqual([...PUBLISHING_COMMANDS, ...OTHER_COMMANDS].sort())
})

it('the Slidev file has the notes but no hidden content', async () => {
  expectNotes(await readOutput(join(await runPodium('deck', 'deck'), 'ponds.md')))
})

it('no file of the site has private content: pages, scripts, slide PDF and handouts', async () => {
  const site = await runPodium('build', 'site', '--playground')
  const entries = await readdir(site, { recursive: true, withFileTypes: true })
  const paths = entries.filter(entry => entry.isFile()).map(({ parentPath, name }) => join(parentPath, name))
  expect(paths.map(path => basename(path))).toEqual(
    expect.arrayContaining(['.nojekyll', 'slides.pdf', 'handout.pdf', expect.stringMatching(/^worker-/)]),
  )
  expect(paths.map(path => basename(path))).not.toContain('speaker-notes.pdf')
  for (const path of paths) {
    const text = await readOutput(path)
    if (path.endsWith('.pdf')) expectOnlyPublic(text, path)
    else expect.soft(text.match(RE_PRIVATE), path).toBeNull()
  }
})

const formats = Object.entries(exportCommand.args as ArgsDef)
  .filter(([flag, { type }]) => type === 'boolean' && !OPTION_FLAGS.includes(flag))
  .map(([flag]) => flag)

it.each(formats)('export --%s has only what it should', async flag => {
  const text = await readOutput(await runPodium('export', `${flag}.pdf`, `--${flag}`))
  if (EXPORTERS[flag as ExportFormat].includesNotes) expectNotes(text)
  else expectOnlyPublic(text, flag)
})

it('knows of every export format', () => {
  expect(Object.keys(EXPORTERS).sort()).toEqual([...FORMAT_FLAGS, ...Object.values(SLIDE_FORMATS)].sort())
  expect(Object.keys(SLIDE_FORMATS)).toEqual(['pdf', 'pptx', 'html', 'png', 'sheet'])
})

it('export --format pptx has no private content in any part', async () => {
  expectOnlyPublic(await readOutput(await runPodium('export', 'ponds.pptx', '--format', 'pptx')), 'pptx')
})

it('export --format html has no private content', async () => {
  expectOnlyPublic(await readOutput(await runPodium('export', 'ponds.html', '--format', 'html')), 'html')
})

// The pixels show the same print view as the PDF, whose text is checked above.
it.each([
  ['png', ['001.png', '002.png']],
  ['sheet', ['sheet-1.png']],
])('export --format %s writes only the slide images, without private metadata', async (format, images) => {
  const out = await runPodium('export', format, '--format', format, '--range', '1-2')
  const names = (await readdir(out)).sort()
  expect(names).toEqual(['.podium-manifest.json', ...images])
  for (const name of names) expect((await readOutput(join(out, name))).match(RE_PRIVATE), name).toBeNull()
})

it.each([
  ['lesson.docx', () => readFile(join(projectRoot, 'tests/fixtures/word/private.docx')), 'KEEPmovedhere'],
  ['lesson.ipynb', async () => createNotebook(PRIVATE_CELLS), 'Publicafter'],
])('the handout of %s has no private content', async (name, read, publicText) => {
  const [source, out] = [join(folder, name), join(folder, `${name}.pdf`)]
  await writeFile(source, await read())
  await runCommand(process.execPath, [PODIUM_CLI, 'export', source, '--handout', '--out', out])
  const text = await readOutput(out)
  expect(text).not.toContain('ZQ')
  expect(text).toContain(publicText)
})

async function dropArticle(page: Page): Promise<void> {
  const files = Object.entries(FILES).filter(([name]) => name === 'ponds.md' || name.endsWith('.drawing.svg'))
  const dataTransfer = await page.evaluateHandle(entries => {
    const data = new DataTransfer()
    for (const [name, text] of entries) data.items.add(new File([text], name))
    return data
  }, files)
  await page.dispatchEvent('.web-editor', 'drop', { dataTransfer })
  await page.locator('.thumb').first().waitFor()
}

it('the web editor hands out only public content unless you ask for the notes, and saves everything', async () => {
  await copyEditor(join(folder, 'editor'))
  const server = await serveFolder(join(folder, 'editor'))
  const browser = await launchBrowser()
  onTestFinished(async () => {
    await browser.close()
    await server.close()
  })
  const page = await browser.newPage({ locale: 'en' })
  const outputs: string[] = []
  page.on('download', async download => {
    const bytes = Buffer.concat(await (await download.createReadStream()).toArray())
    outputs.push(download.suggestedFilename().endsWith('.pptx') ? readPptxText(bytes) : bytes.toString())
  })
  await page.exposeFunction('recordPrint', (html: string) => outputs.push(html))
  await page.addInitScript('window.print = () => recordPrint(document.querySelector(".print").innerHTML)')
  await page.goto(`${server.url}${EDITOR_FOLDER}/`)
  await dropArticle(page)
  // One marker is ambiguous on purpose. Accepting it must unhide nothing.
  await page.getByRole('button', { name: 'Mark as public' }).click()
  await page.getByRole('alert').waitFor({ state: 'detached' })

  const menu = page.getByRole('button', { name: 'Hand out' })
  const items = menu.locator('..').locator('button:has(b)')
  await menu.click()
  const names = await items.allTextContents()
  expect(names.length).toBeGreaterThanOrEqual(3)
  for (const [index, name] of names.entries()) {
    if (!(await items.first().isVisible())) await menu.click()
    await items.nth(index).click()
    await expect.poll(() => outputs.length, { timeout: 120_000 }).toBe(1)
    if (name.startsWith('PowerPoint with speaker notes')) expectNotes(outputs.pop()!)
    else expectOnlyPublic(outputs.pop()!, name)
  }

  // Save is disabled until something changes.
  await page.locator('.thumb').nth(1).click()
  await page.getByRole('button', { name: 'Hide', exact: true }).click()
  await page.getByRole('button', { name: 'Save', exact: true }).click()
  await expect.poll(() => outputs[0]?.match(RE_PRIVATE)).toEqual(ARTICLE.match(RE_PRIVATE))
})
