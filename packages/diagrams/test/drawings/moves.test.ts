import type { Element } from '@xmldom/xmldom'
import * as fc from 'fast-check'
import svgpath from 'svgpath'
import { describe, expect, it } from 'vitest'
import { isElement, parseXml } from '#base/xml'
import { flattenPath } from '../../src/drawings/geometry.ts'
import { draw, printPublicDrawing, wrapSvg } from './draw.ts'

interface Mark {
  classes: string
  points: number[]
}

const BOX = 'x="100" y="100" width="200" height="100"'
const RE_NUMBER = /-?\d[\d.]*(?:e[-+]?\d+)?/g

function readTable(svg: string): string[][] {
  const rows = parseXml(svg).getAttribute('data-moves')?.split('|') ?? []
  return rows.map(row => row.split(';'))
}

function transformPath(path: string, css: string): number[] {
  return flattenPath(svgpath(path).transform(css.replace(/px|deg/g, ''))).flat(2)
}

/** Lists the shapes and labels that a player shows at a click, where it shows them. */
function listMarks(svg: string, click: number): Mark[] {
  const table = readTable(svg)

  function visit(element: Element, inherited: string): Mark[] {
    const read = (name: string, fallback = ''): string => element.getAttribute(name) ?? fallback
    const first = Math.max(Number(read('data-since')), Number(read('data-from')))
    const last = Math.min(Number(read('data-until', 'Infinity')), Number(read('data-to', 'Infinity')))
    if (click < first || click > last) return []

    const row = table[Number(read('data-move', '-1'))] ?? ['']
    const transform = `${inherited} ${row[click] ?? row.at(-1)} ${read('transform')}`
    const children = Array.from(element.childNodes).filter(isElement)

    if (element.localName === 'path') return [{ classes: read('class'), points: transformPath(read('d'), transform) }]
    if (element.localName !== 'text') return children.flatMap(child => visit(child, transform))

    const points = transformPath(`M${read('x')} ${read('y')}h10v10`, transform)
    return [{ classes: children[0]!.getAttribute('class')!, points }]
  }

  return visit(parseXml(svg), '')
}

function approximate(points: number[]): unknown[] {
  return points.map(value => expect.closeTo(value, 0))
}

/** Interpolates two equal lists of functions, as CSS does. */
function interpolateTransforms(start: string, end: string, ratio: number): string {
  const targets = end.match(RE_NUMBER)!.map(Number)
  return start.replace(RE_NUMBER, value => String(Number(value) * (1 - ratio) + targets.shift()! * ratio))
}

function listMessages(body: string): string[] {
  return draw(body).problems.map(({ message }) => message)
}

