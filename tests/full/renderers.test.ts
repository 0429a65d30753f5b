import { readdirSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { describe, expect, it } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import { addDeckChecksum } from '../../packages/cli/src/deck/deck-checksum.ts'
import { withTemporaryFolder } from '../../packages/cli/src/safe-write/temporary-folder.ts'
import { captureBothRenderers } from '../e2e/capture-print-view.ts'
import { joinDecks } from '../e2e/inspect-articles.ts'

/** `ARTICLES=folder` compares that folder's articles instead of the fixtures. */
const folder = process.env.ARTICLES ?? resolveProjectPath('tests/fixtures/articles')
const articles = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter(
  path => /\.mdx?$/.test(path) && path !== 'SOURCES.md',
)

/** Slidev is slow to start, so the fixtures share a deck, except the one whose headmatter sets another language. */
const JAPANESE_ARTICLE = 'scripts-of-the-world.md'
const groups = process.env.ARTICLES
  ? articles.map(article => [article])
  : [[JAPANESE_ARTICLE], articles.filter(article => article !== JAPANESE_ARTICLE)]

async function expectSamePages(options: Parameters<typeof captureBothRenderers>[0]) {
  const { renderers, actual, expected } = await captureBothRenderers(options)
  expect(renderers).toEqual(['slidev', 'prebuilt'])
  expect(actual).toEqual(expected)
}

describe('the prebuilt renderer prints the same pages as Slidev', () => {
  // tests/e2e/renderers.test.ts compares the pages of each click.
  it('for the talk', () => expectSamePages({ entry: resolveProjectPath('slides.fr.md'), dark: true }))

  it.each(groups.map(group => [group]))('for %j', group =>
    withTemporaryFolder(tmpdir(), async outDir => {
      const paths = group.map(article => join(folder, article))
      const { text, refused } = await joinDecks(paths, outDir)
      expect(refused).toEqual([])

      // Slidev would scan a deck without a checksum for UnoCSS utilities.
      const entry = join(outDir, 'all.md')
      writeFileSync(entry, addDeckChecksum(text))
      await expectSamePages({ entry })
    }),
  )
})
