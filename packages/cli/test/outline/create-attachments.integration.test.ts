import type { Attachment } from '../../src/outline/attachments/create-attachments.ts'
import { Buffer } from 'node:buffer'
import { readdirSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { join } from 'node:path'
import { createCanvas, loadImage } from '@napi-rs/canvas'
import { imageSize } from 'image-size'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { loadCitedArticle } from '../../src/deck/cited-article.ts'
import { compileSources } from '../../src/deck/compile-sources.ts'
import { loadDeckSources } from '../../src/deck/load-deck-sources.ts'
import { createAttachments } from '../../src/outline/attachments/create-attachments.ts'
import { startLocalServer } from '../../src/server/local-server.ts'
import { createProject, readProject } from '../run-podium.ts'

const RED = 0xff0000ff
const BLUE = 0x0000ffff
const WHITE = 0xffffffff

/** The right half is transparent. */
function createSvg(fill: string, width = 400): string {
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="200"><rect width="50%" height="200" fill="${fill}"/></svg>`
}

function locate(folder: string, name: string) {
  return { article: name, path: join(folder, name) }
}

async function readPixels({ data }: Attachment): Promise<number[]> {
  const image = await loadImage(Buffer.from(data))
  const context = createCanvas(image.width, image.height).getContext('2d')
  context.drawImage(image, 0, 0)

  const pixels = Buffer.from(context.getImageData(0, 0, image.width, image.height).data)
  return Array.from({ length: pixels.length / 4 }, (_, index) => pixels.readUInt32BE(index * 4))
}

async function listColours(attachment: Attachment): Promise<number[]> {
  return [...new Set(await readPixels(attachment))]
}

describe('createAttachments', () => {
  it('has the public pixels of each image, once', async () => {
    const paths = ['wide.svg', './wide.svg', 'broken.png', 'red.svg#xywh=percent:60,0,40,100', 'a.drawing.svg']
    const images = paths.map(path => `![Chart](${path})`).join('\n\n')
    const folder = createProject({
      'post.md': `# Post\n\n${images}\n\n## Secret\n\n<!-- slide: hide -->\n\n![](red.svg)\n`,
      'wide.svg': createSvg('blue', 3200),
      'red.svg': createSvg('red'),
      'a.drawing.svg': '<svg viewBox="0 0 868 330"><text x="99" y="99">Cache</text></svg>',
    })
    const png = await createCanvas(300, 300).encode('png')
    writeFileSync(join(folder, 'broken.png'), png.fill(7, 24, 29))

    const { attachments, omitted } = await createAttachments(await loadCitedArticle(locate(folder, 'post.md')))

    expect(attachments.map(({ name }) => name)).toEqual(['figure-1.png', 'figure-2.png', 'figure-3.png'])
    expect(attachments[2]!.description).toBe("the article's image a.drawing.svg")
    expect(omitted).toEqual(["broken.png (can't be decoded)"])
    expect(imageSize(attachments[0]!.data)).toMatchObject({ width: 1600, height: 100 })
    expect(await listColours(attachments[0]!)).toEqual([BLUE, WHITE])
    expect(await listColours(attachments[1]!)).toEqual([WHITE])
  })

  it('makes room for the selected slides, and renders them from memory without a network', async () => {
    const names = Array.from({ length: 21 }, (_, index) => `${index + 1}.svg`)
    const folder = createProject({
      ...Object.fromEntries(names.map(name => [name, createSvg('blue')])),
      'red.svg': createSvg('red'),
      'post.md': `# Post\n\n${names.map(name => `![Chart](${name})`).join('\n\n')}\n`,
      'post.outline.md': '---\nsource: post.md\n---\n\n## A\n\n![](red.svg)\n\n## B\n\n![](1.svg)\n\n## C\n\nREMOTE\n',
    })
    const parent = createProject()
    const outDir = join(parent, 'deck')
    const sources = await loadDeckSources(locate(folder, 'post.outline.md'))
    const compiled = await compileSources(sources, join(outDir, 'slides.md'), { outDir, check: true })
    rmSync(sources.path)
    const files = readProject(folder)

    const onRequest = vi.fn()
    const server = createServer((_, response) => response.end()).on('request', onRequest)
    const { url, close } = await startLocalServer(server, { base: '/' })
    onTestFinished(close)
    compiled.deck.text = compiled.deck.text.replaceAll('REMOTE', `![](${url}a.png)`)

    const numbers = new Map([0, 2, 3].map(index => [index, index + 5]))
    const { attachments, omitted } = await createAttachments(sources.cited!, { compiled, numbers })

    expect(attachments).toHaveLength(20)
    expect(attachments[19]).toMatchObject({ name: 'slides-1.png', description: 'slides 5, 7 and 8' })
    expect(omitted).toEqual(['20.svg (more than 20 images)', '21.svg (more than 20 images)'])

    const colours = await listColours(attachments[19]!)
    expect(colours).toContain(BLUE)
    expect(colours).not.toContain(RED)

    const few = await createAttachments(sources.cited!, { compiled, numbers }, { maxImages: 2 })
    expect(few.attachments.map(({ name }) => name)).toEqual(['figure-1.jpg', 'slides-1.png'])
    expect(few.attachments[0]!.description).toMatch(/A is 1\.svg, .*F is 6\.svg$/)
    expect(few.omitted[0]).toBe('7.svg (more than 2 images)')

    expect(onRequest).not.toHaveBeenCalled()
    expect(readProject(folder)).toEqual(files)
    expect(readdirSync(parent)).toEqual([])
  })

  it('adds one image of the classes in three themes, if the figures leave room', { tags: 'full' }, async () => {
    const folder = createProject({ 'post.md': '# Post\n\n![Chart](red.svg)\n', 'red.svg': createSvg('red') })
    const article = await loadCitedArticle(locate(folder, 'post.md'))

    const full = await createAttachments(article, undefined, { withClasses: true, maxImages: 1 })
    expect(full.attachments.map(({ name }) => name)).toEqual(['figure-1.png'])

    const { attachments } = await createAttachments(article, undefined, { withClasses: true, maxImages: 2 })
    expect(attachments.map(({ name }) => name)).toEqual(['figure-1.png', 'classes.png'])

    const pixels = await readPixels(attachments[1]!)
    const { width } = imageSize(attachments[1]!.data)
    const backgrounds = [300, 900, 1500].map(y => pixels[y * width + 20])
    expect(new Set(backgrounds).size).toBe(3)
  })

  it("shows a slide's first step once, and keeps its page before a removal", async () => {
    const clicks = [['0'], ['0', '1', '2'], ['0-0', '1'], ['0', '1-1', '2']]
    const slides = clicks.map((ranges, index) => {
      const boxes = ranges.map(
        (range, x) => `<rect class="box" data-click="${range}" x="${x * 99}" width="80" height="80"/>`,
      )
      const name = `${index}.drawing.svg`
      return `## Boxes\n\n![Boxes](${name})\n\n\`\`\`svg [${name}]\n<svg viewBox="0 0 868 330">${boxes.join('')}</svg>\n\`\`\``
    })
    const folder = createProject({
      'post.md': '# Post\n\nText\n',
      'post.outline.md': ['---\nsource: post.md\n---', ...slides].join('\n\n'),
    })
    const outDir = join(createProject(), 'deck')
    const sources = await loadDeckSources(locate(folder, 'post.outline.md'))
    const compiled = await compileSources(sources, join(outDir, 'slides.md'), { outDir, check: true })

    const numbers = new Map([1, 2, 3, 4].map(index => [index, index + 1]))
    const { attachments } = await createAttachments(sources.cited!, { compiled, numbers })

    const grids = attachments.map(({ description, data }) => {
      const { width, height } = imageSize(data)
      return `${description}: ${width > 1100 ? 2 : 1} × ${Math.round(height / 550)}`
    })
    expect(grids).toEqual(['slide 2: 1 × 1', 'slide 3: 2 × 1', 'slide 4: 2 × 1', 'slide 5: 2 × 2'])
  })
})
