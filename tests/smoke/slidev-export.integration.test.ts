import { expect, it } from 'vitest'
import { expectSamplePdf } from './expect-sample-pdf.ts'

it('exports an article with a custom slide through Slidev', { timeout: 300_000 }, async () => {
  const pages = await expectSamplePdf('# Your turn\n\n{{ 20 + 3 }} minutes, by hand.\n')
  expect(pages[2]).toMatch(/Your turn\s+23 minutes, by hand\./)
})
