import { mount } from '@vue/test-utils'
import { beforeEach, describe, expect, it } from 'vitest'
import { defineComponent, h, inject, nextTick, ref } from 'vue'
import { scopeClonedDrawings, scopeDrawingIds } from '../../packages/client/src/diagram/drawing-ids.ts'
import { listDrawingSteps, renderDrawingState } from '../../packages/client/src/diagram/drawing-states.ts'
import SvgDrawing from '../../packages/client/src/diagram/SvgDrawing.vue'
import { parseDrawing } from '../../packages/client/src/drawing-registry.ts'
import CodeBlock from '../../packages/client/src/renderer/CodeBlock.vue'
import { provideSlideContext, slideContextKey } from '../../packages/client/src/renderer/slide-context.ts'
import { provideSlidevClient } from '../../packages/client/src/slide/client.ts'
import { SLIDEV_ELEMENTS_KEY } from '../../packages/client/src/slide/useSlidevElements.ts'
import CodeDrawing from '../../packages/client/src/slidev/layouts/code-drawing.vue'
import { draw } from '../../packages/diagrams/test/drawings/draw.ts'

const BOX = 'x="10" y="100" width="100" height="100"'
const MOVING = `<rect class="box" ${BOX} data-transform="2: translate(200 0)"/><text x="600" y="50" data-click="3">End</text>`
const GROWING = `<rect class="box" ${BOX} data-click="2"/>`
const SHADED = `<circle class="solid blue shaded" cx="99" cy="99" r="50" data-transform="1: translate(200 0)"/>
  <text x="600" y="50">url(#dr-id-a) id="dr-id-a"</text>`

const click = ref(0)
const isActive = ref(true)
const isPrintMode = ref(false)

interface SlideOptions {
  ranges?: string
  startLine?: number
  revealsLines?: boolean
  renderContext?: 'slide' | 'overview'
}

async function settle(): Promise<void> {
  await nextTick()
  await nextTick()
}

/** Mounts a drawing beside four lines of code. Returns the element that contains the slide's pages. */
async function mountSlide(body: string, options: SlideOptions = {}, copies = 1): Promise<Element> {
  const { ranges = '1', startLine, revealsLines, renderContext = 'slide' } = options
  const drawing = parseDrawing(draw(body).svg)!
  const renderLines = () => [...'abcd'].map(text => h('span', { class: 'line' }, text))
  const renderBody = () => [
    h(CodeBlock, { ranges: ranges.split('|'), startLine }, () => h('pre', h('code', renderLines()))),
    h(SvgDrawing, { drawing }),
  ]
  const Slide = defineComponent(() => {
    provideSlideContext({ no: ref(1), click, renderContext, frontmatter: { revealsLines } })
    return () => h('div', { class: 'page' }, h('div', { class: 'slide' }, h(CodeDrawing, null, renderBody)))
  })

  const provide = { [SLIDEV_ELEMENTS_KEY]: { printed: '.page', slide: '.slide' } }
  const render = () =>
    h(
      'div',
      Array.from({ length: copies }, () => h(Slide)),
    )
  const { element } = mount({ render }, { global: { provide } })
  await settle()
  return element
}

async function goTo(target: number): Promise<void> {
  click.value = target
  await settle()
}

function readLines(page: Element, selector: string): string {
  return Array.from(page.querySelectorAll(`.line${selector}`), line => line.textContent).join('')
}

function listIds(root: Element): string[] {
  return Array.from(root.querySelectorAll('svg [id]'), ({ id }) => id)
}