describe('a move', () => {
  const coordinate = fc.integer({ min: -150, max: 150 }).map(value => value + 0.37)
  const factor = fc.constantFrom(-1, 0.5, 1.25)
  const transformFunction = fc.oneof(
    fc.tuple(coordinate, coordinate).map(values => `translate(${values.join(' ')})`),
    fc.tuple(fc.integer({ min: -400, max: 400 }), coordinate, coordinate).map(values => `rotate(${values.join(' ')})`),
    fc.array(factor, { minLength: 1, maxLength: 2 }).map(values => `scale(${values.join(', ')})`),
  )
  const transform = fc.array(transformFunction, { maxLength: 3 }).map(functions => functions.join(' '))
  /** An element's own transform, and its entries for three clicks. */
  const motion = fc.record({
    own: transform,
    entries: fc.array(fc.option(transform, { freq: 3 }), { minLength: 3, maxLength: 3 }),
  })

  type Motion = typeof motion extends fc.Arbitrary<infer Value> ? Value : never

  function writeMoves({ own, entries }: Motion): string {
    const written = entries.flatMap((entry, index) => (entry === null ? [] : `${index + 1}: ${entry || 'none'}`))
    return `transform="${own}" data-transform="${written.join('; ')}"`
  }

  function writeStatically({ own, entries }: Motion, click: number): string {
    return `transform="${entries.slice(0, click).findLast(entry => entry !== null) ?? ''} ${own}"`
  }

  function createScene([group, copy, label]: string[]): string {
    return `<defs><g id="card"><polygon class="solid teal" points="0 0 160 10 150 90"/><text x="90" y="30" ${label}>A</text></g></defs>
      <polygon class="solid blue" points="0 0 400 0 400 300 0 300"/>
      <g ${group}><use href="#card" x="30" y="20" ${copy}/><use href="#card"/></g>
      <text x="120" y="40">B</text>`
  }

  it('looks at each click like the drawing with that transform', { tags: 'slow' }, async () => {
    const viewBox = fc.constantFrom('0 0 868 330', '-50 20 1200 700', '0 0 500 200')

    await fc.assert(
      fc.property(fc.tuple(motion, motion, motion), viewBox, (motions, box) => {
        const { svg } = draw(createScene(motions.map(writeMoves)), box)

        for (const click of [0, 1, 2, 3]) {
          const still = draw(createScene(motions.map(moved => writeStatically(moved, click))), box)
          const expected = listMarks(still.svg, 0).map(mark => ({ ...mark, points: approximate(mark.points) }))
          expect(listMarks(svg, click)).toEqual(expected)
        }
        for (const row of readTable(svg)) expect(new Set(row.map(css => css.replace(RE_NUMBER, ''))).size).toBe(1)
      }),
      { numRuns: 40 },
    )
  })

  it.each([
    ['none', 'rotate(90 400 200)', [400, 200]],
    ['rotate(-20 100 50)', 'none', [100, 50]],
    ['none', 'translate(400 200) scale(3) translate(-400 -200)', [400, 200]],
    ['none', 'translate(-400 -200) scale(2)', [400, 200]],
    ['rotate(30 400 200)', 'translate(400 200) rotate(270) scale(2 1) translate(-400 -200)', [400, 200]],
    ['translate(50 0) rotate(10 100 50)', 'translate(250 0) rotate(720 100 50)', [100, 50]],
  ])('from %s to %s keeps its pivot on a straight line', (first, second, [x, y]) => {
    const body = `<rect ${BOX} data-transform="1: ${first}; 2: ${second}; 3: rotate(45 7 7)"/>`
    const [, start, end] = readTable(draw(body, '0 0 1736 660').svg)[0]!
    const locatePivot = (ratio: number): number[] =>
      transformPath(`M${x! / 2} ${y! / 2}`, interpolateTransforms(start!, end!, ratio))

    const middle = locatePivot(0).map((value, axis) => (value + locatePivot(1)[axis]!) / 2)
    expect(locatePivot(0.5)).toEqual(approximate(middle))
  })

  it('counts as a click, unless its part is hidden or unused', () => {
    const { clicks, svg } = draw(`<rect ${BOX} data-transform="2: translate(10)"/>
      <rect ${BOX} display="none" data-transform="3: translate(77)"/>
      <defs><rect id="unused" ${BOX} data-transform="4: translate(77)"/></defs>`)

    expect(clicks).toBe(2)
    expect(readTable(svg)).toEqual([['translate(0px,0px)', 'translate(0px,0px)', 'translate(10px,0px)']])
  })

  it('prints a part once if only its position changes', () => {
    const { svg } = draw(`<g data-transform="1: translate(300 0); 2: rotate(10 200 150)">
      <rect class="solid" ${BOX}/><text x="200" y="130">A</text><path class="arrow" d="M150 170H400"/></g>`)

    expect(svg).toContain('data-move="0"')
    expect(svg).not.toContain('data-since')
  })

  it('gives a label the ink of the surface that it has moved onto', () => {
    const { svg } = draw(`<rect class="solid blue" ${BOX}/>
      <text x="500" y="150" data-transform="1: translate(-300); 2: none">A</text>`)
    const inks = [0, 1, 2].map(click => listMarks(svg, click).at(-1)!.classes)

    expect(inks).toEqual(['dr-ink', 'dr-on-solid dr-blue', 'dr-ink'])
  })
})

