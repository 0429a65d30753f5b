import { parse } from '@slidev/parser'
import { expect, it, onTestFinished, vi } from 'vitest'
import setupPreparser from '../../src/slidev/setup/preparser.ts'

async function readEditorSetting(headmatter: { editor?: boolean }): Promise<unknown> {
  const extensions = await setupPreparser({ filepath: '/talk/slides.md', headmatter, mode: 'dev' })
  const { slides } = await parse(`---\n${JSON.stringify(headmatter)}\n---\n\n# Cover\n`, 'slides.md', extensions)
  return slides[0]!.frontmatter.editor
}

it('keeps the side editor off, and says so once if the deck asks for it', async () => {
  const log = vi.spyOn(console, 'error').mockImplementation(() => {})
  onTestFinished(() => log.mockRestore())

  expect(await readEditorSetting({})).toBe(false)
  expect(log).not.toHaveBeenCalled()

  expect(await readEditorSetting({ editor: true })).toBe(false)
  await readEditorSetting({ editor: true })
  expect(log.mock.calls).toEqual([[expect.stringContaining('slides.md: note: "editor: true" is ignored')]])
})
