import { afterEach, describe, expect, it, vi } from 'vitest'
import { listSvgLabels } from '../../packages/cli/src/reading-view/html-text.ts'
import { listDrawingSteps, renderDrawingState } from '../../packages/client/src/diagram/drawing-states.ts'
import { parseDrawing } from '../../packages/client/src/drawing-registry.ts'
import { normalizeDrawings } from '../../packages/diagrams/drawings.ts'
import { draw, printPublicDrawing, wrapSvg } from '../../packages/diagrams/test/drawings/draw.ts'

const BOX = 'x="100" y="100" width="200" height="100"'
const LABEL = '<text x="200" y="150">Cache</text>'
const CHANGING = `<rect class="box blue thick" data-class="2: solid orange" ${BOX}/>${LABEL}`
const RE_HIDDEN_VERSION = /<g visibility="hidden"[^>]*>.*?<\/g>/gs

function listClasses(body: string, click: number): string[] {
  const visible = renderDrawingState(draw(body).svg, click).replace(RE_HIDDEN_VERSION, '')
  return Array.from(visible.matchAll(/class="(dr-[^"]*)"/g), match => match[1]!.replaceAll('dr-', ''))
}

function listPrintedClicks(body: string): number[] {
  return listDrawingSteps(parseDrawing(draw(body).svg)!).flatMap(({ frame, isPrinted }) => (isPrinted ? frame : []))
}

afterEach(() => {
  vi.unstubAllGlobals()
})

describe('data-class', () => {
  it('replaces the classes of the same sort, and the ink of labels', () => {
    expect(listClasses(CHANGING, 1)).toEqual(['box blue thick', 'ink blue on-colour'])
    expect(listClasses(CHANGING, 2)).toEqual(['solid orange thick', 'on-solid orange'])
  })

  it('counts its clicks, and each label once', () => {
    const { clicks, labels, problems, svg } = draw(CHANGING)

    expect({ clicks, problems }).toEqual({ clicks: 2, problems: [] })
    expect(labels).toHaveLength(1)
    for (const click of [0, 1, 2]) expect(listSvgLabels(renderDrawingState(svg, click))).toEqual(['Cache'])
  })

  it('adds no page for a label that gets a shape below it on the same click', () => {
    const changing = '<rect data-class="2: solid" x="500" width="50" height="50"/>'
    const body = `<rect class="tint orange" data-click="2" ${BOX}/>${LABEL}${changing}`

    expect(listPrintedClicks(body)).toEqual([2])
    for (const click of [0, 1, 2]) expect(listSvgLabels(renderDrawingState(draw(body).svg, click))).toEqual(['Cache'])
  })

  it('wakes up a part of an idle group, until the group is dimmed again', () => {
    const body = `<g data-class="1: idle; 3: idle"><rect class="blue" data-class="2: pink" ${BOX}/></g>`

    expect([0, 1, 2, 3].flatMap(click => listClasses(body, click))).toEqual([
      'box blue',
      'box idle',
      'box pink',
      'box idle',
    ])
  })

  it('changes a copy and a word', () => {
    const body = `<defs><rect id="a" ${BOX}/></defs><use href="#a" class="idle" data-class="1: teal"/>
      <text x="600" y="50">one <tspan data-class="1: red">two</tspan></text>`

    expect(listClasses(body, 1)).toEqual(['box teal', 'ink', 'ink red'])
  })

  it('neither fades nor repeats what stays', () => {
    const { svg } = draw(`${CHANGING}<text x="600" y="50">Title</text>`)

    expect(renderDrawingState(svg, 1) + renderDrawingState(svg, 2)).not.toMatch(/data-entering|data-leaving/)
    expect(svg.match(/Title/g)).toHaveLength(1)
  })

  it('prints only the pages that data-click needs', () => {
    expect(listPrintedClicks(CHANGING)).toEqual([2])
    expect(listPrintedClicks(`<g data-click="1-3">${CHANGING}</g><path data-click="4" d="M0 9H9"/>`)).toEqual([3, 4])
  })

  it('gives PowerPoint a slide for each version', () => {
    vi.stubGlobal('location', { search: '?print=versions' })

    expect(listPrintedClicks(CHANGING)).toEqual([1, 2])
  })

  it('reports an overflow once, at the click that causes it', () => {
    const body = `<rect ${BOX}/><text x="200" y="150" data-class="2: huge; 3: red">Overflow</text>`

    expect(draw(body).problems.map(({ message }) => message)).toEqual([
      expect.stringMatching(/leaves its box.* at click 2\./),
    ])
  })

  it.each([
    ['1: ornage', 'unknown class "ornage". Did you mean "orange"?'],
    ['solid orange', 'such as "2: solid orange"'],
    ['1: red, 2: blue', 'such as "2: solid orange"'],
    ['31: red', 'from 1 to 30'],
  ])('explains %s', (value, message) => {
    const { problems } = draw(`<rect data-class="${value}" ${BOX}/>`)

    expect(problems).toMatchObject([{ line: 2, message: expect.stringContaining(message) }])
    expect(problems[0]!.isNotice).toBeFalsy()
  })

  it('counts every state towards the limits', () => {
    const changes = Array.from({ length: 30 }, (_, index) => `${index + 1}: red`).join(';')

    expect(() => draw(`<g data-class="${changes}">${LABEL.repeat(50)}</g>`)).toThrow('use fewer clicks')
  })

  it("survives a revision, without another tool's data", () => {
    const source = wrapSvg(`${CHANGING}<rect fill="red" data-class="secret" ${BOX}/><g data-class="1: red secret"/>`)
    const normalized = normalizeDrawings(new Map([['a', source]]), new Map()).get('a')!
    const printed = printPublicDrawing(normalized)!.source

    expect(printed).toContain('data-class="2: solid orange"')
    expect(printed).toContain('data-class="1: red"')
    expect(printed).not.toContain('secret')
  })
})
