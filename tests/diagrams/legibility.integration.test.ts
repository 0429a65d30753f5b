import type { Browser, Page } from 'playwright-core'
import type { Box } from '../../src/diagrams/stage/types.ts'
import type { RenderedDiagram } from '../../src/diagrams/svg-utils.ts'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { collectAssetRequests } from '#compiler'
import { getSvgSize } from '#compiler/utils'
import { launchChromium } from '../../src/build/chromium.ts'
import { isNarrow } from '../../src/diagrams/keep-released-width.ts'
import { preparePage } from '../../src/diagrams/prepare-page.ts'
import { renderDiagram } from '../../src/diagrams/render.ts'
import { overlaps } from '../../src/diagrams/stage/geometry.ts'
import { MIN_FONT_SIZE, STAGE } from '../../src/diagrams/svg-utils.ts'

let browser: Browser
let page: Page

beforeAll(async () => {
  browser = await launchChromium()
  page = await browser.newPage({ offline: true })
  await preparePage(page)
})
afterAll(() => browser.close())

/** Leaves the light drawing in the page. */
async function draw(source: string): Promise<RenderedDiagram> {
  const [drawing] = await renderDiagram(page, source, 'hash')
  await page.locator('main').evaluate((main, svg) => {
    main.innerHTML = svg.replaceAll('{id}', 'shown')
    main.querySelector('.scheme-dark')?.remove()
  }, drawing!.svg)
  return drawing!
}

function listBoxes(selector: string): Promise<Box[]> {
  return page.locator(selector).evaluateAll(elements =>
    elements.map(element => {
      const { x, y, width, height } = element.getBoundingClientRect()
      return { x: x + width / 2, y: y + height / 2, width, height }
    }),
  )
}

const chain = Array.from({ length: 12 }, (_, i) => `s${i}[Do step ${i}]`).join(' --> ')

it.each([
  ['TD', ''],
  ['RL', ''],
  ['LR', 's2{Clean?} -->|no| again[Wash again] --> s1'],
  ['BT', 'subgraph Checks\ns3\ns4\nend\ns11 -.-> s0'],
])('wraps a long %s flowchart with %j into rows', async (direction, more) => {
  const { svg, minFontSize } = await draw(`flowchart ${direction}\n${chain}\n${more}`)
  const [first, second, last] = await listBoxes('[data-node=s0], [data-node=s1], [data-node=s11]')

  expect(minFontSize).toBeGreaterThanOrEqual(MIN_FONT_SIZE)
  expect(getSvgSize(svg)!.height).toBeLessThanOrEqual(STAGE.fullHeight + 1)
  expect(svg).toContain('data-film')
  expect(second!.x < first!.x).toBe(direction === 'RL')
  expect(last!.y).toBeGreaterThan(first!.y + first!.height)
})

it('wraps a long state diagram that runs from left to right', async () => {
  const transitions = Array.from({ length: 10 }, (_, i) => `Station${i} --> Station${i + 1}: depart`)
  const { minFontSize } = await draw(`stateDiagram-v2\ndirection LR\n${transitions.join('\n')}`)

  expect(minFontSize).toBeGreaterThanOrEqual(MIN_FONT_SIZE)
})

it('keeps a long word in a diamond whole', async () => {
  const word = 'Donaudampfschifffahrtsgesellschaftskapitän'
  const { svg } = await draw(`flowchart LR\nsubgraph Crew\ndirection TB\na{${word}} --> b\nend`)

  expect(svg).toContain(`>${word}<`)
})

it('shares a layout between repeated diagrams with icons', async () => {
  const fences = ['-->', '-.->'].map(arrow => `~~~mermaid\nflowchart LR\na[fa:fa-user Sender] ${arrow} b[Post]\n~~~`)
  const [request] = collectAssetRequests(fences.join('\n\n'), 'a.md').diagrams

  expect((await draw(request!.source)).svg).toContain('staged repeated')
})

it('keeps the released lines of a sequence if another section may hide its slide', async () => {
  const note = '手紙を書いて切手を貼ります'.repeat(3)
  const source = `sequenceDiagram\na->>b: Post\nNote over a: ${note}`
  const article = `## Title\n\n~~~mermaid\n${source}\n~~~\n\n## Empty\n\n<!-- slide: this, hide only -->`
  const [request] = collectAssetRequests(article, 'a.md').diagrams

  expect((await draw(request!.source)).svg).toContain(`>${note}</text>`)
  expect((await draw(source)).svg).not.toContain(`>${note}</text>`)
})

it('keeps a long flowchart in one row if its direction is fixed', async () => {
  await draw(`flowchart LR\n${chain}\n%% keep direction`)
  expect(new Set((await listBoxes('.node')).map(({ y }) => Math.round(y))).size).toBe(1)
})

it.each([
  'section Foundations and drainage\nDig :a, 2020-03-01, 20d\nsection Walls\nBuild :after a, 60d',
  'tickInterval 1day\nsection Bauwerksabdichtungsarbeiten\nStart :milestone, 2020-03-01, 0d\nSeal :2020-03-01, 40d',
  'section Plan\nWrite the specification with everyone who is involved in it :a, 2020-03-01, 14d\nBuild :after a, 12d',
])('keeps the labels of the Gantt chart %j apart', async body => {
  await draw(`gantt\n${body}`)
  const texts = await listBoxes('main text:not(:empty)')
  const bars = await listBoxes('rect.task')

  expect((await listBoxes('.tick text')).length).toBeGreaterThan(3)
  for (const text of texts) expect(texts.filter(other => overlaps(text, other))).toEqual([text])
  for (const name of await listBoxes('.sectionTitle')) expect(bars.filter(bar => overlaps(name, bar))).toEqual([])
})

it.each([
  ['flowchart LR\na@{ icon: "fa:user", label: "Sender" } --> b[fa:fa-envelope]', ['Sender', 'envelope']],
  ['architecture-beta\ngroup g(logos:aws)[Shop]\nservice db(logos:redis)[Cache] in g', ['Cache', 'redis', 'Shop']],
])('shows words instead of the icons of %j', async (source, labels) => {
  await draw(source)
  expect(await page.locator('main :is(text, foreignObject)').allTextContents()).toEqual(labels)
})

it.each([
  ['a long flowchart', `flowchart TD\n${Array.from({ length: 9 }, (_, i) => `Measurement_number_${i}`).join(' --> ')}`],
  ['icons', 'flowchart LR\na[fa:fa-user] --> b[fa:fa-envelope]'],
  ['a Gantt chart', `gantt\ntickInterval 1month\n${'Task :2020-03-01, 80d\n'.repeat(17)}`],
])('keeps the released width of %s if another section may hide its slide', async (_, source) => {
  const article = `## Title\n\n- A secret\n\n~~~mermaid\n${source}\n~~~\n\n## Empty\n\n<!-- slide: this, hide only -->`
  const [request] = collectAssetRequests(article, 'a.md').diagrams

  expect(isNarrow(await draw(request!.source))).toBe(true)
  expect(isNarrow(await draw(source))).toBe(false)
})
