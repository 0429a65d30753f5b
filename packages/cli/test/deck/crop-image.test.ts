import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { compileOutline, readCitedArticle, readOutline } from '#compiler/outline'
import { createImageLookup } from '../../src/deck/image-lookup.ts'

const folder = mkdtempSync(join(tmpdir(), 'podium-crop-'))
afterAll(() => rmSync(folder, { recursive: true }))
writeFileSync(join(folder, 'a.svg'), '<svg xmlns="http://www.w3.org/2000/svg" width="800" height="400"/>')
const { find } = createImageLookup(join(folder, 'a.md'), join(folder, 'slides.md'))

it.each([
  ['percent:50,25,50,50', 400, 200],
  ['100,50,200,100', 200, 100],
  ['pixel:700,0,900,900', 100, 400],
])('crops an image to #xywh=%s', (region, width, height) => {
  expect(find(`a.svg#xywh=${region}`)).toMatchObject({ width, height, url: expect.stringMatching(/\.png$/) })
})

it.each(['percent:100,0,10,10', '0,0,0,10', '1.2.3,0,5,5', 'left'])('shows nothing for #xywh=%s', region => {
  expect(find(`a.svg#xywh=${region}`)).toMatchObject({ isCropFailure: true })
})

it("takes a detail in an outline for the article's figure", () => {
  const options = { file: 'a.outline.md', findImage: find }
  const slide = (image: string) => `## Look\n<!-- from: "The chart rises" -->\n\n![](${image})\n\n`
  const text = `---\nsource: a.md\n---\n\n${slide('a.svg#xywh=0,0,9,9')}${slide('a.svg#xywh=9,9,9,9')}`
  const cited = readCitedArticle('# A\n\nThe chart rises.\n\n![Sales](a.svg)\n', options)
  const deck = compileOutline(readOutline(text, options.file)!, cited, options)
  expect(deck).toMatchObject({ warnings: [], notices: [], minutes: 1.5 })
  expect(deck.text).toContain('alt="Sales" width="9" height="9"')
})
