import { expect, it } from 'vitest'
import { parseDrawing } from '#client/pictures'
import { collectAssetRequests } from '#compiler'
import { renderArticleDiagrams } from '../../src/deck/render-diagrams.ts'

const broken = `flowchart LR
  %% who reads it
  write --> read

  read -->
`
const classes = `classDiagram
  Animal <|-- Duck
  Animal "1" --> "*" Egg : lays
  Animal : +int age
  link Duck "https://elsewhere.example/duck"`
const flowchart = `flowchart TD
  ask{Is it fixed?} -- yes --> done([Done])
  ask -- no --> fix[Fix it] --> ask`
const long = ['sequenceDiagram', ...Array.from({ length: 24 }, (_, i) => `  a->>b: message ${i + 1}`)].join('\n')
const marked = `${long}\n%% clicks 2-3|4-25`
const pie = 'pie\n  "Dogs" : 3\n  "Cats" : 4'
const states = 'stateDiagram-v2\n  [*] --> Open\n  Open --> Closed: push'
const stepped = `${flowchart}\n  %% step ask`

it('renders diagrams, reports the line of a broken one, and removes external links', async () => {
  const requests = [
    { source: broken, line: 10 },
    { source: classes, line: 20 },
    { source: flowchart, line: 30 },
    { source: 'no diagram', line: 40 },
    ...[long, marked, stepped, states, pie].map(source => ({ source, line: 50 })),
  ]
  const drawn = await renderArticleDiagrams(requests, 'a.md', '/deck/a.md')
  const { diagrams, files, problems } = drawn
  expect(problems).toEqual([
    expect.stringMatching(/^a\.md:14: Mermaid syntax error .*"read -->"/),
    expect.stringMatching(/^a\.md:40: unknown Mermaid diagram type/),
  ])
  expect([...diagrams.keys()]).toEqual([classes, flowchart, long, marked, stepped, states, pie])
  const svgs = [...files.values()].map(String)
  for (const svg of svgs) {
    expect(svg).not.toContain('elsewhere')
    expect([...svg.matchAll(/ id="([^"]*)"/g)].every(([, id]) => id!.startsWith('{id}'))).toBe(true)
  }
  // Mermaid's output contains both colour schemes. Ours takes its colours from the page.
  expect(svgs.at(-1)).toMatch(/scheme-light[\s\S]*scheme-dark/)
  expect(svgs[1]).toContain('>Done<')
  expect(svgs[1]).not.toContain('<style')

  // Each line is a click, across all slides of a long sequence, unless the fence or the source defines other steps.
  const getSteps = (source: string) =>
    diagrams
      .get(source)!
      .map(({ name }) => parseDrawing(String(files.get(`/deck/images/${name}.svg`)))!.animation?.steps)
  expect(getSteps(flowchart)).toEqual([[[], [0], [1, 2]]])
  expect(getSteps(long).length).toBeGreaterThan(1)
  expect(getSteps(long).map(steps => steps![0])).toEqual(getSteps(long).map(() => []))
  expect(getSteps(long).flatMap(steps => steps!.slice(1))).toHaveLength(24)
  expect(getSteps(marked)[0]![0]).toEqual([0, 1])
  expect(getSteps(marked).flat(2)).toHaveLength(24)
  expect(getSteps(stepped)).toEqual([undefined])
  expect(getSteps(states)).toEqual([[[], [0], [1]]])
  expect(getSteps(classes)).toEqual([[[], [0], [1]]])
  expect(svgs[0]).toMatch(/foreign-diagram[\s\S]*>Animal<[\s\S]*>\+int age</)
})

it("uses Mermaid's drawing for unrecognised syntax, and warns about what it leaves out", { tags: 'full' }, async () => {
  const styled = `${flowchart}\n  style fix opacity:0.5\n  click fix "https://elsewhere.example/"`
  const withImage = `flowchart LR\n  a["<img src='https://elsewhere.example/a.png'> Logo"]`
  const requests = [styled, `${styled}\n  %% step ask`, withImage].map(source => ({ source, line: 10 }))
  const { files, problems } = await renderArticleDiagrams(requests, 'a.md', '/deck/a.md')
  const svgs = [...files.values()].map(String)
  expect(svgs.map(svg => parseDrawing(svg)!.attributes.class)).toEqual([
    'foreign-diagram',
    'diagram painted inked staged',
    'foreign-diagram',
  ])
  expect(parseDrawing(svgs[0]!)!.animation!.steps).toEqual([[], [0], [1, 2]])
  expect(svgs.join()).not.toContain('elsewhere')
  expect(problems).toEqual([
    expect.stringMatching(/^a\.md:13: .*simplified/),
    expect.stringMatching(/^a\.md:11: .*images/),
  ])
})

async function renderArticle(file: string, ...sections: string[]): Promise<string[]> {
  const text = sections.map((section, i) => `## Part ${i}\n\n${section}\n`).join('\n')
  const { files, problems } = await renderArticleDiagrams(collectAssetRequests(text, file).diagrams, file, '/deck/a.md')
  expect(problems).toEqual([])
  return [...files.values()].map(String)
}
const fence = (code: string): string => `\`\`\`mermaid\n${code}\n\`\`\``

it("draws classes, grids and an outline's subtitles and highlight", { tags: 'full' }, async () => {
  const retry = "sequenceDiagram\n  A--xB: It's lost\n  rect rgba(0,0,255,0.1)\n  A->>B: Again\n  end"
  const sources = [
    'flowchart LR\n  a[Cache<br>in memory]:::good --> b["x < 5"]:::optional',
    'stateDiagram-v2\n  Open --> Shut\n  class Shut bad',
    'block-beta\n  columns 2\n  block:g["Page"]:2\n  a["A"] b["B"]\n  end\n  class a focus\n  class b contrast',
    'block-beta\n  a b c\n  a --> c',
    retry,
  ]
  const [classes, state, grid, crossed, sequence] = await renderArticle('a.outline.md', ...sources.map(fence))
  expect(classes).toMatch(/class="node good".*class="detail"[^>]*>in memory<.*class="badge"/)
  expect(classes).toMatch(/class="node optional".*>x &lt; 5</)
  expect(state).toMatch(/class="node bad".*>Shut<.*class="badge"/)
  expect(grid).toMatch(/class="group-name".*>Page<[\s\S]*class="node focus"[\s\S]*class="node contrast"/)
  expect(crossed).toContain('foreign-diagram')
  expect(sequence).toMatch(/class="highlight"[\s\S]*class="edge bad.*>It’s lost<[\s\S]*class="edge focused".*>Again</)
  // In an article, the colour of a `rect` is the author's.
  expect((await renderArticle('a.md', fence(retry)))[0]).toContain('foreign-diagram')
})

it('shares a layout only between diagrams whose nodes keep their order', { tags: 'full' }, async () => {
  const tree = 'flowchart TB\n  4 --> 2 & 5\n  2 --> 1 & 3'
  const rotated = 'flowchart TB\n  2 --> 1 & 4\n  4 --> 3 & 5'
  const mirrored = 'flowchart TB\n  4 --> 5 & 2\n  2 --> 3 & 1'
  const healthy = 'flowchart LR\n  app --> primary --> replica'
  const failedOver = 'flowchart LR\n  primary:::bad\n  app --> replica'
  const sources = [tree, rotated, `${rotated}\n  class 2 focus`, mirrored, healthy, failedOver]

  const svgs = await renderArticle('a.md', ...sources.map(fence))
  expect(svgs.map(svg => svg.includes('staged repeated'))).toEqual([false, true, true, false, true, true])
})

it.each([
  ['a --- b & c & d', 6],
  ['b & c & d --- a', 6],
  ['a <--> b & c & d', 6],
  ['a --> b & c & d', 4],
])('draws %s with %i line ends', async (links, count) => {
  const [svg] = await renderArticle('a.md', fence(`graph LR\n  ${links}`))
  const paths = Array.from(svg!.matchAll(/class="line" d="([^"]*)"/g), ([, path]) => path!.match(/[\d.]+/g)!)

  expect(new Set(paths.flatMap(numbers => [numbers.slice(0, 2).join(), numbers.slice(-2).join()])).size).toBe(count)
})

it('keeps two boxes with one name apart', async () => {
  const boxes = ['A', 'B'].map(id => `box Node\nparticipant ${id}\nend`).join('\n')
  const [svg] = await renderArticle('a.md', fence(`sequenceDiagram\n${boxes}\nA->>B: hello`))

  expect(svg!.match(/>Node</g)).toHaveLength(2)

  const [first, second] = svg!.matchAll(/class="area" x="([\d.]+)" y="0" width="([\d.]+)"/g)
  expect(Number(second![1]) - Number(first![1]) - Number(first![2])).toBeGreaterThan(3)
})

it('keeps the span of a cell that sticks out of its row', async () => {
  const [svg] = await renderArticle('a.md', fence('block-beta\n  columns 4\n  k l:2 m:3\n  n:4'))
  const widths = Array.from(svg!.matchAll(/<rect [^>]*width="([\d.]+)"/g), ([, width]) => Number(width))

  expect(widths.map(width => Math.round(width / widths[0]!))).toEqual([1, 2, 3, 4])
})

it('shows a diagram over the size limit as code, and draws the rest of its series', async () => {
  const text = ['2', '9000000'].map(span => fence(`block-beta\n  a space:${span} b`)).join('\n\n')
  const requests = collectAssetRequests(text, 'a.md').diagrams
  const { files, problems } = await renderArticleDiagrams(requests, 'a.md', '/deck/a.md')

  expect(files.size).toBe(1)
  expect(problems).toEqual([
    'a.md:7: this diagram is over the limit of 1000 cells. Split it. The diagram is shown as code',
  ])
})
