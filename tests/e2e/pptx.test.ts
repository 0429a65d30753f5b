import { copyFile, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { expect, it, onTestFinished } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import { createProject, PODIUM_CLI } from '../../packages/cli/test/run-podium.ts'
import { parsePng, readPixelRows } from '../../packages/formats/src/images/png-pixels.ts'
import { stripImageMetadata } from '../../packages/formats/src/images/strip-metadata.ts'
import { createTemplateParts, zipTemplate } from '../../packages/formats/test/pptx/create-template.ts'
import { expectOrbitSlides, ORBIT_FILES } from '../../packages/formats/test/pptx/orbit-article.ts'
import { expectPondSlides, POND_ARTICLE } from '../../packages/formats/test/pptx/pond-article.ts'
import {
  findAll,
  readAttributes,
  readParagraphs,
  readPptx,
  readPptxText,
} from '../../packages/formats/test/pptx/read-pptx.ts'
import { runCommand, spawnCommand } from './command.ts'

it('exports an article as editable PowerPoint slides, with only its speaker notes under --notes', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'podium-pptx-'))
  onTestFinished(() => rm(folder, { recursive: true, force: true }))
  await writeFile(join(folder, 'ponds.md'), POND_ARTICLE)
  await runCommand(process.execPath, [PODIUM_CLI, 'export', join(folder, 'ponds.md'), '--format=pptx', '--notes'])
  const bytes = await readFile(join(folder, 'ponds.pptx'))
  expectPondSlides(bytes)
  const { slides } = readPptx(bytes)
  expect(slides[1]!.notes).toContain('Ask who has a pond.')
  // The theme's accent colour is too dark for the markers of a night slide.
  expect(findAll(slides[5]!.root, 'a:buClr').flatMap(color => findAll(color, 'a:srgbClr'))).toHaveLength(2)
})

it('indents wrapped code, and exempts code from spelling checks', { tags: 'full' }, async () => {
  const folder = await mkdtemp(join(tmpdir(), 'podium-pptx-'))
  onTestFinished(() => rm(folder, { recursive: true, force: true }))
  const code = `def mittel(werte):\n    return ${'sum(werte) + '.repeat(9)}1`
  const slides = `## Code\n\n\`\`\`{.python .numberLines}\n${code}\n\`\`\`\n\n## Text\n\n- Rufe \`mittel\` auf\n- Fertig\n`
  await writeFile(join(folder, 'mittel.md'), `---\ntitle: Mittelwert\nlang: de\n---\n\n${slides}`)
  await runCommand(process.execPath, [PODIUM_CLI, 'export', join(folder, 'mittel.md'), '--format=pptx'])
  const [, block, text] = readPptx(await readFile(join(folder, 'mittel.pptx'))).slides

  const lines = findAll(block!.root, 'a:p').filter(line => line.textContent!.includes('werte'))
  const margins = lines.map(line => Number(readAttributes(line, 'a:pPr', 'marL')[0]))
  expect(lines.map(line => -Number(readAttributes(line, 'a:pPr', 'indent')[0]))).toEqual(margins)
  // The number's three columns, the line's own indent, and two more.
  expect(margins[1]! / margins[0]!).toBeCloseTo(9 / 5)
  expect(new Set(lines.flatMap(line => readAttributes(line, 'a:rPr', 'noProof')))).toEqual(new Set(['1']))

  const exempt = findAll(text!.root, 'a:r').filter(run => readAttributes(run, 'a:rPr', 'noProof')[0])
  expect(exempt.map(run => run.textContent)).toEqual(['mittel'])
})

const MEDIA_ARTICLE = String.raw`---
title: Samples
lang: en
---

## The mean $\bar{x}$ of a sample

- Add all the values together
- Divide by their count: $\frac{1}{n}\sum_i x_i$ once

## Rules

| Function | Derivative |
| --- | --- |
| $x^2$ | $\frac{1}{2}$ |
| $d_{\max}$ | $2^{\log n}$ |

## Lamp

![A lamp](blink.gif)

## Blocks

![Two blocks](blocks.png)

## What do visitors see?

<!-- slide: layout question, scene bad-image -->

- An error
- The old version

## Review

Which is even?

- A. One
- B. Two

Answer: B
`

