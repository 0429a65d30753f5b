// @module-tag full
import type { Browser, Page } from 'playwright-core'
import type { Box } from '../../packages/diagrams/src/mermaid/flowchart/types.ts'
import type { PageGlobals } from '../../packages/diagrams/src/mermaid/page/index.ts'
import type { RenderedDiagram } from '../../packages/diagrams/src/mermaid/svg-utils.ts'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { collectAssetRequests } from '#compiler'
import { getSvgSize } from '#compiler/utils'
import { getContrastRatio, mixColours } from '#unfold/colors'
import { launchChromium } from '../../packages/cli/src/browser/chromium.ts'
import { convertStateDiagram } from '../../packages/diagrams/src/mermaid/convert-state-diagram.ts'
import { getThemeColours } from '../../packages/diagrams/src/mermaid/page/theme.ts'
import { renderPortraitDiagram } from '../../packages/diagrams/src/mermaid/portrait/render.ts'
import { preparePage } from '../../packages/diagrams/src/mermaid/prepare-page.ts'
import { renderDiagram } from '../../packages/diagrams/src/mermaid/render.ts'
import { overlaps } from '../../packages/diagrams/src/mermaid/stage/geometry.ts'
import { MIN_FONT_SIZE, STAGE } from '../../packages/diagrams/src/mermaid/svg-utils.ts'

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

it('wraps Chinese in a diamond', async () => {
  const question = '厨房是否已经检查所有的食材'
  const { svg } = await draw(`flowchart TB\na{${question}} --> b\n%% rows a | b`)
  const lines = await page.locator('[data-node=a] text').allTextContents()

  expect(svg).not.toContain(`>${question}<`)
  expect(lines.join('')).toBe(question)
})

it('keeps a long word in a diamond whole', async () => {
  const word = 'Donaudampfschifffahrtsgesellschaftskapitän'
  const { svg } = await draw(`flowchart LR\nsubgraph Crew\ndirection TB\na{${word}} --> b\nend\n%% rows a | b`)

  expect(svg).toContain(`>${word}<`)
})

it.each(['%% step a', '%% rows a | b | c d'])('simplifies what it has no drawing for, with %j', async directive => {
  const nodes = 'a["`**Bold** snake_case`"] --> b["H<sub>2</sub>O"]\nc@{ shape: doc, label: "Form" }'
  const { svg } = await draw(
    `flowchart LR\nsubgraph g[Lab]\n${nodes}\nend\nsubgraph d[Empty]\nend\ng --> a\n${directive}`,
  )
  const words = (await page.locator('.node text').allTextContents()).flatMap(line => line.split(' '))

  expect(svg).not.toContain('foreign-diagram')
  expect(words.toSorted()).toEqual(['Bold', 'Empty', 'Form', 'H2O', 'snake_case'])
})

it('shares a layout between repeated diagrams with icons', async () => {
  const fences = ['-->', '-.->'].map(arrow => `~~~mermaid\nflowchart LR\na[fa:fa-user Sender] ${arrow} b[Post]\n~~~`)
  const [request] = collectAssetRequests(fences.join('\n\n'), 'a.md').diagrams

  expect((await draw(request!.source)).svg).toContain('staged repeated')
})

