/** Whatever must not show is red, and what must show is blue. */
import type { DrawnSlide } from '../../../formats/test/converters/create-figure-slides.ts'
import { Buffer } from 'node:buffer'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { createCanvas, loadImage } from '@napi-rs/canvas'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import {
  createDrawnDeck,
  drawAlternatives,
  drawArrow,
  drawFlow,
  drawGraphic,
  drawPicture,
  drawShape,
  groupDeck,
} from '../../../formats/test/converters/create-figure-slides.ts'
import { findLibreOffice } from '../../src/import/powerpoint/libreoffice.ts'
import { renderFigures } from '../../src/import/powerpoint/render-figures.ts'

const RED = 'FF0000'
const BLUE = '0000FF'

function paint(left: string, right: string): Uint8Array {
  const context = createCanvas(200, 100).getContext('2d')
  context.fillStyle = `#${left}`
  context.fillRect(0, 0, 120, 100)
  context.fillStyle = `#${right}`
  context.fillRect(120, 0, 80, 100)
  return context.canvas.encodeSync('png')
}

/** Five pixels in a row, of which the last two are red. */
function createTiff(): Uint8Array {
  const pixels = Buffer.from(BLUE.repeat(3) + RED.repeat(2), 'hex')
  // Width, height, bits per sample, colour space, offset of the pixels, samples per pixel, and length.
  const tags = Object.entries({ 256: 5, 257: 1, 258: 8, 262: 2, 273: 8, 277: 3, 279: pixels.length })
  const entries = tags.flatMap(([tag, value]) => [Number(tag), 3, 1, 0, value, 0])
  const directory = new Uint16Array([tags.length, ...entries, 0, 0])
  return Buffer.concat([Buffer.from('II*\0\x18\0\0\0'), pixels, Buffer.alloc(1), Buffer.from(directory.buffer)])
}

async function readPixels(png: Uint8Array): Promise<{ aspect: number; colors: Set<string>; hasRed: boolean }> {
  const image = await loadImage(png)
  const context = createCanvas(image.width, image.height).getContext('2d')
  context.drawImage(image, 0, 0)

  const data = context.canvas.data()
  const values = new Set(Array.from({ length: data.length / 4 }, (_, index) => data.readUIntBE(4 * index, 3)))
  // JPEG changes the last bits.
  const toDigit = (value: number, shift: number) => (((value >> shift) & 255) >> 4).toString(16)
  const colors = new Set(Array.from(values, value => [16, 8, 0].map(shift => toDigit(value, shift)).join('')))
  return {
    aspect: image.width / image.height,
    colors,
    hasRed: [...colors].some(color => /^[c-f][0-7]{2}$/.test(color)),
  }
}