it(
  'keeps the text around formulas editable, embeds a GIF, and asks a question before it answers',
  { tags: 'full' },
  async () => {
    const folder = await mkdtemp(join(tmpdir(), 'podium-pptx-'))
    onTestFinished(() => rm(folder, { recursive: true, force: true }))
    await writeFile(join(folder, 'a.md'), MEDIA_ARTICLE)
    await copyFile(resolveProjectPath('tests/fixtures/image-metadata/blink.gif'), join(folder, 'blink.gif'))
    await copyFile(resolveProjectPath('tests/fixtures/animations/blocks.png'), join(folder, 'blocks.png'))
    await runCommand(process.execPath, [PODIUM_CLI, 'export', join(folder, 'a.md'), '-o', join(folder, 'a.pptx')])
    const [, list, table, lamp, blocks, ...questions] = readPptx(await readFile(join(folder, 'a.pptx'))).slides
    expect(list!.title).toBe('The mean x\u0304 of a sample')
    expect(readParagraphs(list!.root).join('\n')).toMatch(
      /Add all the values together\nDivide by their count:[\s\S]* once/,
    )
    expect(list!.images.map(({ alt }) => alt)).toEqual([String.raw`\frac{1}{n}\sum_i x_i`])
    expect(findAll(table!.root, 'a:tr').map(readParagraphs)).toEqual([
      ['Function', 'Derivative'],
      ['x2', ''],
      ['dmax', '2log\u2009n'],
    ])
    // A formula's cell has no text, but needs a size, or its row grows.
    const sizes = findAll(table!.root, 'a:tc').map(cell => readAttributes(cell, 'a:endParaRPr', 'sz')[0])
    expect(sizes[3]).toBe(sizes[5])
    const scripts = findAll(table!.root, 'a:r').filter(run => findAll(run, 'a:rPr')[0]?.getAttribute('baseline'))
    expect(scripts.map(({ textContent }) => textContent).join('')).toBe('2maxlog\u2009n')
    expect(table!.images).toHaveLength(1)
    expect([...lamp!.images[0]!.bytes]).toEqual([...stripImageMetadata(await readFile(join(folder, 'blink.gif')))])
    // PowerPoint would show an animated PNG's first frame. The acTL chunk marks an animation.
    expect(new TextDecoder('latin1').decode(blocks!.images[0]!.bytes)).not.toContain('acTL')
    const texts = questions.map(({ root }) => readParagraphs(root).join()).filter(text => /An error|Two/.test(text))
    expect(texts.map(text => text.includes('✓'))).toEqual([false, true, false, true])
    expect(texts[3]).toMatch(/Two[^✓]{0,3}✓/)
    const lettered = questions.flatMap(({ root }) => findAll(root, 'a:buAutoNum'))
    expect(lettered).toHaveLength(8)
  },
)

const LONG_URL = `https://example.org/${'a'.repeat(1981)}`
const VIEWERS_ARTICLE = `---
title: Viewers
lang: en
---

## Links

### Lengths

- [Too long](${LONG_URL})
- [Too long once encoded](https://example.org/?${'|'.repeat(700)})
- [Fits](${LONG_URL.slice(0, -1)})

### Photo

[![A pond](photo.jpg)](${LONG_URL})

## Media

### Clip

![A clip](clip.webm){loop=true muted=true}

### Label

![A label](label.drawing.svg)
`

