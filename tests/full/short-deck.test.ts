import { expect, it } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import { exportWithClicks } from '../e2e/export-with-clicks.ts'
import { readSourceSlides } from '../e2e/source-slides.ts'

it('exports the short talk with a page per click', async () => {
  const entry = resolveProjectPath('slides.short.md')
  const pages = await exportWithClicks(entry, ['--lang', 'en', '--short'])

  expect(pages.length).toBeGreaterThan((await readSourceSlides(entry)).length)
})
