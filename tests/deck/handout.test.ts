import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { beforeAll, expect, it } from 'vitest'
import { lettersOf, readPdf } from '../../src/cli/pdf/read-pdf.ts'
import { builtSite } from './built-site.ts'
import { decksToTry, sourceSlides } from './source.ts'

/** Names in the pictures, in points. Where one line is too long for the paper, the browser makes everything smaller. */
const SMALLEST = 5.9

let site: string
beforeAll(async () => {
  site = await builtSite()
})

const handouts = decksToTry.flatMap(deck => ['handout.pdf', 'handout-letter.pdf'].map(file => ({ ...deck, file })))

it.each(handouts)(
  'the hand-out $file in $language names every slide, in type of its own size',
  async ({ language, entry, file }) => {
    const { outline, smallestType } = await readPdf(await readFile(join(site, language, file)))
    // A heading that was moved to the next page stands twice in Chromium's outline.
    const named = outline.map(({ title }) => lettersOf(title)).join('\n')
    expect(
      (await sourceSlides(entry)).map(({ title }) => title).filter(title => !named.includes(lettersOf(title))),
    ).toEqual([])
    expect(smallestType).toBeGreaterThanOrEqual(SMALLEST)
  },
)