it('writes links, videos and labels that work in other viewers', { tags: 'full' }, async () => {
  const folder = await mkdtemp(join(tmpdir(), 'podium-pptx-'))
  onTestFinished(() => rm(folder, { recursive: true, force: true }))
  await writeFile(join(folder, 'a.md'), VIEWERS_ARTICLE)
  await writeFile(
    join(folder, 'label.drawing.svg'),
    '<svg viewBox="0 0 868 330"><text x="400" y="160">1111</text></svg>',
  )
  await copyFile(resolveProjectPath('scripts/layout-gallery.jpg'), join(folder, 'photo.jpg'))
  await copyFile(resolveProjectPath('tests/fixtures/media-metadata/clip.webm'), join(folder, 'clip.webm'))

  const { stderr } = await spawnCommand(process.execPath, [PODIUM_CLI, 'export', join(folder, 'a.md'), '--format=pptx'])
  const { slides } = readPptx(await readFile(join(folder, 'a.pptx')))
  const findSlide = (title: string) => slides.find(slide => slide.title === title)!

  expect(findSlide('Lengths').body).toEqual(['Too long', 'Too long once encoded', 'Fits'])
  expect(findSlide('Lengths').links).toEqual([LONG_URL.slice(0, -1)])
  expect(findSlide('Photo').links).toEqual([])
  expect(stderr.match(/a\.md:\d+: notice: the link to .* isn't clickable/g)).toHaveLength(3)

  expect(readAttributes(findSlide('Links').root, 'a:overrideClrMapping', 'hlink')).toEqual(['lt1'])
  expect(findSlide('Clip').videos).toEqual([{ alt: 'A clip', loops: true, isMuted: true }])

  // Arial's digits are 0.556 em wide, and Inter's 1 is much narrower. A hundredth of a point is 127 EMU.
  const label = findAll(findSlide('Label').root, 'p:sp').find(shape => shape.textContent === '1111')!
  const size = Number(readAttributes(label, 'a:rPr', 'sz')[0]) * 127
  expect(Number(readAttributes(label, 'a:ext', 'cx')[0])).toBeGreaterThan(4 * 0.556 * size)
})

const PICTURES_ARTICLE = `---
title: Pictures
lang: en
---

## Photo

![](photo.drawing.svg)

## Original

![The whole photo](photo.jpg)

## Steps

![Steps to a cache](steps.drawing.svg)

## Cards

<!-- slide: incremental -->

- **Frogs** – they jump
- **Newts** – they swim

## Pause

Frogs are loud.

<!-- slide: pause -->

Newts are quiet.

## Flow

\`\`\`mermaid
sankey-beta
Pond,Sea,10
\`\`\`

## Change

![A cache lights up](change.drawing.svg)
`

const DRAWINGS = {
  change: `<rect class="box" data-class="1: solid orange" width="260" height="140"/><text x="130" y="70">Cache</text>
    <text data-click="2" x="600" y="70">Hit</text>`,
  photo: `<image href="photo.jpg#xywh=percent:0,0,50,50" width="300" height="300"/>
    <rect class="solid gold" width="300" height="150"/>
    <circle data-click="1" class="line thick" cx="150" cy="230" r="40"/>
    <text class="start mono" x="400" y="60">key: ZQcovered</text>
    <rect class="solid" x="462" y="40" width="200" height="40"/>`,
  steps: `<text x="60" y="120">cache</text><rect class="box" x="2" y="95" width="260" height="140"/><text x="132" y="165">Runner</text>
    <g data-click="1-1"><rect class="solid focus" x="606" y="95" width="260" height="140"/><text x="736" y="165">Cache</text></g>
    <text data-click="2" x="736" y="165">Store</text>
    <path data-click="3" class="arrow" d="M270 165H598"/>`,
}

it('converts pictures to animated shapes in a dark template, and exposes nothing that they hide', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'podium-pptx-'))
  onTestFinished(() => rm(folder, { recursive: true, force: true }))
  await writeFile(join(folder, 'a.md'), PICTURES_ARTICLE)
  await writeFile(join(folder, 'school.potx'), zipTemplate(createTemplateParts({ isDark: true })))
  await copyFile(resolveProjectPath('scripts/layout-gallery.jpg'), join(folder, 'photo.jpg'))
  for (const [name, shapes] of Object.entries(DRAWINGS))
    await writeFile(join(folder, `${name}.drawing.svg`), `<svg viewBox="0 0 868 330">${shapes}</svg>`)

  const args = ['export', join(folder, 'a.md'), '--format=pptx', '--template', join(folder, 'school.potx')]
  const { stderr } = await spawnCommand(process.execPath, [PODIUM_CLI, ...args])
  const bytes = await readFile(join(folder, 'a.pptx'))
  const [, photo, , first, second, cards, pause, flow, unlit, lit] = readPptx(bytes).slides

  expect(stderr).toContain('"Couverture" for the cover')
  expect(stderr).toMatch(/notice: .*school\.potx: an image or object of the master is left out/)
  expect(readPptxText(bytes).match(/ZQ(?:cov|author|slide|macro|link)/g)).toBeNull()
  expect(readParagraphs(photo!.root)).toContain('key:')
  expect(readAttributes(photo!.root, 'p:cNvPr', 'descr')).toContain('key:')
  expect(photo!.clicks).toHaveLength(1)

  // The photo is cropped to a square, whose upper half has the colour of the shape on it.
  const png = parsePng(photo!.images[0]!.bytes)!
  const rows = Array.from(readPixelRows(png), row => new Set(new Uint32Array(row.slice(200, -200).buffer)).size)
  expect(png.width).toBe(png.height)
  expect(new Set(rows.slice(2, png.height / 2 - 2))).toEqual(new Set([1]))
  expect(Math.min(...rows.slice(png.height / 2 + 2))).toBeGreaterThan(1)

  expect(readAttributes(first!.root, 'p:cNvPr', 'descr')).toContain('Steps to a cache')
  expect(first!.clicks).toEqual([['Cache']])
  expect(second!.clicks).toEqual([['Store'], [expect.stringContaining('Arrow')]])
  expect(readAttributes(second!.root, 'p:cTn', 'nodeType').filter(type => type === 'clickEffect')).toHaveLength(1)
  expect(cards!.clicks.map(shapes => shapes.at(-1))).toEqual(['Frogs they jump', 'Newts they swim'])
  expect(pause!.clicks).toEqual([['Newts are quiet.']])

  expect(unlit!.clicks).toEqual([])
  expect(readParagraphs(lit!.root).filter(text => text === 'Cache')).toHaveLength(1)
  expect(lit!.clicks).toEqual([['Hit']])
  expect(readAttributes(lit!.root, 'p:cTn', 'nodeType')).toContain('clickEffect')

  // The label has the template's text colour, on a slide without a background of its own.
  const label = findAll(first!.root, 'a:r').find(run => run.textContent === 'Runner')!
  expect(readAttributes(label, 'a:schemeClr', 'val')).toEqual(['tx1'])
  expect(findAll(first!.root, 'p:bg')).toEqual([])

  expect(flow!.images).toHaveLength(1)
  expect(stderr).toMatch(/a\.md:\d+: notice: a picture on slide 7 has a gradient/)
})

