import { parseSync } from '@slidev/parser'
import { describe, expect, it } from 'vitest'
import { compile } from '../../src/compiler/compile.ts'
import { requestsOf } from '../../src/compiler/requests.ts'
import { plainText } from '../../src/compiler/tree.ts'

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

describe('a Mermaid diagram of an article', () => {
  it('is asked for with the line on which its source begins', () => {
    expect(requestsOf(article, 'a.md').diagrams).toEqual([{ source, line: 8 }])
  })

  it('stands on its slide as a drawing, under the words before it; its source is in the notes alone', () => {
    const {
      slides: [, slide],
    } = parseSync(compile(article, { file: 'a.md', diagrams: new Map([[source, [drawing]]]) }).text, 'slides.md')
    expect(slide!.content).toContain('Two people read it.')
    expect(slide!.content).toContain('<Diagram name="diagram-1" />')
    expect(slide!.content).not.toContain('flowchart')
    expect(slide!.note).toContain('flowchart LR')
  })

  it('of several parts takes a slide for each', () => {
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

  it('keeps its name on the slides on which it goes on, in front of what is new there', () => {
    const parts = [drawing, { ...drawing, name: 'diagram-1-2', title: 'The answer' }]
    const { slides } = compile(article, { file: 'a.md', diagrams: new Map([[source, parts]]) })
    const titles = slides.map(({ title }) => plainText(title))
    expect(titles.slice(1, 3)).toEqual(['Before it runs', 'Before it runs: The answer'])
  })

  it('stays code where it could not be drawn, and Slidev draws nothing of it', () => {
    const { slides: [, slide] } = parseSync(compile(article, { file: 'a.md' }).text, 'slides.md')
    expect(slide!.content).toContain('```text\nflowchart LR')
  })
})
