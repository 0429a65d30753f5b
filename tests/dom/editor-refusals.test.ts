import { expect, it, vi } from 'vitest'

vi.mock('../../packages/editor/src/worker/client.ts', () => ({ callWorker: () => new Promise(() => {}) }))

/** The editor keeps its files in modules, so each test loads it again. */
async function loadEditor() {
  vi.resetModules()
  return {
    ...(await import('../../packages/editor/src/article-state.ts')),
    ...(await import('../../packages/editor/src/open-files.ts')),
    ...(await import('../../packages/editor/src/paste.ts')),
  }
}

it('names podium import for a deck, a PDF or a page, and keeps the open article', async () => {
  const { article, openFiles, setArticle } = await loadEditor()
  setArticle({ name: 'lesson.md', text: '# Mine' })

  for (const path of ['a.pptx', 'a.PDF', 'a.html']) {
    expect(await openFiles([{ path, bytes: new Uint8Array(1) }])).toBe(false)
    expect(article).toMatchObject({ text: '# Mine', problem: { message: expect.stringContaining('podium import') } })
  }
})

it('names podium import for a pasted URL', async () => {
  const { article, isOpen, openPastedText } = await loadEditor()

  await openPastedText('https://example.org/post\n', '')

  expect(isOpen.value).toBe(false)
  expect(article.problem?.message).toContain('podium import')
})