describe.skipIf(!findLibreOffice())('figures (needs LibreOffice)', () => {
  const half = drawPicture([100, 200, 200, 100], 'r:embed="half"')
  const mark = drawShape([100, 200, 20, 20], { fill: BLUE, geometry: 'triangle' })
  const cropped = (geometry: string) =>
    drawPicture([100, 200, 200, 100], 'r:embed="half"', { crop: 'r="50000"', geometry })
  const fillShape = (placement: string) =>
    drawShape([100, 200, 200, 100], {}).replace(
      '<a:noFill/>',
      `<a:blipFill><a:blip r:embed="half"/>${placement}</a:blipFill>`,
    )
  const cover = (options: Parameters<typeof drawShape>[1]) => drawShape([200, 190, 110, 120], options)
  const hiding: Record<string, string[]> = {
    'under a box': [half, cover({ fill: 'FFFFFF' })],
    'under a box that fits its text': [half, cover({ fill: 'FFFFFF', text: 'Hi' })],
    'under a box with the background': [
      half,
      cover({}).replace('<p:sp>', '<p:sp useBgFill="1">').replace('<a:noFill/>', ''),
    ],
    'under a filled placeholder': [half, cover({ fill: 'FFFFFF', text: 'Body', placeholder: 'idx="17"' })],
    'under a picture': [half, drawPicture([200, 190, 110, 120], 'r:embed="blue"')],
    'under a linked picture, or in it': [half, drawPicture([200, 190, 110, 120], 'r:link="linked"')],
    'linked from an SVG image': [drawPicture([100, 200, 200, 100], 'r:embed="vector"'), mark],
    'cropped': [cropped('rect'), mark],
    'cropped from a TIFF': [cropped('rect').replace('"half"', '"scan"'), mark],
    'cropped and masked': [cropped('star5')],
    'cropped and rotated': [cropped('rect').replace('<a:xfrm>', '<a:xfrm rot="5400000" flipH="1">')],
    'cropped in the fill of a shape': [fillShape('<a:srcRect r="50000"/><a:stretch><a:fillRect/></a:stretch>')],
    'stretched beyond a shape': [fillShape('<a:stretch><a:fillRect r="-100000"/></a:stretch>')],
    'under an object without a picture': [half, drawGraphic([200, 190, 110, 120], 'ole', '<p:oleObj r:id="object"/>')],
    'outside a mask': [
      drawPicture([100, 200, 200, 100], 'r:embed="blue"'),
      drawPicture([100, 200, 200, 100], 'r:embed="corner"', { geometry: 'diamond' }),
    ],
    'off the slide': [drawPicture([620, 200, 200, 100], 'r:embed="half"', { geometry: 'snip1Rect' })],
    'transparent': [
      drawPicture([100, 200, 200, 100], 'r:embed="red"').replace('"red"/>', '"red"><a:alphaModFix amt="0"/></a:blip>'),
      mark,
    ],
    'in a hidden shape': [mark, drawShape([100, 200, 90, 90], { fill: RED }).replace('name=""', '$& hidden="1"')],
    'replaced by the picture of a formula': [
      drawAlternatives(
        drawShape([100, 200, 90, 90], { fill: RED, geometry: 'star5' }),
        drawPicture([100, 200, 90, 90], 'r:embed="blue"'),
      ),
    ],
  }
  const dark = { shapes: [0, 10, 20, 30].map(y => drawArrow([100, 200 + y, 200, 0], 'FFFFFF')), background: '000000' }
  const slides: DrawnSlide[] = [
    { shapes: drawFlow(50, 300) },
    dark,
    ...Object.values(hiding).map(shapes => ({ shapes })),
  ]

  const images: Uint8Array[] = []
  const omissions: string[] = []
  let folder: string
  let paragraphs: unknown[]

  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'figures-'))
    const linked = pathToFileURL(join(folder, 'red.png'))
    writeFileSync(linked, paint(RED, RED))

    const corner = createCanvas(200, 100).getContext('2d')
    corner.fillStyle = `#${RED}`
    corner.fillRect(0, 0, 30, 15)
    const parts = {
      'half.png': paint(BLUE, RED),
      'scan.tiff': createTiff(),
      'blue.png': paint(BLUE, BLUE),
      'red.png': paint(RED, RED),
      'corner.png': corner.canvas.encodeSync('png'),
      'vector.png': `<svg xmlns="http://www.w3.org/2000/svg" xmlns:xlink="http://www.w3.org/1999/xlink" width="20" height="10"><image xlink:href="${linked}" width="20" height="10"/></svg>`,
    }
    const embedded = Object.keys(parts).map(name => [name.split('.')[0]!, 'image', `/${name}`])
    const relationships = [...embedded, ['linked', 'image', linked.href]]

    const { presentation, figures } = groupDeck(
      createDrawnDeck(
        slides.map(slide => ({ ...slide, relationships })),
        parts,
      ),
    )
    expect(figures.map(({ slideNumber }) => slideNumber)).toEqual(slides.map((_, index) => index + 1))

    const rendered = await renderFigures(presentation, figures, {
      saveImage: bytes => `${images.push(bytes)}.png`,
      reportOmission: description => omissions.push(description),
      reportProgress: () => {},
    })
    paragraphs = [...rendered.values()].flat()
  }, 120_000)

  afterAll(() => rmSync(folder, { recursive: true }))

  it('trims a figure, and describes it by its labels', async () => {
    const { aspect, colors } = await readPixels(images[0]!)
    expect(aspect).toBeCloseTo(310 / 60, 0)
    expect(colors).toContain('00f')
    expect(paragraphs[0]).toMatchObject({ children: [{ type: 'image', url: '1.png', alt: 'Egg; Tadpole' }] })
  })

  it('keeps the dark background of white lines', async () => {
    expect([...(await readPixels(images[1]!)).colors]).toEqual(expect.arrayContaining(['000', 'fff']))
  })

  it.each(Object.keys(hiding).map((name, index) => [name, index + 2] as const))(
    'leaves out what is %s',
    async (_, index) => {
      const { colors, hasRed } = await readPixels(images[index]!)
      expect(colors).toContain('00f')
      expect(hasRed).toBe(false)
    },
  )

  it('lists the linked picture, the TIFF and the object', () => {
    expect(omissions).toEqual(Array.from({ length: 3 }).fill(expect.stringContaining('grey box')))
  })
})
