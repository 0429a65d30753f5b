import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { createFile, createSlide } from '../../formats/test/pptx/create-slides.ts'
import exportCommand from '../src/commands/export.ts'
import { getImageNames } from '../src/export/export-png.ts'
import { EXPORTERS } from '../src/export/exporters.ts'

function createArticle(): string {
  const folder = mkdtempSync(join(tmpdir(), 'podium-formats-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  writeFileSync(join(folder, 'talk.md'), '---\ntitle: Talk\nlang: en\n---\n\n## One\n\nFirst.\n')
  return join(folder, 'talk.md')
}

it.each([
  ['--format key', 'invalid --format "key". Use one of: pdf, pptx, html, png, sheet'],
  ['--format pptx --handout', "--handout doesn't work with the pptx format"],
  ['--no-steps -c', "--no-steps doesn't work with --with-clicks"],
  ['--no-steps --handout', "--no-steps doesn't work with --handout"],
  ['--no-steps -o talk.html', "--no-steps doesn't work with the html format"],
  ['--format png --notes', "--notes doesn't work with the png format"],
  ['--handout -o talk.pptx', "--handout doesn't work with the pptx format"],
  ['--template school.potx', '--template works only with PowerPoint'],
  ['--format pptx --dark --template school.potx', "--dark doesn't work with --template"],
  ['--format pptx --template missing.potx', 'missing.potx: no such file'],
])('rejects %s', async (flags, message) => {
  await expect(exportCommand.execute([createArticle(), ...flags.split(' ')])).rejects.toThrow(message)
})

it('asks for notes in a PowerPoint file only with --notes', async () => {
  const article = createArticle()
  const write = vi.spyOn(EXPORTERS.pptx, 'write').mockResolvedValue('')
  onTestFinished(() => write.mockRestore())
  await exportCommand.execute([article, '--format', 'pptx'])
  await exportCommand.execute([article, '--format', 'pptx', '--notes'])
  const path = article.replace(/md$/, 'pptx')
  expect(write.mock.calls.map(([, out, { notes }]) => [out, notes])).toEqual([
    [path, false],
    [path, true],
  ])
})

it.each([
  ['-o slides.PPTX', 'pptx'],
  ['-o slides.pdf', 'slides'],
  ['-o slides.v2', 'slides'],
  ['-o slides.pptx --format pdf', 'slides'],
] as const)('takes the format of %s from --format, or else from the extension', async (flags, format) => {
  const article = createArticle()
  const write = vi.spyOn(EXPORTERS[format], 'write').mockResolvedValue('')
  onTestFinished(() => write.mockRestore())
  await exportCommand.execute([article, ...flags.split(' ').map(flag => flag.replace('slides', `${article}-slides`))])
  expect(write).toHaveBeenCalledOnce()
})

it('fails on a warning of the exporter only with --strict', async () => {
  const write = vi.spyOn(EXPORTERS.slides, 'write').mockImplementation(async (_deck, _path, { onWarning }) => {
    onWarning?.('talk.pdf may be incomplete')
    return ''
  })
  onTestFinished(() => write.mockRestore())
  await exportCommand.execute([createArticle()])
  await expect(exportCommand.execute([createArticle(), '--strict'])).rejects.toThrow('1 warning')
})

it.each([
  ['pptx', 'talk.pptx', 'refusing to overwrite'],
  ['html', 'talk.html', 'refusing to overwrite'],
  ['png', 'talk-png', 'this is a file'],
])("--format %s doesn't replace the user's %s", async (format, name, message) => {
  const article = createArticle()
  const path = join(article, '..', name)
  writeFileSync(path, 'mine')
  await expect(exportCommand.execute([article, '--format', format])).rejects.toThrow(message)
  expect(readFileSync(path, 'utf8')).toBe('mine')
})

it('never overwrites the template, even if it is an unedited export', async () => {
  const article = createArticle()
  const path = article.replace(/md$/, 'pptx')
  const bytes = createFile(createSlide())
  writeFileSync(path, bytes)

  const exporting = exportCommand.execute([article, '--format', 'pptx', '--template', path])
  await expect(exporting).rejects.toThrow('refusing to overwrite an input file')
  expect(readFileSync(path).equals(bytes)).toBe(true)
})

it('names a template that it cannot read', async () => {
  const article = createArticle()
  const exporting = exportCommand.execute([article, '--format', 'pptx', '--template', article])
  await expect(exporting).rejects.toThrow(`${article}: the template is damaged, or not a PowerPoint file`)
})

it('names images after their slide and step', () => {
  expect(getImageNames([1, 7, 7, 12])).toEqual(['001.png', '007-01.png', '007-02.png', '012.png'])
})
