/** The presentation server in a clone, where Podium's folder also has the author's files. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import process from 'node:process'
import { parseSync } from '@slidev/parser'
import { expect, onTestFinished } from 'vitest'
import { projectRoot, resolveProjectPath, toViteFsUrl } from '#base/paths'
import { SOURCE_CLI } from '../../packages/cli/test/run-podium.ts'
import { test } from './fixtures.ts'
import { waitForSlide } from './geometry.ts'
import { PAGE_LOAD_TIMEOUT, startTalk } from './talk-server.ts'

const FILES = {
  'talk.md': '---\nlang: en\n---\n\n# Ponds\n\n## Frogs\n\nFrogs lay eggs. %% ZQ %%\n',
  'grades.txt': 'ZQ',
  'prod.env': 'TOKEN=ZQ',
  'marks.yaml': 'ada: ZQ',
  'marks.json': '"ZQ"',
  'notes.html': 'ZQ',
  'solve.ts': 'export default "ZQ"',
}
const QUERIES = ['', '?raw', '?import', '?import&raw', '?url', '?inline', '?vue&type=style&index=0&lang.css']

function writePrivateFiles(): string {
  const parent = resolveProjectPath('test-results')
  mkdirSync(parent, { recursive: true })
  const folder = mkdtempSync(join(parent, 'served-files-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  for (const [name, text] of Object.entries(FILES)) writeFileSync(join(folder, name), text)
  return folder
}

test.for(['an article', 'the talk'])('serves only the deck of %s, and what it imports', async (kind, { chromium }) => {
  const folder = writePrivateFiles()
  const isTalk = kind === 'the talk'
  const article = isTalk ? [] : [join(folder, 'talk.md')]
  const talk = await startTalk(process.execPath, [SOURCE_CLI, 'present', ...article, '--no-open'])
  onTestFinished(() => talk.end())

  const page = await chromium.newPage()
  onTestFinished(() => page.close())
  const refused: string[] = []
  page.on('response', response => [403, 500].includes(response.status()) && refused.push(response.url()))
  await page.goto(`${talk.url}presenter/2`, { timeout: PAGE_LOAD_TIMEOUT })
  await page.goto(`${talk.url}2`, { timeout: PAGE_LOAD_TIMEOUT })
  await waitForSlide(page)
  expect(refused).toEqual([])

  // The talk's slides import diagrams and scenes from the clone.
  const deck = isTalk ? readFileSync(resolveProjectPath('slides.md'), 'utf8') : ''
  for (const { index, content } of parseSync(deck, 'slides.md').slides) {
    if (!/<Diagram |<Scene /.test(content)) continue
    expect((await fetch(`${talk.url}slides.md__slidev_${index + 1}.md?import`)).status).toBe(200)
  }

  const files = [...Object.keys(FILES).map(name => join(folder, name)), resolveProjectPath('deck.config.ts')]
  // An article's deck is in another folder, so a URL relative to it names no file.
  const paths = files.flatMap(file => [toViteFsUrl(file), ...(isTalk ? [`/${relative(projectRoot, file)}`] : [])])
  for (const path of paths.flatMap(file => QUERIES.map(query => file + query)))
    expect.soft((await fetch(new URL(path, talk.url))).status, path).toBe(403)
})
