// @module-tag full
import { readFile, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { toViteFsUrl } from '#base/paths'
import { launchBrowser } from './browser.ts'
import { presentArticle } from './present-article.ts'
import { PAGE_LOAD_TIMEOUT } from './talk-server.ts'

const ARTICLE = '# Talk\n\n## One\n\nFirst sentence.\n\n<!-- slide: file a.slide.md -->\n'
const FILES = {
  'a.slide.md': `---\nslidevRoot: true\nlayout: boxed\n---\n\n<script setup>\nimport Sum from './Sum.vue'\n</script>\n\n<Badge /><Sum />\n`,
  'Sum.vue': '<template><p id="imported" class="pl-1px">Sum</p></template>',
  'components/Badge.vue': '<template><p id="badge" class="pl-2px">Badge</p></template>',
  'components/Unused.vue': '<template>Unused</template>',
  'layouts/boxed.vue': '<template><div id="boxed" class="slidev-layout"><slot /></div></template>',
  'style.css': '#boxed { @apply pl-3px; }',
  'global-top.vue': '<template><p id="top" class="pl-4px">Top</p></template>',
  'draft.md': '# Draft',
}

it('presents the files of a root as they change, serves no others, and styles a hand-edited deck', async () => {
  // Slidev serves the parent of the deck's folder. As with `podium present`, that must not be the article's.
  const talk = await presentArticle(ARTICLE, FILES, 'temporary/deck')
  onTestFinished(talk.end)
  const browser = await launchBrowser()
  onTestFinished(() => browser.close())
  const page = await talk.open(await browser.newContext(), '3')
  const waitForPadding = (id: string, pixels: number) =>
    page.waitForFunction(
      ({ id, pixels }) => {
        const element = document.getElementById(id)
        return element && getComputedStyle(element).paddingLeft === `${pixels}px`
      },
      { id, pixels },
      { timeout: PAGE_LOAD_TIMEOUT },
    )

  for (const [index, id] of ['imported', 'badge', 'boxed', 'top'].entries()) await waitForPadding(id, index + 1)

  const privateFiles = ['components/Unused.vue', 'draft.md'].map(name => toViteFsUrl(join(talk.folder, name)))
  for (const url of ['/components/Unused.ts', ...privateFiles])
    expect(await page.evaluate(async url => (await fetch(url)).status, url), url).toBe(403)

  await writeFile(
    join(talk.folder, 'components/Badge.vue'),
    '<template><p id="badge" class="pl-5px"><BadgeText /></p></template>',
  )
  await waitForPadding('badge', 5)
  await writeFile(join(talk.folder, 'style.css'), '#boxed { @apply pl-7px; }')
  await waitForPadding('boxed', 7)

  await writeFile(
    join(talk.folder, 'components/BadgeText.vue'),
    '<template><b id="late" class="pl-6px">Late</b></template>',
  )
  await rm(join(talk.folder, 'global-top.vue'))
  await talk.save(`${ARTICLE}\n`)
  await waitForPadding('late', 6)
  await page.waitForSelector('#top', { state: 'detached', timeout: PAGE_LOAD_TIMEOUT })

  // The page has just reloaded, and Vite doesn't update a slide that is still loading.
  await page.keyboard.press('ArrowLeft')
  await page.getByText('First sentence.').waitFor({ timeout: PAGE_LOAD_TIMEOUT })
  const deck = join(talk.folder, 'temporary/deck/article.md')
  await writeFile(
    deck,
    (await readFile(deck, 'utf8')).replace('First sentence.', '<b id="hand" class="pl-37px">Hand</b>'),
  )
  await waitForPadding('hand', 37)
})
