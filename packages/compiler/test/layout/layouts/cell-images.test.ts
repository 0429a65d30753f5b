import type { CompileOptions } from '../../../index.ts'
import { expect, it } from 'vitest'
import { buildReadingView, compile } from '../../../index.ts'
import { findNodes } from '../../../src/model/tree.ts'

/** A file's name has its size, as in `a-600x400.png`. */
const options: CompileOptions = {
  file: 'a.md',
  findImage(url) {
    const [, width = 600, height = 400] = /(\d+)x(\d+)/.exec(url) ?? []
    return { url, width: Number(width), height: Number(height) }
  },
}

function publish(markdown: string) {
  const source = `# Garden\n\n## Tools\n\n${markdown}\n`
  const deck = compile(source, options)
  const page = JSON.stringify(buildReadingView(source, options).passages)
  return { ...deck, slides: deck.slides.slice(1, -1), page }
}

function listHeights(html: string): number[] {
  return Array.from(html.matchAll(/--image-height: ([\d.]+)em/g), ([, height]) => Number(height))
}

function createTable(...cells: string[]): string {
  return ['| Look | Name |', '| - | - |', ...cells.map((cell, index) => `| ${cell} | Tool ${index} |`)].join('\n')
}

const LINE = 1.15
const ROW = 3

it.each([
  ['a photo', '![](a.png)', ROW],
  ['a linked photo', '[![Spade](a.png)](https://example.org)', ROW],
  ['a photo above its caption', '![](a.png)<br>Spade', ROW],
  ['a banner', '![](a-2800x200.png)', 1],
  ['a small file', '![](a-32x32.png)', LINE],
  ['an image with a small width', '<img src="a.png" width="20">', LINE],
  ['an image with a small height', '![](a.png){height=0.2in}', LINE],
  ['an image beside text', '![](a.png) Spade', LINE],
])('keeps %s in its cell', (_, cell, height) => {
  const { slides, text, page, warnings, omitted } = publish(createTable(cell, 'none', 'none'))

  expect(slides).toMatchObject([{ layout: 'table' }])
  expect(listHeights(text)).toEqual([height])
  expect(listHeights(page)).toEqual([height])
  expect([...warnings, ...omitted]).toEqual([])
})

it.each([
  ['ticks and a single cross', ['tick', 'cross', 'tick'], LINE],
  ['photos, of which one is repeated', ['a', 'b', 'c', 'd', 'a'], ROW],
])('gives one height to a column of %s', (_, names, height) => {
  const { text } = publish(createTable(...names.map(name => `![](${name}.png)`)))
  expect(listHeights(text)).toEqual(names.map(() => height))
})

it('keeps a row of icons a table, and a row of photos a gallery', () => {
  const icons = publish('| Digs | Cuts |\n| - | - |\n| ![](a-32x32.png) | ![](b-32x32.png) |')
  const photos = publish('| Before | After |\n| - | - |\n| ![](a.png) | ![](b.png) |')

  expect(icons.slides).toMatchObject([{ layout: 'table' }])
  expect(photos.slides).toMatchObject([{ props: { gallery: 2 } }])
  expect(listHeights(photos.text + photos.page)).toEqual([])
})

it('keeps a table that has no text', () => {
  const { slides, warnings } = publish('| |\n| - |\n| ![](a.png) |\n| ![](b.png) |')

  expect(slides.map(({ body }) => findNodes(body, 'image').length)).toEqual([2])
  expect(warnings).toEqual([])
})

it('splits a table by the height of its images', () => {
  const { slides } = publish(createTable(...Array.from({ length: 8 }, (_, index) => `![](a${index}.png)`)))
  expect(slides.map(({ body }) => findNodes(body, 'image').length)).toEqual([4, 4])
})

it('shows the image of a merged cell on each slide that it spans', () => {
  const rows = '<tr><td>Spade</td></tr>'.repeat(7)
  const { slides, omitted } = publish(
    `<table><tr><th>Look</th><th>Name</th></tr><tr><td rowspan="8"><img src="a.png" alt="Shed"></td><td>Hoe</td></tr>${rows}</table>`,
  )

  expect(slides.map(({ body }) => findNodes(body, 'image').length > 0)).toEqual([true, true])
  expect(omitted).toEqual([])
})

it('keeps the image of a cell that is cut, and none in the notes', () => {
  const { text, warnings } = publish(createTable(`![Spade](a.png) ${'Dig deep. '.repeat(400)}`))

  expect(text.match(/<img/g)).toHaveLength(1)
  expect(warnings.map(({ code }) => code)).toEqual(['text-shortened'])
})

it('gives a video its own slide', () => {
  const { slides } = publish(createTable('![Digging](a.mp4)', '![](b.png)'))
  const urls = slides.map(({ body, slots }) =>
    findNodes([...body, ...slots.flatMap(({ nodes }) => nodes)], 'image').map(({ url }) => url),
  )

  expect(urls).toEqual([['b.png'], ['a.mp4']])
})