it('wraps a Japanese note in a sequence', async () => {
  const note = '手紙を書いて切手を貼ります'.repeat(3)
  const source = `sequenceDiagram\na->>b: Post\nNote over a: ${note}`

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

/** Asks Mermaid which states share a group, and in which composite state each one is. */
function readGroups(source: string): Promise<string[]> {
  return page.evaluate(async source => {
    const { mermaid } = globalThis as unknown as PageGlobals
    await mermaid.parse(source)
    const { db } = await mermaid.mermaidAPI.getDiagramFromText(source)
    const nodes: { id: string; parentId?: string }[] = db.getData().nodes
    const getName = (id = ''): string => /^(?:s_|state-bar-)?([a-z]+)$/i.exec(id)?.[1] ?? ''

    const groups = Map.groupBy(
      nodes.filter(({ id }) => getName(id)),
      ({ parentId }) => parentId,
    )
    return Array.from(groups, ([id, states]) => `${getName(id)}: ${states.map(({ id }) => getName(id)).sort()}`).sort()
  }, source)
}

const SHOP = 'stateDiagram-v2\nstate Shop {\nPaid --> Packing\n}\nstate Warehouse {\nPacking --> Shipped\n}'

it.each([
  'state A {;a --> b;};state B {;b --> c;};c --> a',
  'state A {;state B {;a --> b;};b --> c;}',
  'state A {;a --> b;state B {;b --> c;};}',
  'state A {;a --> b;--;c --> d;--;b --> e;}',
  'state A {;a;state B {;b --> c;};};state C {;d --> B;}',
  'state A {;a --> b;};state B {;c;b: Busy;}',
  'state A {;a --> b;};state B {;c;note left of b: Busy;}',
  'a --> b;state A {;c;state b <<fork>>;}',
  'state A {;a --> b;};state B {;c;style b fill:red;}',
])('groups the states of %j as Mermaid does', async body => {
  const source = `stateDiagram-v2\n${body.replaceAll(';', '\n')}`
  expect(await readGroups(convertStateDiagram(source)!)).toEqual(await readGroups(source))
})

it('leaves a shared state to Mermaid if its group has a direction', () => {
  expect(convertStateDiagram(SHOP.replace('Shipped', 'Shipped\ndirection LR'))).toBeUndefined()
})

function listFills(selector: string): Promise<{ channels: number[]; opacity: number }[]> {
  return page.locator(selector).evaluateAll(shapes =>
    shapes.map(shape => {
      const { fill, opacity } = getComputedStyle(shape)
      return { channels: fill.match(/\d+/g)!.map(Number), opacity: Number(opacity) }
    }),
  )
}

it("tells a Gantt chart's sections apart", async () => {
  await draw(`gantt\n${['A', 'B', 'C'].map(name => `section ${name}\nTask :2020-03-01, 7d`).join('\n')}`)
  const bands = (await listFills('rect.section')).map(({ channels, opacity }) => {
    const hex = `#${channels.map(channel => channel.toString(16).padStart(2, '0')).join('')}`
    return mixColours(getThemeColours('light').paper, hex, opacity)
  })

  expect(getContrastRatio(bands[0]!, bands[1]!)).toBeGreaterThan(1.2)
  expect(getContrastRatio(bands[1]!, bands[2]!)).toBeGreaterThan(1.2)
})

function createBarChart(count: number, label: string, orientation = ''): string {
  const labels = Array.from({ length: count }, (_, i) => `${label} ${i}`)
  return `xychart-beta ${orientation}\nx-axis Reason ${JSON.stringify(labels)}\nbar [${labels.map((_, i) => i + 1)}]`
}

function createPie(values: number[]): string {
  return `pie\n${values.map((value, i) => `"Item ${i}": ${value}`).join('\n')}`
}

it('wraps the labels of a crowded axis', async () => {
  const { warning } = await draw(createBarChart(6, 'Borrowing printed books'))
  const texts = await listBoxes('main text')

  expect(warning).toBeUndefined()
  expect(await page.locator('.bottom-axis .label text').allTextContents()).toContain('Borrowing printed books 5')
  for (const text of texts) expect(texts.filter(other => overlaps(text, other))).toEqual([text])
})

it('slants the labels that are too wide to wrap', async () => {
  const { warning } = await draw(createBarChart(12, 'Photocopying'))

  expect(warning).toBeUndefined()
  expect(await page.locator('.bottom-axis .label text[transform*="rotate(-30)"]').count()).toBe(12)
})

it('gives a dozen slices distinct colours, and lists the percentages that have no room', async () => {
  const { warning } = await draw(createPie([50, 22, 10, 3, 3, 2, 2, 2, 2, 2, 1.5, 0.5]))
  const colours = (await listFills('.legend rect')).map(({ channels }) => channels)
  const distances = colours.flatMap((one, i) =>
    colours.slice(0, i).map(other => Math.hypot(...one.map((channel, at) => channel - other[at]!))),
  )

  expect(warning).toBeUndefined()
  expect(Math.min(...distances)).toBeGreaterThan(60)
  expect(await page.locator('.slice').allTextContents()).toEqual(['50%', '22%', '10%'])
  expect(await page.locator('.legend').allTextContents()).toEqual(
    expect.arrayContaining(['Item 0 · 50%', 'Item 3 · 3%', 'Item 11 · <1%']),
  )
})

it.each([
  ['"Day 0" and "Day 1" overlap', createBarChart(80, 'Day')],
  ['are left out', createBarChart(2, 'Far too long '.repeat(12), 'horizontal')],
  [
    'values of the first series',
    '%%{init: {"xyChart": {"showDataLabel": true}}}%%\nxychart-beta\nbar [30, 35]\nbar [10, 20]',
  ],
  ['colours repeat', createPie(Array.from({ length: 13 }, (_, i) => i + 1))],
  ['"Coffee" and "Tea" overlap', 'quadrantChart\nTea: [0.3, 0.3]\nCoffee: [0.3, 0.3]'],
])('warns about a chart: %s', async (message, source) => {
  expect((await draw(source)).warning).toContain(message)
})

/** Names the direction from one node to another, if they are in line. */
async function findDirection(from: string, to: string): Promise<string | undefined> {
  const [[a], [b]] = (await Promise.all([from, to].map(id => listBoxes(`.node[data-node=${id}]`)))) as [[Box], [Box]]
  if (Math.abs(a.y - b.y) < a.height / 2) return a.x < b.x ? 'LR' : 'RL'
  if (Math.abs(a.x - b.x) < a.width / 2) return a.y < b.y ? 'TB' : 'BT'
  return undefined
}

function createGroup(id: string, direction: string, body: string): string {
  return `subgraph ${id}\ndirection ${direction}\n${body}\nend`
}

const TWO_ROWS = `flowchart TB\n${createGroup('one', 'LR', 'a --> b --> c')}\n${createGroup('two', 'LR', 'd --> e --> f')}`

it.each([
  [`${TWO_ROWS}\nx --> a --> d`, { 'a b': 'LR', 'd e': 'LR', 'a d': 'TB' }],
  [`${TWO_ROWS}\nc -->|then| d`, { 'a b': 'LR', 'a d': 'TB', 'c f': 'TB' }],
  [`flowchart TB\n${createGroup('one', 'RL', 'a --> b')}\nx --> a\nb --> x`, { 'a b': 'RL' }],
  [`flowchart LR\n${createGroup('one', 'TD', 'a --> b')}\nx --> a`, { 'a b': 'TB', 'x a': 'LR' }],
  [`flowchart RL\n${createGroup('one', 'BT', 'a --> b')}\nx --> b`, { 'a b': 'BT', 'x b': 'RL' }],
  [
    `flowchart TB\n${createGroup('outer', 'LR', `${createGroup('inner', 'TB', 'a --> b')}\nb --> c`)}\nx --> a`,
    { 'a b': 'TB', 'b c': 'LR' },
  ],
  [`flowchart TB\n${createGroup('one', 'LR', 'a\nb\nc')}\none --> x --> y`, { 'a b': 'LR', 'b c': 'LR' }],
  ['stateDiagram-v2\nstate On {\ndirection LR\na --> b\n}\nx --> a', { 's_a s_b': 'LR', 's_x s_a': 'TB' }],
])('gives the groups of %j their directions', async (source, directions) => {
  const { notice, minFontSize, svg } = await draw(source)

  for (const [ids, direction] of Object.entries(directions))
    expect(await findDirection(...(ids.split(' ') as [string, string])), ids).toBe(direction)
  expect(notice).toBeUndefined()
  expect(minFontSize).toBeGreaterThanOrEqual(MIN_FONT_SIZE)
  expect(svg).toContain('data-film')
})

it.each([
  ['no readable layout', `flowchart LR\n${createGroup('one', 'TB', [...'abcdefgh'].join(' --> '))}\nx --> a`],
  ['Mermaid lays out', `flowchart TB\n${createGroup('A title', 'LR', 'a --> b')}\nx["<b>Bold</b>"] --> a`],
  ['Mermaid lays out', 'stateDiagram-v2\nstate On {\ndirection LR\na --> b\n}\nx --> a\nx: one\nx: two'],
  ['Mermaid lays out', `flowchart TB\n${createGroup('one', 'LR', 'a["<b>Bold</b>"]\nb')}\none --> x`],
  ['Mermaid lays out', 'stateDiagram-v2\nstate On {\ndirection LR\na --> b\n--\nc\n}\nx --> a\nx: one\nx: two'],
  ['%% rows places', `flowchart TB\n${createGroup('one', 'LR', 'a --> b')}\n%% rows a | b`],
])('says why a direction has no effect: %s', async (reason, source) => {
  expect((await draw(source)).notice).toEqual({ line: 2, message: expect.stringContaining(reason) })
})

it('has no notice if Mermaid gives a group its direction', async () => {
  const source = `flowchart TB\n${createGroup('one', 'LR', 'a --> b --> a')}\nx["<b>Bold</b>"] --> one`
  const { notice, svg } = await draw(source)

  expect(notice).toBeUndefined()
  expect(svg).not.toContain('staged')
})

const POST_OFFICE = `C4Container
title The post
Person(sender, "Sender", "Writes and stamps letters")
System_Boundary(post, "Post office") {
  Container(counter, "Counter", "Staff", "Weighs each letter")
  ContainerDb(bags, "Mail bags", "Canvas", "Hold the letters")
}
System_Ext(rail, "Railway", "Carries the bags")
Rel(sender, counter, "Hands in letters and parcels at", "On foot")
Rel(counter, bags, "Sorts letters into")
Rel_Back(bags, rail, "Collects")`

it.each([
  ['a slide', async () => (await draw(POST_OFFICE)).svg],
  ['a phone', async () => (await renderPortraitDiagram(page, POST_OFFICE, 'hash'))!.svg],
])('keeps the labels of a C4 diagram off its boxes on %s', async (_, render) => {
  await page.locator('main').evaluate((main, svg) => void (main.innerHTML = svg), await render())
  const boxes = await listBoxes('.node .box')
  const labels = await listBoxes('.edge text')
  const words = (await page.locator('main text').allTextContents()).join(' ')

  expect(boxes).toHaveLength(4)
  for (const label of labels) expect(boxes.filter(box => overlaps(label, box))).toEqual([])
  for (const [, text] of POST_OFFICE.matchAll(/"(.+?)"/g)) expect(words).toContain(text)
  expect(words).toContain('The post')
})

it("keeps a C4 diagram's colours, numbers and arrowheads, and reports its offsets", async () => {
  const styles = 'UpdateElementStyle(rail, $bgColor="orange")\nUpdateRelStyle(bags, rail, $offsetX="40")'
  const { svg, notice } = await draw(`${POST_OFFICE.replace('C4Container', 'C4Dynamic')}\n${styles}`)
  const [[head], [bags]] = (await Promise.all(['[data-to=rail] .head', '[data-node=bags]'].map(listBoxes))) as [
    [Box],
    [Box],
  ]

  expect((await listFills('[data-node=rail] .box'))[0]!.channels).toEqual([255, 165, 0])
  expect(svg).toContain('>3: Collects<')
  expect(overlaps(head, { ...bags, width: bags.width + 12, height: bags.height + 12 })).toBe(true)
  expect(notice).toEqual({ line: 12, message: expect.stringContaining('offsets') })
})

it('keeps each relation between the same two elements of a C4 diagram', async () => {
  const relations = 'Rel(a, b, "Reads")\nRel(b, a, "Returns")\nRel(a, b, "Writes")'
  const { svg } = await draw(`C4Dynamic\nSystem(a, "API")\nSystem(b, "Store")\n${relations}`)

  for (const label of ['1: Reads', '2: Returns', '3: Writes']) expect(svg).toContain(`>${label}<`)
})

const CROWDED_C4 =
  'C4Context\nSystem(a, "Sender")\nSystem(b, "Receiver")\nRel(a, b, "Writes to")\nRel(b, a, "Replies to")'

it('warns about the labels of a C4 diagram that Mermaid draws', async () => {
  const { warning } = await draw(`%%{init: {"c4": {"diagramMarginY": 20}}}%%\n${CROWDED_C4}`)
  expect(warning).toContain('covers other text')
})

it('leaves a C4 diagram with a boundary inside itself to Mermaid, which reports its errors', async () => {
  const drawing = draw('C4Context\nBoundary(a, "A") {\nBoundary(a, "A") {\nSystem(b, "B")\n}\n}\nRel(b, c, "Calls")')
  await expect(drawing).rejects.toThrow('unknown shape')
})

it("keeps a line off the name of an architecture diagram's service", async () => {
  await draw('architecture-beta\nservice a(server)[Counter]\nservice b(disk)[Bags]\na:B --> T:b')
  const [name] = await listBoxes('.architecture-service text')
  const [line] = await listBoxes('path.edge')
  const hasLineAt = (y: number): Promise<boolean> =>
    page.evaluate(({ x, y }) => document.elementsFromPoint(x, y).some(part => part.matches('.edge')), { x: line!.x, y })

  expect(await hasLineAt(name!.y)).toBe(false)
  expect(await hasLineAt(name!.y + name!.height)).toBe(true)
})
