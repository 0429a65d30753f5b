import { describe, expect, it } from 'vitest'
import { compileDrawing } from '../../src/drawings/compile-drawing.ts'
import { isDrawing } from '../../src/drawings/is-drawing.ts'
import { normalizeDrawings } from '../../src/drawings/normalize-drawings.ts'
import { draw, printPublicDrawing, wrapSvg } from './draw.ts'

const BOX = 'x="100" y="100" width="200" height="100"'

function normalize(source: string): string {
  return normalizeDrawings(new Map([['a', source]]), new Map()).get('a')!
}

describe('tones, sizes and heights', () => {
  it('inherits a tone, and gives a label that of the solid below it', () => {
    const { svg, problems } = draw(
      `<g class="pale brown"><rect class="solid" ${BOX}/></g><text x="200" y="150">A</text>`,
    )

    expect(problems).toEqual([])
    expect(svg).toContain('class="dr-solid dr-brown dr-pale"')
    expect(svg).toContain('class="dr-on-solid dr-brown dr-pale"')
  })

  it.each([
    ['full', 'width="980" height="552"', 0],
    ['full', 'width="400" height="552"', 0],
    ['full', 'width="980" height="552" rx="20"', 20],
    ['full', 'width="400" height="200"', 12],
    ['', 'width="980" height="552"', 7.17],
  ])('in class=%j, gives a rectangle with %s corners of %d px', (name, size, radius) => {
    const source = `<svg class="${name}" viewBox="0 0 980 552"><rect class="solid" ${size}/></svg>`
    expect(compileDrawing(source)).toMatchObject({ svg: expect.stringContaining(`d="M${radius} 0`) })
  })

  it('lets text cross a grid', () => {
    const { svg, problems } = draw('<g class="grid"><path d="M0 150H800"/></g><text x="200" y="150">Label</text>')

    expect(problems).toEqual([])
    expect(svg).toContain('class="dr-grid"')
  })

  it.each([
    ['medium', 'font-size="30px"'],
    ['huge', 'font-size="64px"'],
    ['heading', 'dr-heading'],
  ])('sets text in %s', (name, expected) => {
    expect(draw(`<text class="${name}" x="200" y="150">Label</text>`).svg).toContain(expected)
  })

  it.each(['tall', 'full'])('accepts and keeps %s on the root only', name => {
    const source = `<svg class="${name}" viewBox="0 0 868 400"><!-- draft --><rect fill="red" ${BOX}/></svg>`
    const normalized = normalize(source)

    expect(compileDrawing(normalized)).toMatchObject({ problems: [] })
    expect(printPublicDrawing(normalized)?.source).toContain(`class="${name}"`)
    expect(draw(`<rect class="box ${name}" ${BOX}/>`).problems[0]?.message).toContain('unknown class')
  })

  it.each(['medium', 'huge', 'heading', 'pale', 'dark', 'brown', 'grid', 'tall', 'full'])(
    'leaves an image with the class %s an image',
    name => {
      for (const paint of ['', 'fill="red"']) {
        const rect = `<rect class="${name}" data-class="1: solid blue" ${paint} ${BOX}/>`
        expect(isDrawing(`<svg xmlns="http://www.w3.org/2000/svg">${rect}</svg>`)).toBe(false)
      }
    },
  )

  it.each([
    [30, 'medium'],
    [44, 'large'],
    [72, 'huge'],
  ])("converts a model's font size of %i to %s", (size, name) => {
    expect(normalize(`<svg><text fill="#000" font-size="${size}">A</text></svg>`)).toContain(`class="${name}"`)
  })

  it.each(['saddlebrown', '#8b4513'])("converts a model's %s to brown", colour => {
    expect(normalize(`<svg><rect fill="${colour}" ${BOX}/></svg>`)).toContain('class="solid brown"')
  })
})

describe('words on a code panel', () => {
  const drawCode = (line: string) =>
    draw(`<rect class="code" width="868" height="80"/><text class="mono start" x="20" y="40">${line}</text>`).svg

  it('colours a word without a marker', () => {
    const svg = drawCode('let <tspan class="teal">total</tspan> = 0')

    expect(svg).toContain('class="dr-on-code dr-teal dr-mono"')
    expect(svg).not.toContain('dr-marker')
  })

  it("ends a marker's stroke at its neighbours", () => {
    const path = /dr-marker[^>]* d="M([^"]*)Z"/.exec(drawCode('a=<tspan class="bold gold">2</tspan>}'))![1]!
    const [left, , right] = path.split(' ').map(Number)

    // Each character is 13.2 px wide, and the stroke adds 3 px.
    expect(left! - 3).toBeCloseTo(20 + 2 * 13.2, 1)
    expect(right! + 3).toBeCloseTo(20 + 3 * 13.2, 1)
  })
})

it.each([
  ['', 'round 0px'],
  ['rx="8"', 'round 8px'],
])('gives an image with %j the corners %s', (radius, expected) => {
  const findPhoto = () => ({ url: './images/a.jpg', width: 600, height: 400 })

  expect(compileDrawing(wrapSvg(`<image href="a.jpg" ${radius} ${BOX}/>`), { findPhoto })).toMatchObject({
    svg: expect.stringContaining(expected),
  })
})

describe('ink', () => {
  const check = (text: string, radius: number) =>
    draw(`<circle class="solid" cx="100" cy="52" r="${radius}"/><text class="large" x="100" y="50">${text}</text>`)
      .problems

  it.each([
    ['+', 24],
    ['+', 19],
    ['−', 16],
    ['×', 19],
    ['7', 22],
    ['on', 31],
  ])('lets "%s" fit a circle of radius %i', (text, radius) => {
    expect(check(text, radius)).toEqual([])
  })

  it.each([
    ['+', 11],
    ['7', 16],
    ['88', 24],
    ['on', 24],
  ])('reports "%s" in a circle of radius %i', (text, radius) => {
    expect(check(text, radius)[0]?.message).toContain('leaves its box')
  })
})

describe('sharp', () => {
  it.each([
    ['', 'class="blurred" data-class="2: sharp; 3: blurred"', ['data-until="1"', 'data-since="3"']],
    ['data-class="2: sharp"', 'class="blurred"', ['data-until="1"']],
    ['data-class="1: sharp"', 'data-class="2: blurred"', ['data-since="2"']],
    ['class="blurred"', 'data-class="1: sharp"', ['data-until="0"']],
  ])('ends the blur of <g %s><rect %s>', (group, shape, blurredVersions) => {
    const lines = draw(`<g ${group}><rect ${shape} ${BOX}/></g>`).svg.split('\n')
    const blurred = lines.filter(line => line.includes('dr-blurred'))

    expect(blurred).toEqual(blurredVersions.map(range => expect.stringContaining(`<g ${range}>`)))
  })
})