describe('the checks of a move', () => {
  it.each([
    ['translate(-300)', /^"A" .* overlaps "B" .* at click 2\./],
    ['translate(400)', /^"A" \(x 89\d .* leaves the canvas at click 2\./],
    ['scale(0.5)', /^"A" .* is too small: 11 px .* at click 2\./],
  ])('finds the problem that %s causes on one step', (entry, message) => {
    const moves = `1: translate(10); 2: ${entry}; 3: none`
    const body = `<text x="500" y="150" data-transform="${moves}">A</text><text x="200" y="150">B</text>`

    expect(listMessages(body)).toEqual([expect.stringMatching(message)])
  })

  it('accepts a label that appears where another was', () => {
    const body = `<text x="200" y="150" data-transform="1: translate(300)">A</text>
      <text x="200" y="150" data-click="1">B</text>`

    expect(listMessages(body)).toEqual([])
  })

  it('looks only at the visible part of a shadow that slides over a clipped shape', () => {
    const body = `<g class="clipped" data-transform="2: translate(50)">
        <circle class="solid" cx="200" cy="150" r="80"/>
        <circle class="solid dark" cx="200" cy="150" r="80" data-transform="1: translate(-170)"/>
      </g>
      <text x="70" y="150">Moon</text>`

    expect(listMessages(body)).toEqual([])
    expect(draw(body).svg).toMatch(/<g data-move="0"><g data-effect=""><g clip-path="[^"]+"><g data-move="1">/)
  })

  it.each([
    'translate(10 0)',
    '0: translate(10)',
    '31: translate(10)',
    '2: rotate(90deg)',
    '2: rotate(90 400)',
    '2: skewX(10)',
    '2: translate(1e999)',
    '2: translate(10) SECRET',
    '2: SECRET(1)',
    `2: ${'scale(1) '.repeat(9)}`,
  ])('reports %j, and publishes none of it', entry => {
    const body = `<rect class="box" ${BOX} data-transform="1: translate(5,6); ${entry}"/>`
    const result = draw(body)

    expect(result.clicks).toBe(1)
    expect(result.problems).toEqual([
      { line: 2, message: expect.stringMatching(/^entry 2 of data-transform is not valid\. Write/), isNotice: false },
    ])
    expect(JSON.stringify(result)).not.toContain('SECRET')
    expect(printPublicDrawing(wrapSvg(body))?.source).toContain('data-transform="1: translate(5 6)"')
  })

  it("only notes another tool's data, and removes it", () => {
    const body = `<rect class="box" ${BOX} data-transform="SECRET"/>`

    expect(draw(body).problems).toMatchObject([{ isNotice: true }])
    expect(printPublicDrawing(wrapSvg(body))?.source).not.toContain('data-transform')
  })

  it('refuses to move a part of a text', () => {
    const { clicks, problems } = draw(
      '<text x="200" y="150">A <tspan data-transform="1: translate(9)">B</tspan></text>',
    )

    expect(clicks).toBe(0)
    expect(problems).toMatchObject([{ message: "a <tspan> can't move. Put data-transform on a <text>" }])
  })

  it('has limits', () => {
    const turns = Array.from({ length: 30 }, (_, index) => `${index + 1}: ${`rotate(1 ${index} 0) `.repeat(8)}`)
    const copies = [1, 2, 3].map(x => `<use href="#a" x="${x}"/>`).join('')
    const scale = 'data-transform="1: scale(9999)"'

    expect(() => draw(`<rect id="a" ${BOX} data-transform="${turns.join(';')}"/>${copies}`)).toThrow('too many moves')
    expect(() => draw(`<g ${scale}><rect ${BOX} ${scale}/></g>`)).toThrow('far off the canvas')
    expect(() => draw(`<g data-transform="${turns.join(';')}">${`<rect ${BOX}/>`.repeat(600)}</g>`)).toThrow(
      'over 16000 elements',
    )
  })
})