function expectOwnIds(root: Element): void {
  expect(listIds(root)).toEqual([...new Set(listIds(root))])

  for (const svg of root.querySelectorAll('svg')) {
    const references = Array.from(svg.innerHTML.matchAll(/="url\(#([^)]+)\)/g), match => match[1])
    expect(references).not.toEqual([])
    expect(listIds(svg)).toEqual(expect.arrayContaining(references))
    expect(svg.querySelector('text')!.textContent).toBe('url(#dr-id-a) id="dr-id-a"')
  }
}

beforeEach(() => {
  click.value = 0
  isActive.value = true
  isPrintMode.value = false
  provideSlidevClient({
    configs: {},
    useSlideContext: () => inject(slideContextKey),
    useIsSlideActive: () => isActive,
    useNav: () => ({ isPrintMode, isPrintWithClicks: ref(false), slides: ref([]) }),
  } as never)
})

describe('a move', () => {
  it('changes the same element, forwards and backwards', async () => {
    const slide = await mountSlide(MOVING)
    const svg = slide.querySelector('svg')!
    const part = svg.querySelector('[data-move]')!
    const start = part.getAttribute('style')

    await goTo(2)
    expect(part.getAttribute('style')).toContain('200px')
    expect(svg.dataset.stepping).toBe('forward')

    await goTo(1)
    expect(svg.querySelector('[data-move]')).toBe(part)
    expect(part.getAttribute('style')).toBe(start)
    expect(svg.dataset.stepping).toBe('backward')
  })

  it("isn't animated on opening a slide at a later click, or on coming back to it", async () => {
    click.value = 2
    const svg = (await mountSlide(MOVING)).querySelector('svg')!
    expect(svg.querySelector('[data-move]')!.getAttribute('style')).toContain('200px')
    expect(svg.dataset.stepping).toBeUndefined()

    await goTo(3)
    for (const [isShown, target] of [
      [false, 3],
      [true, 0],
    ] as const) {
      isActive.value = isShown
      await goTo(target)
      expect(svg.dataset.stepping).toBeUndefined()
    }
  })

  it('is finished and still in the overview', async () => {
    const svg = (await mountSlide(MOVING, { renderContext: 'overview' })).querySelector('svg')!
    await goTo(1)

    expect(svg.querySelector('[data-move]')!.getAttribute('style')).toContain('200px')
    expect(svg.dataset.stepping).toBeUndefined()
  })

  it('gets a printed page before it', () => {
    const steps = listDrawingSteps(parseDrawing(draw(MOVING).svg)!)

    expect(steps.filter(({ isPrinted }) => isPrinted).map(({ frame }) => frame)).toEqual([1, 3])
  })

  it('is the same on a slide and in markup that is written ahead of time', async () => {
    const body = `${MOVING}<rect data-click="1-2" data-class="2: solid" x="400" width="50" height="50"/>`
    const slide = await mountSlide(body)
    const written = document.createElement('div')
    const readParts = (root: Element) =>
      Array.from(root.querySelectorAll('svg *'), ({ attributes }) =>
        Array.from(attributes, ({ name, value }) => `${name}=${value}`).sort(),
      )

    for (const target of [0, 3, 1, 2, 0]) {
      await goTo(target)
      written.innerHTML = renderDrawingState(draw(body).svg, target)
      expect(readParts(slide)).toEqual(readParts(written))
    }
  })
})

describe('gradient IDs', () => {
  it('differ on every slide and printed page, and are the same each time', async () => {
    isPrintMode.value = true
    const pages = await mountSlide(SHADED, {}, 2)

    expect(pages.querySelectorAll('svg')).toHaveLength(4)
    expectOwnIds(pages)
    expect(listIds(await mountSlide(SHADED, {}, 2))).toEqual(listIds(pages))
  })

  it('are scoped alike in markup and in a clone', () => {
    const { svg } = draw(SHADED)
    const page = document.createElement('div')
    page.innerHTML = `<div>${scopeDrawingIds(svg, 'copy')}</div><div>${svg}</div>`
    expectOwnIds(page)

    scopeClonedDrawings([page.lastElementChild!], 'copy')
    expect(page.lastElementChild!.innerHTML).toBe(page.firstElementChild!.innerHTML)
  })
})

describe('code beside a drawing', () => {
  it.each([
    [{ ranges: '1|2|3-4' }, ['a', 'ab', 'abcd']],
    [{ ranges: '1|3|2' }, ['ad', 'acd', 'abcd']],
    [{ ranges: '1|1-2|all' }, ['a', 'ab', 'abcd']],
    [{ ranges: 'all|1-2|3-4' }, ['', 'ab', 'abcd']],
    [{ ranges: '10|11|12-13', startLine: 10 }, ['a', 'ab', 'abcd']],
    [{ ranges: '1|2|3-4', revealsLines: false }, ['abcd', 'abcd', 'abcd']],
  ])('shows its lines with %o', async (options, expected) => {
    const slide = await mountSlide(GROWING, { revealsLines: true, ...options })

    for (const target of [0, 1, 2, 1, 0]) {
      await goTo(target)
      expect(readLines(slide, ':not(.waiting)')).toBe(expected[target])
      expect(slide.querySelector('path')!.hasAttribute('visibility')).toBe(target < 2)
    }
  })

  it.each([
    [MOVING, true, ['ab: b', 'abcd: d']],
    [MOVING, false, ['abcd: b', 'abcd: d']],
    [GROWING, false, ['abcd: d']],
    [`<rect class="box" ${BOX}/>`, true, ['abcd: d']],
  ])("prints each page with its own click's lines and highlight (%#)", async (body, revealsLines, expected) => {
    isPrintMode.value = true
    click.value = Infinity
    const { children } = await mountSlide(body, { ranges: '1|2|3|4', revealsLines })

    const describePage = (page: Element) => `${readLines(page, ':not(.waiting)')}: ${readLines(page, '.highlighted')}`
    expect(Array.from(children, describePage)).toEqual(expected)
  })
})
