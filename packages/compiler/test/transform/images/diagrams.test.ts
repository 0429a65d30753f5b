import { parseSync } from '@slidev/parser'
import { describe, expect, it } from 'vitest'
import { collectAssetRequests } from '../../../src/asset-requests.ts'
import { compile } from '../../../src/compile.ts'
import { toPlainText } from '../../../src/model/nodes.ts'
import { splitDiagramContext } from '../../../src/transform/images/diagram-context.ts'

const article = `# A talk

## Before it runs

Two people read it.

\`\`\`mermaid
flowchart LR
  write --> read
\`\`\`

## Not a diagram

\`\`\`sh
mermaid --help
\`\`\`
`
const source = 'flowchart LR\n  write --> read'
const drawing = { name: 'diagram-1', width: 800, height: 200, title: '' }

describe('mermaid diagrams in an article', () => {
  it('requests a diagram with the line where its source starts', () => {
    expect(collectAssetRequests(article, 'a.md').diagrams).toEqual([{ source, line: 8 }])
  })

  it('tells a diagram which of its neighbours repeat its picture', () => {
    const sources = [
      'block-beta\n  columns 2\n  a["App"] b["Zone A"]:2\n  a -- "writes" --> b',
      'block-beta\n  columns 2\n  a["App"] b["Zone A<br>down"]\n  class b bad',
      'block-beta\n  columns 3\n  a["App"] b["Zone A"]',
      'flowchart LR\n  a[User] -->|asks| b[Primary]:::focus',
      'flowchart LR\n  a[User] --x b[Primary<br>down]:::bad',
      'flowchart LR\n  a[Oven] --> b[Bread]',
    ]
    const text = sources.map((code, i) => `## Step ${i}\n\n\`\`\`mermaid\n${code}\n\`\`\`\n`).join('\n')
    const contexts = collectAssetRequests(text, 'a.md').diagrams.map(({ source }) => splitDiagramContext(source))
    expect(contexts.map(({ source }) => source)).toEqual(sources)
    expect(contexts.map(({ series }) => series?.map(other => sources.indexOf(other)).join())).toEqual([
      '0,1',
      '0,1',
      undefined,
      '3,4',
      '3,4',
      undefined,
    ])
  })

  it('shrinks a long title instead of the diagram', () => {
    const text = `# A talk\n\n## When the primary fails, the standby takes over its work\n\n\`\`\`mermaid\n${source}\n\`\`\`\n`
    const [, slide] = compile(text, { file: 'a.md', diagrams: new Map([[source, [drawing]]]) }).slides
    expect(slide!.props.titleSize).toBeLessThan(38)
  })

  it('shows the diagram below its lead and puts the source in the notes', () => {
    const {
      slides: [, slide],
    } = parseSync(compile(article, { file: 'a.md', diagrams: new Map([[source, [drawing]]]) }).text, 'slides.md')
    expect(slide!.content).toContain('Two people read it.')
    expect(slide!.content).toContain('<Diagram name="diagram-1" />')
    expect(slide!.content).not.toContain('flowchart')
    expect(slide!.note).toContain('flowchart LR')
  })

  it('gives each part of a split diagram a slide', () => {
    const parts = [drawing, { ...drawing, name: 'diagram-1-2' }]
    const { slides } = parseSync(
      compile(article, { file: 'a.md', diagrams: new Map([[source, parts]]) }).text,
      'slides.md',
    )
    expect(slides.map(({ content }) => /<Diagram name="(.*?)"/.exec(content)?.[1]).filter(Boolean)).toEqual([
      'diagram-1',
      'diagram-1-2',
    ])
  })

  it("prefixes the titles of later parts with the diagram's title", () => {
    const parts = [drawing, { ...drawing, name: 'diagram-1-2', title: 'The answer' }]
    const { slides } = compile(article, { file: 'a.md', diagrams: new Map([[source, parts]]) })
    const titles = slides.map(({ title }) => toPlainText(title))
    expect(titles.slice(1, 3)).toEqual(['Before it runs', 'Before it runs: The answer'])
  })

  it('shows an unrendered diagram as plain code', () => {
    const {
      slides: [, slide],
    } = parseSync(compile(article, { file: 'a.md' }).text, 'slides.md')
    expect(slide!.content).toContain('```text\nflowchart LR')
  })

  it('removes the comments of an unrendered diagram', () => {
    const commented =
      '%% secret one\n%%{init: {"a": 1}}%%\nflowchart LR\n  %% secret two\n  a["100%%"] --> %% secret three'
    const { text } = compile(article.replace(source, commented), { file: 'a.md' })
    expect(text).not.toContain('secret')
    expect(text).toContain('%%{init: {"a": 1}}%%\nflowchart LR\n  a["100%%"] -->')
  })
})

it.each([
  ['a.outline.md', '```sh\nbake\n```', true],
  ['a.outline.md', '| A |\n| - |\n| b |', true],
  ['a.outline.md', 'A closing line.\n\n## Next\n\n```sh\nbake\n```', false],
  ['a.md', '```sh\nbake\n```', false],
])('limits the height of a diagram in %s above %j: %s', (file, below, isLimited) => {
  const { diagrams } = collectAssetRequests(`## One\n\n\`\`\`mermaid\n${source}\n\`\`\`\n\n${below}\n`, file)

  expect('maxHeight' in splitDiagramContext(diagrams[0]!.source)).toBe(isLimited)
})
