import { Buffer } from 'node:buffer'
import { mkdirSync, readdirSync, readFileSync, truncateSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { strToU8, zipSync } from 'fflate'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import { createNotebook, hasPandoc } from '../../../formats/test/converters/helpers.ts'
import { loadCommand } from '../../src/command-list.ts'
import { compileArticle } from '../../src/deck/compile.ts'
import { listTransitiveImports } from '../../src/evaluate/list-imports.ts'
import { planOutput, writeOutput } from '../../src/import/import-output.ts'
import { importToMarkdown } from '../../src/import/import-to-markdown.ts'
import { reportImport } from '../../src/import/report-import.ts'
import { createProject, readProject, runPodium, SOURCE_CLI } from '../run-podium.ts'

const PNG = readFileSync(resolveProjectPath('tests/fixtures/articles/red.png'))
const WORD = readFileSync(resolveProjectPath('tests/fixtures/word/private.docx'))

const createLesson = (source: string) => createNotebook([{ cell_type: 'markdown', source }])
const listFiles = (folder: string): string[] => Object.keys(readProject(folder)).sort()

function captureSummary(): () => string {
  const log = vi.spyOn(console, 'log').mockImplementation(() => {})
  onTestFinished(() => log.mockRestore())
  return () => log.mock.calls.join('\n')
}

async function runImport(source: string, output?: string): Promise<string> {
  const readSummary = captureSummary()
  await importToMarkdown(source, { output, downloadImages: false })
  return readSummary()
}

async function compileSlides(article: string): Promise<{ slides: string; warnings: string[] }> {
  const { entry, warnings } = await compileArticle(article, { outDir: createProject() })
  return { slides: readFileSync(entry, 'utf8'), warnings }
}

describe('podium import', () => {
  it.each(['Leçon (1).DOCX', 'Leçon (1).pdf'])('converts a Word document named %s', async name => {
    const folder = createProject()
    writeFileSync(join(folder, name), WORD)

    const summary = await runImport(join(folder, name))
    const { slides, warnings } = await compileSlides(join(folder, 'Leçon (1).md'))

    expect(readdirSync(folder).sort()).toEqual([name, 'Leçon (1).md', 'Leçon-1-images'].sort())
    expect(readProject(folder)['Leçon (1).md']).not.toContain('ZQ')
    expect(slides).toMatch(/images\/image-1-\w+\.\w+/)
    expect(warnings.join('\n')).not.toContain('not found')
    expect(summary).toContain('Hidden text in this file was left out')
    expect(summary).toMatch(/npx podium present '.*Leçon \(1\)\.md'$/)
  })

  it('takes the images along to another folder, and leaves code and comments alone', async () => {
    const kept = '`![](a.png)` <!-- <img src="a.png"> --> ![](gone.png) ![](https://example.org/b.png)'
    const data = `data:image/png;base64,${PNG.toString('base64')}`
    const source = `# A\n\n![x](a.png "T") <img width=9 src='a.png'> ![y][r] ![z](${data})\n\n${kept}\n\n[r]: a.png`
    const folder = createProject({ 'a.ipynb': createLesson(source) })
    writeFileSync(join(folder, 'a.png'), PNG)

    const summary = await runImport(join(folder, 'a.ipynb'), join(folder, 'new/talks'))
    const markdown = readProject(folder)['new/talks/a.md']

    expect(listFiles(join(folder, 'new/talks'))).toEqual(['a-images/image-1.png', 'a.md'])
    expect(markdown).toContain('![x](a-images/image-1.png "T") <img width=9 src="a-images/image-1.png">')
    expect(markdown).toContain('![z](a-images/image-1.png)')
    expect(markdown).toContain('[r]: a-images/image-1.png')
    expect(markdown).toContain(kept)
    expect(summary).toMatch(/missing or unreadable[\s\S]*--download-images/)
  })

  it.runIf(hasPandoc)("resolves LaTeX's includes and figures (needs pandoc)", async () => {
    const folder = createProject({
      'src/a.tex': String.raw`\documentclass{article}\graphicspath{{figures/}}\begin{document}\input{one}\end{document}`,
      'src/one.tex': '\\section{Tides}\nThe sea rises.\n\n\\includegraphics[width=2cm]{sea}\n',
      'src/figures/sea.png': '',
    })
    writeFileSync(join(folder, 'src/figures/sea.png'), PNG)
    const output = join(createProject(), 'tides.md')

    await runImport(join(folder, 'src/a.tex'), output)
    const { slides } = await compileSlides(output)

    expect(slides).toContain('The sea rises.')
    expect(slides).toMatch(/images\/image-1-\w+\.png/)
  })

  it('splits a result of over 1 MB', { tags: 'full' }, async () => {
    const chapters = ['One', 'Two', 'Three'].map(name => `## ${name}\n\n${`${'word '.repeat(800)}\n\n`.repeat(100)}`)
    const folder = createProject({ 'a.ipynb': createLesson(`# Book\n\n${chapters.join('')}`) })

    await runImport(join(folder, 'a.ipynb'))

    expect(listFiles(folder)).toEqual(['a-part-1.md', 'a-part-2.md', 'a.ipynb'])
    expect(readProject(folder)['a-part-2.md']).toMatch(/^---\ntitle: Book \(2\/2\)\n---\n\n## Three\n/)
  })

  it.each(['a.md', 'a-images/mine.png', 'a-part-1.md'])('stops before it reads anything if %s exists', async taken => {
    const files = { 'a.pdf': '%PDF-1.7 damaged', [taken]: 'Mine' }
    const folder = createProject(files)

    await expect(runImport(join(folder, 'a.pdf'))).rejects.toThrow(/already exists\. Move it/)
    expect(readProject(folder)).toEqual(files)
  })

  it('keeps a file that appears during the import, and writes nothing', () => {
    const folder = createProject()
    const output = planOutput(join(folder, 'a.pdf'), undefined)
    writeFileSync(output.file, 'Mine')

    const write = () => writeOutput(output, new Map([[output.file, 'New']]), createProject({ 'image-1.png': '' }))

    expect(write).toThrow('already exists')
    expect(readProject(folder)).toEqual({ 'a.md': 'Mine' })
  })

  it('removes what it has written if a later file fails', () => {
    const folder = createProject()
    const output = planOutput('a.pdf', join(folder, 'new/a.md'))
    const articles = new Map([output.file, join(folder, 'missing/b.md')].map(path => [path, 'New']))

    expect(() => writeOutput(output, articles, createProject({ 'image-1.png': '' }))).toThrow('ENOENT')
    expect(readdirSync(folder)).toEqual([])
  })

  it.each<[string, string | Uint8Array, string]>([
    ['a.pdf', '', 'the file is empty'],
    ['a.pdf', '<!doctype html>Log in', 'this is a web page, not a .pdf file'],
    ['a.pptx', 'Text', 'this is not a valid .pptx file'],
    ['a.pptx', Buffer.from('d0cf11e0a1b11ae1', 'hex'), 'a password or an old Office format'],
    ['a.PPT', Buffer.from('d0cf11e0a1b11ae1', 'hex'), 'save it as .pptx'],
    ['a.key', zipSync({ 'Index/Slide.iwa': strToU8('a') }), 'save it as .pptx'],
    ['a.odp', zipSync({ 'content.xml': strToU8('a') }), 'save it as .pptx'],
    ['a.doc', 'Text', 'save it as .docx'],
    ['a.md', '# A', 'already an article'],
    ['a.png', PNG, 'Use a .pptx, .pdf, .html'],
    ['a.ipynb', '{"cells": 1', "the file can't be read"],
    ['a.ipynb', createLesson(''), 'no visible text'],
  ])('refuses %s in one line, and leaves nothing behind (%#)', async (name, content, cause) => {
    const folder = createProject()
    writeFileSync(join(folder, name), content)

    const error = await runImport(join(folder, name), join(folder, 'new/b.md')).catch(({ message }) => message)

    expect(error).toContain(`${name}: `)
    expect(error).toContain(cause)
    expect(error).not.toContain('\n')
    expect(readdirSync(folder)).toEqual([name])
  })

  it('refuses a folder, a missing file, a huge file, other URLs and another output format', async () => {
    const folder = createProject({ 'huge.pdf': '%PDF-1.7', 'a.ipynb': createLesson('# A') })
    mkdirSync(join(folder, 'folder.pdf'))
    truncateSync(join(folder, 'huge.pdf'), 500_000_001)

    await expect(runImport(join(folder, 'folder.pdf'))).rejects.toThrow('this is a folder')
    await expect(runImport(join(folder, 'gone.pdf'))).rejects.toThrow('file not found')
    await expect(runImport(join(folder, 'huge.pdf'))).rejects.toThrow('larger than 500 MB')
    await expect(runImport('http://page.invalid/')).rejects.toThrow('Try https:')
    await expect(runImport('file:///a.pdf')).rejects.toThrow("Use the file's path")
    await expect(runImport(join(folder, 'a.ipynb'), join(folder, 'a.pdf'))).rejects.toThrow('End the name with .md')
  })

  it.each([
    ['https://example.org/blog/why-tides/index.html?a=1#b', 'why-tides.md'],
    ['https://example.org/wiki/Mar%C3%A9e_(mer)', 'Marée-mer.md'],
    ['https://example.org/..%2F..%2F.profile', 'profile.md'],
    ['https://example.org', 'example-org.md'],
  ])('names %s %s', (url, name) => {
    expect(planOutput(new URL(url), undefined).file).toBe(name)
  })

  it('lists omissions by kind, with ranges', () => {
    const readSummary = captureSummary()
    const omissions = new Map([
      ['covered text', new Set([9, 3, 2, 4])],
      ['a video', new Set([1])],
      ['comments', new Set<number>()],
    ])

    reportImport({ files: ['-a.md'], imageFolder: 'a-images', imageCount: 0, omissions, unit: 'slide' })

    expect(readSummary()).toContain('  - slides 2-4, 9: covered text\n  - slide 1: a video\n  - comments\n')
    expect(readSummary()).toMatch(/present \.\/-a\.md$/)
  })

  it.each(['export a.pdf', 'check .'])('is suggested by "podium %s"', command => {
    const folder = createProject({ 'a.pdf': '%PDF-1.7', 'index.md': '---\nlessons: [a.pdf]\n---\n\n# Course' })

    expect(runPodium(command, folder)).toMatchObject({
      status: 1,
      stderr: expect.stringContaining('podium import a.pdf'),
    })
  })

  it('loads each reader on demand', () => {
    const commands = resolveProjectPath('packages/cli/src/commands')
    const entries = readdirSync(commands).map(name => join(commands, name))

    const loaded = listTransitiveImports([SOURCE_CLI, ...entries], { skipDynamic: true })

    expect(loaded).toContain(resolveProjectPath('packages/cli/src/import/import-to-markdown.ts'))
    expect(loaded.filter(file => /(?:import|converters)[\\/](?:pdf|web|powerpoint)[\\/]/.test(file))).toEqual([])
  })

  it.each(['a.pptx', 'a.HTML', 'https://example.org/post'])('is suggested for "podium %s"', async name => {
    await expect(loadCommand(name)).rejects.toThrow(/podium import '?(?:a\.|https:)/)
  })
})
