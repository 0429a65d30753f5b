// @module-tag full
import type { PdfContent } from '../../packages/cli/test/read-pdf.ts'
import { spawnSync } from 'node:child_process'
import { copyFile, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import { normalizePdfText } from '../../packages/cli/src/export/pdf/read-pdf.ts'
import { readPdf } from '../../packages/cli/test/read-pdf.ts'

const DIAGRAM = `~~~mermaid
flowchart LR
  app --> cache --> db
  %% step app cache: The app asks the cache.
  %% step cache db: The cache asks the database.
  %% step db
~~~`

const ARTICLE = `---
lang: en
---

# Paper

## Chosen diagram

${DIAGRAM}

## Diagram

${DIAGRAM}

## Chosen drawing

![A cache](states.drawing.svg)

## Drawing

![A cache](states.drawing.svg)

## Watch

## Scheduler

## Loop

## Review

Go back to [the scheduler](#scheduler).
`

const SLIDES = {
  'chosen-diagram': { keyStep: 1 },
  'chosen-drawing': { keyStep: 2 },
  'drawing': { keyStep: 99 },
  'watch': { component: 'EtcdWatch', keyStep: 5 },
  'scheduler': { component: 'SchedulerDecision' },
  'loop': { component: 'ControlLoop', keyStep: 3 },
}

/** Each slide after the cover, and a text that only its key step has. */
const KEY_TEXTS = {
  'Chosen diagram': 'The app asks the cache.',
  'Diagram': 'The cache asks the database.',
  'Chosen drawing': 'Stale',
  'Drawing': 'Fresh',
  'Watch': 'and the other sleeps on',
  'Scheduler': 'writes one field',
  'Loop': 'reconciliation',
  'Review': 'Go back',
}

let folder: string

beforeAll(async () => {
  const config = { decks: [{ article: 'talk.md', language: 'en', output: 'slides.md', slides: SLIDES }] }

  folder = await mkdtemp(join(tmpdir(), 'no-steps-'))
  await writeFile(join(folder, 'talk.md'), ARTICLE)
  await writeFile(join(folder, 'deck.config.ts'), `export default ${JSON.stringify(config)}`)
  await copyFile(resolveProjectPath('tests/fixtures/renderers/states.drawing.svg'), join(folder, 'states.drawing.svg'))
})
afterAll(() => rm(folder, { recursive: true, force: true }))

async function exportWithoutSteps(renderer: string): Promise<PdfContent> {
  const args = [resolveProjectPath('bin/podium.js'), 'export', 'talk.md', '--no-steps', '--range', '2-9', '--strict']
  const env = { ...process.env, PODIUM_RENDERER: renderer }

  const { status, stderr } = spawnSync(process.execPath, args, { cwd: folder, env, encoding: 'utf8' })
  expect(status, stderr).toBe(0)

  return readPdf(await readFile(join(folder, 'talk.pdf')))
}

it.each(['prebuilt', 'slidev'])('prints only the key step of each slide with the %s renderer', async renderer => {
  const { pages, outline, links } = await exportWithoutSteps(renderer)
  const titles = Object.keys(KEY_TEXTS)

  expect(pages.map(normalizePdfText)).toEqual(
    Object.values(KEY_TEXTS).map(text => expect.stringContaining(normalizePdfText(text))),
  )
  expect(pages.join(' ')).not.toMatch(/step \d+ of/)
  expect(outline).toMatchObject(titles.map((title, page) => ({ title, page })))
  expect(links.at(-1)?.page).toBe(titles.indexOf('Scheduler'))
})
