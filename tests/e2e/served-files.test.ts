/** An article in a clone, beside the author's other files. `rehearsal.test.ts` checks the same for the talk. */
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { expect, onTestFinished } from 'vitest'
import { toViteFsUrl } from '#base/paths'
import { SOURCE_CLI } from '../../packages/cli/test/run-podium.ts'
import { test } from './fixtures.ts'
import { waitForSlide } from './geometry.ts'
import { collectRefusedUrls, expectForbidden, writePrivateFiles } from './private-files.ts'
import { startTalk } from './talk-server.ts'

test('serves only the deck of an article, and what it imports', async ({ chromium }) => {
  const { folder, files } = writePrivateFiles()
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const talk = await startTalk(process.execPath, [SOURCE_CLI, 'present', join(folder, 'talk.md'), '--no-open'])
  onTestFinished(() => talk.end())

  const context = await chromium.newContext()
  onTestFinished(() => context.close())
  const refused = collectRefusedUrls(context)
  const page = await context.newPage()
  await page.goto(`${talk.url}presenter/2`)
  await page.goto(`${talk.url}2`)
  await waitForSlide(page)
  expect(refused).toEqual([])

  // The deck is in another folder, so a URL relative to it names no file.
  await expectForbidden(files.map(toViteFsUrl), talk.url)
})
