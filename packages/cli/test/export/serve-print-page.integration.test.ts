import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { servePrintPage } from '../../src/export/pdf/prebuilt/serve-print-page.ts'
import { createProject } from '../run-podium.ts'

it('serves the renderer, the deck and its images, and nothing else', async () => {
  const folder = createProject({ 'renderer/index.html': 'page', 'images/a.svg': 'image', 'slides.md': 'notes' })
  const { url, close } = await servePrintPage(join(folder, 'renderer'), { json: '{}', deckFolder: folder })
  onTestFinished(close)
  const read = (path: string) =>
    fetch(new URL(path, url)).then(async reply => (reply.ok ? await reply.text() : reply.status))

  expect(await Promise.all(['', 'deck.json', 'images/a.svg'].map(read))).toEqual(['page', '{}', 'image'])

  for (const path of ['/', '/deck.json', '/images/a.svg', 'slides.md', '..%2Fslides.md', 'images/..%2Fslides.md'])
    expect(await read(path), path).toBe(404)
})
