/** An article whose drawings have effects and moves. The CLI and the web editor export it alike. */
import type { Element } from '@xmldom/xmldom'
import { expect } from 'vitest'
import { parsePng, readPixelRows } from '../../src/images/png-pixels.ts'
import { findAll, readAttributes, readParagraphs, readPptx } from './read-pptx.ts'

const ARTICLE = `# Sky

## Orbit

![An orbit](orbit.drawing.svg)

<!-- note: Start. [click] Turn. [click] Badge. [click] Sharpen. -->

## Stack

<!-- slide: layout code-drawing, incremental -->

\`\`\`js {1|2|3|4}
one()
two()
three()
four()
\`\`\`

![A stack](stack.drawing.svg)

## Count

- **35 bits** for a year
- **28 bits** to spare
`

export const ORBIT_FILES = {
  'sky.md': ARTICLE,
  'orbit.drawing.svg': `<svg viewBox="0 0 868 330">
    <rect class="group" x="20" y="20" width="300" height="290"/>
    <circle class="solid gold shaded glow" cx="150" cy="165" r="70"/><text x="150" y="165">Sun</text>
    <rect data-click="2" class="solid red" x="170" y="190" width="90" height="50"/>
    <path class="solid blurred" data-class="3: sharp" d="M780 20h60l-30 60z"/>
    <g data-transform="1: rotate(90 500 150)">
      <g class="clipped"><circle class="solid pale" cx="600" cy="150" r="20"/><rect class="solid dark" x="600" y="0" width="200" height="300"/></g>
      <text x="660" y="150">Moon</text>
    </g></svg>`,
  'stack.drawing.svg': `<svg viewBox="0 0 400 330">
    <g data-transform="2: translate(400 0) scale(-1 1)"><text x="100" y="50">Top</text></g></svg>`,
}

function readPlace(slide: Element, text: string) {
  const shape = findAll(slide, 'p:sp').find(({ textContent }) => textContent === text)!
  const read = (tag: string, name: string): number => Number(readAttributes(shape, tag, name)[0])
  return { x: read('a:off', 'x'), y: read('a:off', 'y'), degrees: read('a:xfrm', 'rot') / 60_000 }
}

function listHighlightedLines(slide: Element): string[] {
  return findAll(slide, 'a:p')
    .filter(line => findAll(line, 'a:highlight').length > 0)
    .flatMap(({ textContent }) => textContent ?? [])
}

/** The halo fades out, and the middle is gold. */
function expectSun(bytes: Uint8Array): void {
  const png = parsePng(bytes)!
  const rows = Array.from(readPixelRows(png), row => [...row])
  const middle = rows[Math.floor(png.height / 2)]!
  const [red, , blue, alpha] = middle.slice(4 * Math.floor(png.width / 2))

  expect(rows[0]![3]).toBe(0)
  expect(middle[3]).toBeLessThan(10)
  expect(alpha).toBe(255)
  expect(red! - blue!).toBeGreaterThan(50)
}

/** On the slide it is about 2.3 font sizes wide. In a wider font, a tight box would break its unit. */
function expectRoomForFigure(slide: Element): void {
  const figure = findAll(slide, 'p:sp').find(({ textContent }) => /^35\sbits$/.test(textContent!))!
  const widthInPoints = Number(readAttributes(figure, 'a:ext', 'cx')[0]) / 12_700
  const fontSize = Number(readAttributes(figure, 'a:rPr', 'sz')[0]) / 100
  expect(widthInPoints / fontSize).toBeGreaterThan(2.7)
}

/** @param bytes an export with notes */
export function expectOrbitSlides(bytes: Uint8Array): void {
  const all = readPptx(bytes).slides
  expectRoomForFigure(all[6]!.root)

  const slides = all.slice(1, 6)
  const [start, turned, sharp, early, late] = slides

  expect(slides.map(({ title }) => title)).toEqual(['Orbit', 'Orbit', 'Orbit', 'Stack', 'Stack'])
  expect(slides.map(({ images }) => images.length)).toEqual([3, 3, 2, 0, 0])
  expect(slides.slice(0, 3).map(({ notes }) => notes)).toEqual(['Start.', 'Turn.\n\n▸ Badge.', 'Sharpen.'])

  // The sun is between its panel and its label, and the badge leaves no trace on it.
  const names = readAttributes(start!.root, 'p:cNvPr', 'name').join()
  expect(names).toMatch(/Shape \d+,Image \d+,Sun,/)
  expectSun(start!.images[0]!.bytes)
  expect(turned!.images[0]!.bytes).toEqual(start!.images[0]!.bytes)

  // The clip leaves half a disc, which the move turns.
  const ratios = [start!, turned!].map(({ images }) => parsePng(images[2]!.bytes)!).map(png => png.width / png.height)
  expect(ratios.map(ratio => Math.round(2 * ratio) / 2)).toEqual([0.5, 2])

  const before = readPlace(start!.root, 'Moon')
  const after = readPlace(turned!.root, 'Moon')
  expect([before.degrees, after.degrees]).toEqual([0, 90])
  expect(after.x).toBeLessThan(before.x)
  expect(after.y).toBeGreaterThan(before.y)

  // The move opens the slide, so the badge waits for a click of its own.
  expect(turned!.clicks).toEqual([[expect.stringContaining('Shape')]])
  expect(readAttributes(turned!.root, 'p:cTn', 'nodeType')).toContain('clickEffect')
  expect(sharp!.clicks).toEqual([])

  expect(readParagraphs(early!.root)).not.toContain('three()')
  expect([early!.clicks, late!.clicks]).toEqual([[['two()']], [['three()'], ['four()']]])
  expect(readAttributes(late!.root, 'p:cTn', 'nodeType').filter(type => type === 'clickEffect')).toHaveLength(1)
  expect([early!.root, late!.root].map(listHighlightedLines)).toEqual([['two()'], ['four()']])

  const panel = findAll(late!.root, 'p:sp').find(({ textContent }) => textContent!.includes('four()'))!
  expect(readAttributes(panel, 'a:prstGeom', 'prst')).toEqual(['roundRect'])

  // A mirrored label stays upright text.
  expect(readPlace(late!.root, 'Top').degrees).toBe(0)
  expect(readPlace(late!.root, 'Top').x).toBeGreaterThan(readPlace(early!.root, 'Top').x)
}
