// @module-tag full
import type { Browser, Page } from 'playwright-core'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { projectRoot } from '#base/paths'
import { getSvgSize } from '#compiler/utils'
import { launchChromium } from '../../packages/cli/src/browser/chromium.ts'
import { highlightMarkup } from '../../packages/client/src/diagram/highlight-nodes.ts'
import { renderPortraitDiagram } from '../../packages/diagrams/src/mermaid/portrait/render.ts'
import { preparePage } from '../../packages/diagrams/src/mermaid/prepare-page.ts'
import { renderDiagram } from '../../packages/diagrams/src/mermaid/render.ts'

const CHAIN = 'flowchart TD\na[Write] --> b[Stamp] --> c[Post]'
const RED = 'rgb(255, 0, 0)'
const BLUE = 'rgb(0, 0, 255)'

let browser: Browser
let page: Page
let viewer: Page

beforeAll(async () => {
  browser = await launchChromium()
  page = await browser.newPage({ offline: true })
  viewer = await browser.newPage({ offline: true })
  await preparePage(page)
  for (const name of ['tokens', 'diagram'])
    await viewer.addStyleTag({ path: join(projectRoot, `packages/client/src/styles/${name}.css`) })
})
afterAll(() => browser.close())

async function draw(source: string): Promise<string> {
  return (await renderDiagram(page, source, 'hash'))[0]!.svg
}

function readStyle(svg: string, selector: string, property: string, scheme = 'light'): Promise<string[]> {
  return viewer.evaluate(
    ({ svg, selector, property, scheme }) => {
      document.body.className = scheme
      document.body.innerHTML = svg
      return Array.from(document.querySelectorAll(selector), part => getComputedStyle(part).getPropertyValue(property))
    },
    { svg, selector, property, scheme },
  )
}

it('draws a styled diagram at the size of the plain one', async () => {
  const svg = await draw(`${CHAIN}\nstyle c fill:#cfc`)

  expect(getSvgSize(svg)).toEqual(getSvgSize(await draw(CHAIN)))
  expect(svg).toContain('</title>')
})

it.each([
  CHAIN,
  `${CHAIN}\nsubgraph group\ndirection LR\na\nend`,
  `${CHAIN}\n%% rows a | b | c\n%% portrait a | b | c`,
  'stateDiagram-v2\na --> b\nb --> c',
  'block-beta\na b c',
])('keeps the styles and title of %j, on a slide and on a phone', async body => {
  const styles = 'classDef default fill:blue\nclassDef hot fill:red\nclass b,c hot\nstyle c fill:#00f'
  const source = `---\ntitle: "R&D: <$&>"\n---\n${body}\n${styles}`
  const portrait = await renderPortraitDiagram(page, source, 'hash')

  for (const svg of [await draw(source), await draw(source.replaceAll('\n', '\r\n')), portrait!.svg]) {
    expect(await readStyle(svg, '.box', 'fill', 'dark')).toEqual([BLUE, RED, BLUE])
    expect(svg).toContain('>R&amp;D: &lt;$&amp;&gt;</text>')
  }
})

it('counts invisible and parallel links as Mermaid does', async () => {
  const styles = 'linkStyle default stroke:blue\nlinkStyle 2 stroke:red,stroke-dasharray: 2, 4'
  const svg = await draw(`flowchart LR\na ~~~ b\na --> b\na --> b\n${styles}`)

  expect(await readStyle(svg, '.head', 'fill')).toEqual([BLUE, RED])
  expect(await readStyle(svg, '.line', 'stroke-dasharray')).toEqual(['none', '2px, 4px'])
})

it('changes a text colour only where it would be unreadable', async () => {
  const svg = await draw('flowchart LR\na\nstyle a color:#000')

  expect(await readStyle(svg, 'text', 'fill')).toEqual(['rgb(0, 0, 0)'])
  expect(await readStyle(svg, 'text', 'fill', 'dark')).toEqual(['rgb(255, 255, 255)'])
})

it("keeps labels light in the dark reading view, whose --text isn't a colour", async () => {
  const svg = await draw(CHAIN)
  const inPage = `<main style="--text: 40rem">${svg}</main>`

  expect(await readStyle(inPage, 'text', 'fill', 'dark')).toEqual(await readStyle(svg, 'text', 'fill', 'dark'))
})

