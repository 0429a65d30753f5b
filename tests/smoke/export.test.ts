import process from 'node:process'
import { it } from 'vitest'
import { findChromium } from '../../packages/cli/src/slidev/find-chromium.ts'
import { expectSamplePdf } from './expect-sample-pdf.ts'

it('exports an article’s PDF next to it', async ({ skip }) => {
  skip(!process.env.CI && !findChromium(), 'needs Chromium')
  await expectSamplePdf()
})
