import { execFileSync } from 'node:child_process'
import { copyFile, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import { createNotebook, hasPandoc } from '../../formats/test/converters/helpers.ts'
import { compileArticle } from '../src/deck/compile.ts'
import { parseProblem } from '../src/log/format-problems.ts'
import { prepareDeckReading } from '../src/reading-view/prepare-from-deck.ts'

let folder: string
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'podium-import-'))
})
afterEach(async () => {
  vi.unstubAllEnvs()
  await rm(folder, { recursive: true, force: true })
})

async function compileFile(name: string, content: string | Uint8Array) {
  await writeFile(join(folder, name), content)
  const deck = await compileArticle(join(folder, name), { outDir: join(folder, 'decks') })
  return { deck, text: await readFile(deck.entry, 'utf8'), warnings: deck.warnings.join('\n') }
}

it('compiles a Word document without its private content, and writes only the deck', async () => {
  const bytes = await readFile(resolveProjectPath('tests/fixtures/word/private.docx'))
  const { deck, text, warnings } = await compileFile('my (1).docx', bytes)
  const { reading, files } = await prepareDeckReading(deck)
  expect(text + JSON.stringify(reading)).not.toContain('ZQ')
  expect(warnings).toContain(
    'my (1).docx: Hidden text in this file was left out. See “Write your answer here.” under “How many legs has a frog?”',
  )
  expect(files.size).toBe(2)
  expect(await readdir(folder)).toEqual(['decks', 'my (1).docx'])
  expect(await readFile(join(folder, 'my (1).docx'))).toEqual(bytes)
})

it('doesn’t replace a Markdown file of the same name', async () => {
  await writeFile(join(folder, 'a.md'), '# Mine')
  await writeFile(join(folder, 'a.ipynb'), createNotebook([{ cell_type: 'markdown', source: '# A' }]))
  await expect(compileArticle(join(folder, 'a.ipynb'), { outDir: folder })).rejects.toThrow(/a\.md/)
  expect(await readFile(join(folder, 'a.md'), 'utf8')).toBe('# Mine')
})

it('locates a warning by its heading', async () => {
  const notebook = createNotebook([
    { cell_type: 'markdown', source: '# A\n\n## Maps\n\n```\n# no\n```\n\n![](gone.png)' },
  ])
  expect((await compileFile('a.ipynb', notebook)).warnings).toMatch(/a\.ipynb: under "Maps": image gone\.png/)
})

it('names the cells of a notebook that a warning is about', async () => {
  const widget = {
    cell_type: 'code',
    source: 'show()',
    outputs: [{ output_type: 'display_data', data: { 'text/html': '<b>' } }],
  }
  const notebook = createNotebook([
    { cell_type: 'raw', source: '---\ntitle: A\n---' },
    widget,
    widget,
    widget,
    widget,
    widget,
  ])
  const { deck } = await compileFile('a.ipynb', notebook)
  expect(deck.warnings.map(warning => parseProblem('warning', warning))).toContainEqual({
    severity: 'warning',
    file: join(folder, 'a.ipynb'),
    message: expect.stringMatching(/^An interactive .* See cell 2, cell 3, cell 4 and 2 more places\.$/),
  })
})