it('shows a highlight step on styled nodes', async () => {
  const svg = await draw(`${CHAIN}\nclassDef default fill:blue,stroke:red,stroke-width:2px\n%% step b`)
  const step = highlightMarkup(svg, new Set(['b']))

  expect((await readStyle(step, '.box', 'fill')).map(fill => fill === BLUE)).toEqual([false, true, false])
  expect(await readStyle(step, '.box', 'stroke-width')).toEqual(['3px', '5px', '3px'])
})

it('gives no badge or symbol to a class that the author defines', async () => {
  const svg = await draw('flowchart LR\na:::good --> b\nclass b user\nclassDef good,user fill:red')

  expect(await readStyle(svg, '.box, .badge, .symbol', 'fill')).toEqual([RED, RED])
})

it('keeps a label that reads like a class statement', async () => {
  const svg = await draw('flowchart LR\na[Storage class for db] --> b\nclass b db\nclassDef db fill:red')

  expect(svg).not.toContain('db_')
  expect((await readStyle(svg, '.box', 'fill'))[1]).toBe(RED)
})

it.each(['flowchart LR\na --> b', 'stateDiagram-v2\na --> b', 'block-beta\na b'])(
  'draws colour functions in %j',
  async body => {
    const source = `${body}\nstyle a fill:rgba(255, 0, 0, .2)\nclassDef cold fill:hsl(240,100%,50%);\nclass b cold`
    const portrait = await renderPortraitDiagram(page, source, 'hash')

    for (const svg of [await draw(source), portrait!.svg])
      expect(await readStyle(svg, '.box', 'fill')).toEqual(['rgba(255, 0, 0, 0.2)', BLUE])
  },
)

it.each(['14px', '10pt', '1.2em', '90%'])('fits text to the slide despite font-size:%s', async size => {
  const svg = await draw(`${CHAIN}\nstyle a font-size:${size},fill:red`)

  expect(getSvgSize(svg)).toEqual(getSvgSize(await draw(CHAIN)))
  expect((await readStyle(svg, '.box', 'fill'))[0]).toBe(RED)
})

it('keeps the style of each arrow, on a slide and on a phone', async () => {
  const source = `${CHAIN}\nlinkStyle 0 stroke:red\nlinkStyle 1 stroke:blue`
  const portrait = await renderPortraitDiagram(page, source, 'hash')

  for (const svg of [await draw(source), portrait!.svg])
    expect(await readStyle(svg, '.edge .head', 'fill')).toEqual([RED, BLUE])
})

it('limits the size of a flowchart that parses only once its colours are converted', async () => {
  const source = `flowchart LR\n${Array.from({ length: 400 }, (_, i) => `n${i}`).join('\n')}`
  const error: unknown = await draw(source).catch((reason: Error) => reason.message.split('\n')[0])

  await expect(draw(`${source}\nstyle n0 fill:rgb(0,0,0)`)).rejects.toThrow(String(error))
})

it("adjusts an arrow to a group's fill if only its head is on it", async () => {
  const source = 'flowchart LR\nsubgraph group\nb\nend\na -->|a label that makes the arrow long| b\na --> c & d'
  const readHead = async (text: string): Promise<string[]> =>
    readStyle(await draw(text), '[data-to=b] .head', 'fill', 'dark')

  expect(await readHead(`${source}\nstyle group fill:#bdf`)).not.toEqual(await readHead(source))
})

it('ignores a misspelt colour', async () => {
  const svg = await draw('flowchart LR\na --> b\nstyle a fill:gren,color:blakc')
  const [first, second] = await readStyle(svg, '.box', 'fill')

  expect(first).toBe(second)
  expect(await readStyle(svg, 'text', 'visibility')).toEqual(['visible', 'visible'])
})

it.each([
  `${CHAIN}\nstyle a fill:red,font-size:40px`,
  `${CHAIN}\nstyle a stroke-width:900px`,
  `---\ntitle: Post\nconfig:\n  theme: forest\n---\n${CHAIN}`,
  'stateDiagram-v2\na:::odd --> b\nclassDef odd fill:url(#pattern)',
  'stateDiagram-v2\na --> b\nclassDef end fill:red\nclass b end',
])('leaves %j to Mermaid', async source => {
  expect(await draw(source)).toContain('foreign-diagram')
})
