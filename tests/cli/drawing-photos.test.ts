import { Buffer } from 'node:buffer'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { compileArticle } from '../../packages/cli/src/deck/compile.ts'
import { prepareDeckReading } from '../../packages/cli/src/reading-view/prepare-from-deck.ts'
import { createProject, readProject } from '../../packages/cli/test/run-podium.ts'
import { compileDrawing } from '../../packages/diagrams/src/drawings/compile-drawing.ts'
import { printPublicDrawing } from '../../packages/diagrams/test/drawings/draw.ts'
import { InputFiles } from '../../packages/editor/src/worker/input-files.ts'

const createImage = (label: string) =>
  `<svg xmlns="http://www.w3.org/2000/svg" width="600" height="400"><text fill="red">${label}</text></svg>`
const place = (href: string, rest = '') => `<image href="${href}" width="300" height="200" ${rest}/>`
const wrap = (body: string) => `<svg viewBox="0 0 868 330">${body}</svg>`
const findPhoto = (href: string) =>
  href.startsWith('scan.jpg') ? { url: './images/scan-1.jpg', width: 600, height: 400 } : undefined

const ARTICLE = '---\nlang: en\n---\n\n# Scans\n\n## Bones\n\nBones block the rays.\n\n![A hand](scan.svg)\n\n'
const SLIDE = '## Bones block the rays\n\n<!-- from: Bones block the rays -->\n\n![Bones](a.drawing.svg)\n\n'
const OUTLINE = `---\nsource: talk.md\n---\n\n${SLIDE}`

async function compileProject(entry: string, files: Record<string, string>) {
  const images = { 'scan.svg': createImage('ZQ-hand'), 'secret.svg': createImage('ZQ-secret') }
  const folder = createProject({ 'talk.md': ARTICLE, ...images, ...files })
  const deck = await compileArticle(join(folder, entry), { outDir: join(folder, 'out') })
  return { deck, output: Object.values(readProject(join(folder, 'out'))).join() }
}

it('publishes a photo and its crop as two files, and counts it as shown', async () => {
  const svg = wrap(place('scan.svg#xywh=0,0,300,200') + place('./scan.svg', 'x="400" data-click="1"'))
  const { deck, output } = await compileProject('talk.outline.md', {
    'talk.outline.md': `${OUTLINE}\`\`\`svg [a.drawing.svg]\n${svg}\n\`\`\`\n`,
  })

  expect(deck.problems).toEqual([])
  expect(output.match(/<image href="\.\/images\/scan-/g)).toHaveLength(1)
  expect(output.match(/<image href="\.\/images\/detail-/g)).toHaveLength(1)
  expect(output.match(/ZQ-hand/g)).toHaveLength(1)
})

it("shows a photo in an article's drawing, by a path from that drawing", async () => {
  const { deck, output } = await compileProject('talk.md', {
    'talk.md': `${ARTICLE}## Detail\n\n![Bones](figures/a.drawing.svg)\n`,
    'figures/a.drawing.svg': wrap(place('../scan.svg')),
  })
  const { reading } = await prepareDeckReading(deck)

  expect(deck.problems).toEqual([])
  expect(output).toContain('<image href="./images/scan-')
  expect(JSON.stringify(reading.passages)).toContain('<image href=')
})

it.each([
  ['talk.md', 'hide'],
  ['talk.md', 'hide start'],
  ['talk.outline.md', 'hide'],
])('leaves out a private image and a drawing: %s, %s', async (entry, directive) => {
  const end = directive === 'hide start' ? '\n<!-- slide: hide end -->\n' : ''
  const hidden = `## Answers\n\n<!-- slide: ${directive} -->\n\n![Key](secret.svg)\n${end}`
  const { deck, output } = await compileProject(entry, {
    'talk.md': `${ARTICLE}## Detail\n\n![Bones](a.drawing.svg)\n\n${hidden}`,
    'talk.outline.md': OUTLINE,
    'a.drawing.svg': wrap(place('secret.svg') + place('a.drawing.svg')),
  })

  expect(JSON.stringify(deck.problems)).toContain('<image> is left out')
  expect(output).not.toMatch(/secret|<image/)
})

it.each([
  ['display="none"', ''],
  ['', '<!-- slide: hide -->\n\n'],
])('publishes no photo of a hidden layer or slide: %s%s', async (attribute, directive) => {
  const { output } = await compileProject('talk.outline.md', {
    'talk.outline.md': `${OUTLINE.replace('![', `${directive}![`)}## Rays\n\nBones block the rays.\n`,
    'a.drawing.svg': wrap(place('scan.svg', attribute)),
  })
  expect(output).not.toContain('ZQ-hand')
})

const CROP = { url: './images/detail-1.jpg', wholeUrl: './images/scan-1.jpg', height: 100 }

it.each([
  [{ ...CROP, width: 150 }, []],
  [{ ...CROP, width: 120 }, [{ code: 'image-enlarged', isNotice: true }]],
  [{ problem: "can't be cropped" }, [{ code: 'image-not-cropped' }]],
])('checks the crop %j', (found, problems) => {
  expect(compileDrawing(wrap(place('scan.jpg#xywh=0,0,9,9')), { findPhoto: () => found })).toMatchObject({ problems })
})

it('keeps an SVG that embeds its image an ordinary image', () => {
  expect(compileDrawing(wrap(place('data:image/png;base64,AAAA')))).toBeUndefined()
})

it('shows a model only the paths of published images', () => {
  const svg = wrap(place('scan.jpg', 'xlink:href="secret.png"') + place('secret.jpg'))
  const { source } = printPublicDrawing(svg, findPhoto)!

  expect(source).toContain('href="scan.jpg"')
  expect(source).not.toContain('secret')
})

it("doesn't keep a photo in the web editor once the article drops it", () => {
  const files = new InputFiles([{ path: 'a.drawing.svg', bytes: Buffer.from(wrap(place('scan.jpg'))) }])
  const find = files.createImageLookup({}, 'is missing')

  expect(find('a.drawing.svg', undefined, { findPhoto })).toMatchObject({
    drawing: { photoUrls: ['./images/scan-1.jpg'] },
  })
  expect(find('a.drawing.svg', undefined, { findPhoto: () => undefined })).toMatchObject({ drawing: { photoUrls: [] } })
})

it('lets a photo show through a tint', () => {
  const source = wrap(`${place('scan.jpg')}<rect class="tint focus" width="300" height="50"/>`)
  expect(compileDrawing(source, { findPhoto })).toMatchObject({ svg: expect.stringContaining('dr-tint dr-blended') })
})