it('makes an image only of a shape with an effect, and starts a slide at each move', { tags: 'full' }, async () => {
  const folder = createProject(ORBIT_FILES)
  await runCommand(process.execPath, [PODIUM_CLI, 'export', join(folder, 'sky.md'), '--format=pptx', '--notes'])

  expectOrbitSlides(await readFile(join(folder, 'sky.pptx')))
})

it("divides notes by the slide's clicks, where stepped code comes before a drawing", { tags: 'full' }, async () => {
  const note = '<!-- note: Start. [click] Code. [click] Move. -->'
  const slide = `## Steps\n<!-- from: none -->\n\n\`\`\`js {1|2}\na()\nb()\n\`\`\`\n\n![A dot](dot.drawing.svg)\n\n${note}\n`
  const folder = createProject({
    'a.md': '# Dots\n\nA dot moves.\n',
    'a.outline.md': `---\nsource: a.md\n---\n\n${slide}`,
    'dot.drawing.svg':
      '<svg viewBox="0 0 868 100"><circle data-transform="1: translate(600 0)" cx="50" cy="50" r="30"/></svg>',
  })
  const output = join(folder, 'a.pptx')
  await runCommand(process.execPath, [PODIUM_CLI, 'export', join(folder, 'a.outline.md'), '--notes', '-o', output])

  const slides = readPptx(await readFile(output)).slides.filter(({ title }) => title === 'Steps')
  expect(slides.map(({ notes }) => notes)).toEqual(['Start.\n\n▸ Code.', 'Move.'])
})

