import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { EXPORTERS } from '../../src/build/exporters.ts'
import { getImageNames } from '../../src/build/slide-export/export-png.ts'
import exportCommand from '../../src/cli/commands/export.ts'

function createArticle(): string {
  const folder = mkdtempSync(join(tmpdir(), 'podium-formats-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  writeFileSync(join(folder, 'talk.md'), '---\ntitle: Talk\nlang: en\n---\n\n## One\n\nFirst.\n')
  return join(folder, 'talk.md')
}

it.each([
  ['--format key', 'invalid --format "key". Use one of: pdf, pptx, png, sheet'],
  ['--format pptx --handout', "--handout doesn't work with --format pptx"],
  ['--format png --notes', "--notes doesn't work with --format png"],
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
  ['pptx', 'talk.pptx', 'refusing to overwrite'],
  ['png', 'talk-png', 'this is a file'],
])("--format %s doesn't replace the user's %s", async (format, name, message) => {
  const article = createArticle()
  const path = join(article, '..', name)
  writeFileSync(path, 'mine')
  await expect(exportCommand.execute([article, '--format', format])).rejects.toThrow(message)
  expect(readFileSync(path, 'utf8')).toBe('mine')
})

it('names images after their slide and step', () => {
  expect(getImageNames([1, 7, 7, 12])).toEqual(['001.png', '007-01.png', '007-02.png', '012.png'])
})
