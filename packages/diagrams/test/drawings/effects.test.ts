import type { CompiledDrawing } from '../../src/drawings/compile-drawing.ts'
import { describe, expect, it } from 'vitest'
import { compileDrawing } from '../../src/drawings/compile-drawing.ts'
import { draw, wrapSvg } from './draw.ts'

const BALL = 'cx="200" cy="150" r="100"'
const PANEL = '<rect class="code" width="868" height="330"/>'
const CLIP = `<circle class="solid pale" ${BALL}/>`
const IMAGE = 'href="secret.jpg" width="400" height="300"'
const SECRET = '<text x="200" y="150">secret</text>'

function drawPhoto(body: string, isDark = false): CompiledDrawing {
  const findPhoto = () => ({ url: './images/secret.jpg', width: 600, height: 400 })
  return compileDrawing(wrapSvg(body), { findPhoto, isDarkPhoto: () => isDark }) as CompiledDrawing
}

describe('colours', () => {
  it('blends every tint on a solid in the same way', () => {
    const craters = [150, 180, 260].map(x => `<circle class="tint brown" cx="${x}" cy="150" r="25"/>`)
    const { svg } = draw(CLIP + craters.join(''))

    expect(svg.match(/class="dr-tint[^"]*"/g)).toEqual(craters.map(() => 'class="dr-tint dr-blended dr-brown"'))
    expect(svg).not.toContain('dr-backing')
  })

  it('keeps a tint opaque below its label on a solid', () => {
    const body = `<circle class="solid" ${BALL}/><circle class="tint" cx="200" cy="150" r="60"/>${SECRET}`
    expect(draw(body).svg).not.toContain('dr-blended')
  })

  it('gives the dark palette to a shape on a panel and to its label, but not to a frame around the panel', () => {
    const { svg } = draw(`${PANEL}<circle class="solid dark" ${BALL}/>${SECRET}`)
    const framed = '<rect class="code" x="150" y="120" width="100" height="60"/>'

    expect(svg).toMatch(/<g class="night"><path class="dr-solid dr-dark".*<g class="night"><text/s)
    expect(draw(`${framed}<circle class="muted" ${BALL}/>`).svg).not.toContain('night')
  })

  it.each([true, false])('gives an arrow the dark palette only on a dark photo: %s', isDark => {
    const { svg } = drawPhoto(`<image ${IMAGE}/><path class="arrow gold" d="M50 50H300"/>`, isDark)
    expect(svg.includes('<g class="night"><path class="dr-arrow dr-gold"')).toBe(isDark)
  })

  it('marks nested boxes of two colours', () => {
    const { svg } = draw(`<rect class="blue" width="868" height="330"/><circle class="orange" ${BALL}/>`)
    expect(svg).toMatch(/dr-container dr-blue.*dr-contained dr-orange/s)
  })

  it('marks a panel that reaches the edges of a full drawing', () => {
    const panels = '<rect class="code" width="490" height="552"/><rect class="code" x="600" width="99" height="99"/>'
    const { svg } = compileDrawing(`<svg class="full" viewBox="0 0 980 552">${panels}</svg>`) as CompiledDrawing

    expect(svg.match(/class="dr-code[^"]*"/g)).toEqual(['class="dr-code dr-backdrop"', 'class="dr-code"'])
  })
})

describe('light and shade', () => {
  it.each([
    `<circle class="solid shaded glow" ${BALL}/>`,
    `<circle class="solid blurred" ${BALL}/>`,
    '<rect class="solid shaded glow" width="300" height="80"/>',
    '<path class="arrow glow" d="M50 50H300"/>',
  ])('draws %s without a filter', body => {
    const { svg, problems } = draw(body)
    const references = Array.from(svg.matchAll(/url\(#([\w-]+)\)/g), match => match[1])

    expect(problems).toEqual([])
    expect(svg).toContain('data-effect')
    expect(svg).not.toContain('filter')
    for (const id of references) expect(svg).toContain(`id="${id}"`)
  })

  it('keeps the corners of a blurred diamond', () => {
    expect(draw('<polygon class="solid blurred" points="50 0 100 50 50 100 0 50"/>').svg).not.toContain('<circle')
  })

  it('blurs neighbouring shapes as one, until they are sharp', () => {
    const shapes = '<rect width="99" height="99"/><path class="arrow" d="M150 50H300"/>'
    const { svg } = draw(`<g class="blurred" data-class="2: sharp">${shapes}</g>`)

    expect(svg.match(/ filter=/g)).toHaveLength(1)
    expect(svg).toMatch(/<g filter="[^"]*"><path class="dr-box [^>]*><\/path><path class="dr-arrow /)
    expect(svg).toMatch(/<g data-since="2"><path class="dr-box"/)
  })

  it.each([
    '<path data-click="1" d="M0 200H99"/>',
    '<path class="large" d="M0 200H99"/>',
    '<g data-transform="1: translate(9 0)"><path d="M0 200H99"/></g>',
  ])('gives %s a blur of its own', line => {
    expect(draw(`<g class="blurred"><path d="M0 50H99"/>${line}</g>`).svg.match(/ filter=/g)).toHaveLength(2)
  })

  it('keeps the halo of a band off its neighbour', () => {
    const { svg } = draw('<g class="solid glow"><rect width="99" height="9"/><rect y="9" width="99" height="9"/></g>')
    expect(svg.lastIndexOf('dr-glow-paint')).toBeLessThan(svg.indexOf('dr-solid'))
  })

  it('keeps the colour of a ray in a pale ball', () => {
    expect(draw(`${CLIP}<path class="line red" d="M150 150H250"/>`).svg).toContain('class="dr-line dr-on-pale dr-red"')
    expect(draw(`${CLIP}<path class="line" d="M150 150H250"/>`).svg).toContain('dr-on-solid')
  })

  it('sharpens a photo in steps', () => {
    const image = `<image ${IMAGE} class="blurred huge" data-class="1: large; 2: small; 3: sharp"/>`
    const { svg, problems } = drawPhoto(image)

    expect(problems).toEqual([])
    expect(svg.match(/(?<=stdDeviation=")\d+/g)).toEqual(['20', '10', '2'])
    expect(svg).toContain('<g data-since="3"><image href')
  })
})

describe('a clipped group', () => {
  const SHADOW = '<rect class="solid dark" x="200" y="-50" width="300" height="500"/>'

  it('paints its first shape, cuts the others to it, and shades them once', () => {
    const { svg } = draw(`<g class="clipped shaded">${CLIP}${SHADOW}</g>`)

    expect(svg).toMatch(/dr-solid dr-pale dr-shaded.*<g clip-path="[^"]+"><path class="dr-solid dr-dark" /s)
    expect(svg.match(/<path d="[^"]+" fill=/g)).toHaveLength(2)
  })

  it('is checked by what is visible', () => {
    const { svg, problems } = draw(`<g class="clipped">${CLIP}${SHADOW}</g><text x="490" y="150">Moon</text>`)

    expect(problems).toEqual([])
    expect(svg).not.toContain('dr-on-solid')
  })

  it('stays in place while a part moves in it', () => {
    const { svg } = draw(`<g class="clipped">${CLIP}<g data-transform="1: translate(50)">${SHADOW}</g></g>`)
    expect(svg).toMatch(/<g clip-path="[^"]+"><g data-move="0">/)
  })
})

describe('private content', () => {
  it.each([
    `<g class="clipped">${CLIP}${SECRET}</g>`,
    `<g class="clipped">${CLIP}<image ${IMAGE}/></g>`,
    `<g class="blurred"><g class="sharp">${SECRET}</g></g>`,
    `<g data-class="1: blurred">${SECRET}</g>`,
    `<g class="blurred" data-class="1: sharp"><image ${IMAGE}/></g>`,
    `<defs><g id="a">${SECRET}</g></defs><use href="#a" class="blurred"/>`,
    '<text class="blurred" x="200" y="150">secret</text>',
    '<text x="200" y="150">key: <tspan class="blurred">secret</tspan></text>',
    `<image ${IMAGE} class="blurred"/>`,
    `<image ${IMAGE} class="blurred" data-click="0-1" data-class="2: sharp"/>`,
    `<image ${IMAGE} data-click="2" data-class="1: blurred"/>`,
  ])('is left out of %s, with an error', body => {
    const result = drawPhoto(`<rect class="box" x="700" width="99" height="99"/>${body}`)

    expect(result.problems).toMatchObject([{ line: 2, code: 'obscured-content' }])
    expect(JSON.stringify(result)).not.toContain('secret')
  })
})