it(
  'exports static slides with --with-clicks and --no-steps, and a drawing with too many shapes as an image',
  { tags: 'full' },
  async () => {
    const folder = await mkdtemp(join(tmpdir(), 'podium-pptx-'))
    onTestFinished(() => rm(folder, { recursive: true, force: true }))
    const dots = Array.from({ length: 2001 }, (_, index) => {
      return `<path class="line" d="M${10 + (index % 80) * 10} ${10 + Math.floor(index / 80) * 10}h4"/>`
    })
    await writeFile(join(folder, 'dots.drawing.svg'), `<svg viewBox="0 0 868 330">${dots.join('')}</svg>`)
    await writeFile(
      join(folder, 'a.md'),
      '# Ponds\n\n## Seasons\n\n<!-- slide: incremental -->\n\n- Spring\n- Summer\n\n## Spawn\n\n![Eggs](dots.drawing.svg)\n',
    )

    async function exportWith(flag: string) {
      const output = join(folder, `a${flag}.pptx`)
      const args = [PODIUM_CLI, 'export', join(folder, 'a.md'), flag, '-o', output]
      const { stderr } = await spawnCommand(process.execPath, args)
      const { slides } = readPptx(await readFile(output))
      expect(slides.flatMap(({ clicks }) => clicks)).toEqual([])

      return { stderr, slides, lists: slides.filter(({ title }) => title === 'Seasons').map(({ body }) => body) }
    }

    expect((await exportWith('--with-clicks')).lists).toEqual([[], ['Spring'], ['Spring', 'Summer']])

    const { stderr, slides, lists } = await exportWith('--no-steps')
    expect(lists).toEqual([['Spring', 'Summer']])
    expect(slides.find(({ title }) => title === 'Spawn')!.images).toHaveLength(1)
    expect(stderr).toMatch(/notice: .*more than 2000 shapes/)
  },
)

it('keeps the images of a table on their cells, beside editable text', { tags: 'full' }, async () => {
  const folder = await mkdtemp(join(tmpdir(), 'podium-pptx-'))
  onTestFinished(() => rm(folder, { recursive: true, force: true }))
  const table = '| Lamp | Works |\n| - | - |\n| ![Lamp](blink.gif) Desk | [![Yes](blink.gif)](https://example.org) |'
  await writeFile(join(folder, 'a.md'), `# Lamps\n\n## Tests\n\n${table}\n`)
  await copyFile(resolveProjectPath('tests/fixtures/image-metadata/blink.gif'), join(folder, 'blink.gif'))

  await runCommand(process.execPath, [PODIUM_CLI, 'export', join(folder, 'a.md'), '-o', join(folder, 'a.pptx')])
  const { root, images } = readPptx(await readFile(join(folder, 'a.pptx'))).slides[1]!

  const gif = stripImageMetadata(await readFile(join(folder, 'blink.gif')))
  expect(findAll(root, 'a:tr').flatMap(readParagraphs)).toEqual(['Lamp', 'Works', 'Desk', ''])
  expect(images.map(({ alt }) => alt)).toEqual(['Lamp', 'Yes'])
  expect(images.map(({ bytes }) => bytes.length)).toEqual([gif.length, gif.length])
  expect(findAll(root, 'a:hlinkClick')).toHaveLength(1)
})
