import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { createCanvas } from '@napi-rs/canvas'
import { expect, it } from 'vitest'
import { readDisplaySize } from '#formats/images'
import { compileArticle } from '../../src/deck/compile.ts'
import { createProject } from '../run-podium.ts'

const ARTICLE = '---\ntitle: Talk\nlang: en\n---\n\n## One\n\nText.\n\n<!-- slide: file a.slide.md -->\n'
const SVG = '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 9 9"><path id="icon" d="M0 0h9v9z"/></svg>'

async function compileSlide(slide: string, allowLeaks = false) {
  const folder = createProject({ 'talk.md': ARTICLE, 'a.slide.md': `${slide}\n`, 'a.svg': SVG })
  writeFileSync(join(folder, 'a.png'), createCanvas(40, 20).toBuffer('image/png'))
  const outDir = join(folder, 'deck')
  await compileArticle(join(folder, 'talk.md'), { outDir, allowLeaks })

  const images = readdirSync(outDir, { recursive: true, encoding: 'utf8' })
    .filter(path => /own[\\/].*\.(?:png|svg)$/.test(path))
    .map(path => readFileSync(join(outDir, path)))
  return { text: readFileSync(join(outDir, 'own', 'a.slide.md'), 'utf8'), images }
}

it.each([
  '<p class="d-none">SECRET</p>',
  '<p class=is-hidden>SECRET</p>',
  '<p style="visibility: hidden">SECRET</p>',
  '<template><p>SECRET</p></template>',
  '<img hidden src="./a.svg" alt="SECRET">',
  '<video class="hidden" poster="./a.png" />',
  '<div hidden style="background: url(./a.png)">SECRET</div>',
])('removes the text and the files of %s', async element => {
  const { text, images } = await compileSlide(`# A\n\n${element}\n\nShown.`)

  expect(text).not.toContain('SECRET')
  expect(text).toContain('Shown.')
  expect(images).toEqual([])
})

it.each([
  '[//]: # (SECRET)',
  '{# SECRET #}',
  'Text {>> SECRET <<}',
  '%%SECRET%%',
  '{{!-- SECRET --}}',
  '[SECRET]{.d-none}',
  '**Speaker notes:** SECRET',
  '- Presenter notes: SECRET',
  '<aside class="small notes">SECRET</aside>',
])('refuses %s', async marker => {
  await expect(compileSlide(`# A\n\n${marker}`)).rejects.toThrow(/a\.slide\.md:3: .*hides nothing/)
})

it("keeps Vue's and Slidev's syntax, and code", async () => {
  const slide = [
    '# A {#intro}',
    `{{ '%%a%%' }} <b :class="{ hidden: false }" title="{# a #}">100%</b>`,
    '<v-switch><template #1>One</template></v-switch>',
    '<template v-if="true">Two</template>',
    '<p class="hidden group-hover:block">Three</p>',
    '```mermaid\n%% A comment\ngraph LR\n  a --> b\n```',
    '- Item\n\n  ```vue\n  <template><p>{# a #}</p></template>\n  ```',
    '`%%a%%`',
  ].join('\n\n')

  expect((await compileSlide(slide)).text).toContain(slide)
})

it.each([
  '![Left](./a.png#xywh=0,0,10,20)',
  '<img src="a.png#xywh=percent:0,0,25,100">',
  '---\nlayout: image\nimage: ./a.png#xywh=0,0,10,20\n---\n\n# A',
  '<script setup>\nimport left from "./a.png#xywh=0,0,10,20"\n</script>',
])('publishes only the crop of %j', async slide => {
  const { text, images } = await compileSlide(slide)

  expect(text).toMatch(/\/\w{8}\.png(?!#)/)
  expect(images.map(bytes => readDisplaySize(bytes))).toMatchObject([{ width: 10, height: 20 }])
})

it.each(['./a.png#xywh=1,2', 'https://example.com/a.png#xywh=0,0,1,1'])('never publishes %s whole', async url => {
  const slide = `# A\n\n![Left](${url})`
  await expect(compileSlide(slide)).rejects.toThrow(/a\.slide\.md:3: .*can't be cropped/)

  const { text, images } = await compileSlide(slide, true)
  expect(text).not.toContain('.png')
  expect(images).toEqual([])
})

it('copies a file with another fragment', async () => {
  const { text, images } = await compileSlide('<img src="./a.svg#icon">')

  expect(text).toMatch(/"\.\/\w{8}\.svg\?no-inline#icon"/)
  expect(images).toHaveLength(1)
})