it.each(['a.docx', 'a.ipynb', 'a.odt'])('refuses a damaged %s in one line', async name => {
  await expect(compileFile(name, '{"cells": 1\n')).rejects.toThrow(/^the file can't be read .*$/)
})

it.each(['a.doc', 'a.key', 'a.pdf', 'a.PPTX', 'a.html', 'a.htm'])('refuses %s, and names podium import', async name => {
  await expect(compileFile(name, 'Text')).rejects.toThrow(/^this file is not an article\. .*podium import/)
})

it.each(['a.rst', 'a.tex', 'a.rtf'])('says in one line that %s needs pandoc', async name => {
  vi.stubEnv('PATH', folder)
  await expect(compileFile(name, 'Text')).rejects.toThrow(/^\.\w+ files need pandoc: .*$/)
})

describe.skipIf(!hasPandoc)('other formats (needs pandoc)', () => {
  it('imports reStructuredText without reading other files', async () => {
    await writeFile(join(folder, 'secret.txt'), 'ZQ')
    const source = `Ponds\n=====\n\nIntro.\n\nFrogs\n-----\n\nb. One [1]\nc. Two\n\n.. ZQ comment\n\n.. include:: ${join(folder, 'secret.txt')}\n`
    const { text, warnings } = await compileFile('a; $(b).rst', source)
    expect(text).toMatch(/c\.<\/span> Two/)
    expect(text).not.toMatch(/ZQ|=====|\$1\$/)
    expect(warnings).toMatch(/pandoc.*secret\.txt/)
  })

  it('imports LaTeX, and names the commands that it left out', async () => {
    const source = String.raw`\documentclass{article}\title{Ponds}\begin{document}\maketitle
      \begin{abstract}Ponds are wet.\end{abstract}
      \section{Frogs} Area is $x^2$. % ZQ
      \note{ZQ} \unknown{a} \end{document}`
    const { deck, text, warnings } = await compileFile('a.tex', source)
    expect(deck.title).toBe('Ponds')
    expect(text).toContain('Ponds are wet.')
    expect(text).toContain('$x^2')
    expect(text + warnings).not.toContain('ZQ')
    expect(warnings).toMatch(/pandoc left out .*\\unknown/)
  })

  it('imports RTF without hidden text, deletions or cropped images', async () => {
    const image = await readFile(resolveProjectPath('tests/fixtures/image-metadata/photo.jpg'), 'hex')
    const source = String.raw`{\rtf1\ansi Frogs {\v ZQ }{\deleted ZQ }croak.\par{\pict\jpegblip\piccropl90 ${image}}\par}`
    const { text, warnings } = await compileFile('a.rtf', source)
    expect(text).toContain('Frogs croak.')
    expect(text).not.toMatch(/ZQ|<img|ffd8/)
    expect(warnings).toMatch(/Hidden text[\s\S]*cropped image/)
  })

  it.each(['odt', 'rtf'])('imports the embedded images of an .%s file, and no linked ones', async format => {
    const [photo, secret] = ['photo.jpg', 'secret.jpg'].map(name => join(folder, name)) as [string, string]
    for (const path of [photo, secret])
      await copyFile(resolveProjectPath('tests/fixtures/image-metadata/photo.jpg'), path)
    const input = `# Ponds\n\n## Frogs\n\nFrogs croak.\n\n![](${photo})\n\n## Toads\n\n![](${photo})\n`
    let bytes: Uint8Array = execFileSync('pandoc', ['--standalone', `--to=${format}`, '--output=-'], { input })
    if (format === 'odt') {
      const parts = unzipSync(bytes)
      const content = strFromU8(parts['content.xml']!).replace(/Pictures\/\w+\.jpg/, secret)
      bytes = zipSync({ ...parts, 'content.xml': strToU8(content) })
    }
    const { text, warnings } = await compileFile(`a.${format}`, bytes)
    expect(text).toContain('Frogs croak.')
    expect(text.match(/<img/g)).toHaveLength(format === 'odt' ? 1 : 2)
    expect(warnings).toEqual(format === 'odt' ? expect.stringContaining('image') : '')
  })

  it('imports OpenDocument without hidden text, comments or cropped images', async () => {
    const namespaces = ['office', 'text', 'style', 'drawing']
      .map(name => `xmlns:${name}="urn:oasis:names:tc:opendocument:xmlns:${name}:1.0"`)
      .join(' ')
    const content = `<office:document-content ${namespaces} xmlns:xlink="http://www.w3.org/1999/xlink"><office:automatic-styles>
      <style:style style:name="T1" style:family="text"><style:text-properties text:display="none"/></style:style>
      <style:style style:name="F1" style:family="graphic"><style:graphic-properties clip="rect(0cm, 0.5cm, 0cm, 0cm)"/></style:style>
      </office:automatic-styles><office:body><office:text><text:p>Frogs <text:span text:style-name="T1">ZQ</text:span>croak.<office:annotation><text:p>ZQ</text:p></office:annotation></text:p>
      <text:p><drawing:frame drawing:style-name="F1"><drawing:image xlink:href="Pictures/a.jpg"/></drawing:frame></text:p>
      </office:text></office:body></office:document-content>`
    const { text, warnings } = await compileFile(
      'a.odt',
      zipSync({
        'content.xml': strToU8(content),
        'styles.xml': strToU8(`<office:document-styles ${namespaces}/>`),
        'Pictures/a.jpg': await readFile(resolveProjectPath('tests/fixtures/image-metadata/photo.jpg')),
      }),
    )
    expect(text).toContain('Frogs croak.')
    expect(text).not.toMatch(/ZQ|<img/)
    expect(warnings).toMatch(/Hidden text[\s\S]*cropped image/)
  })
})
