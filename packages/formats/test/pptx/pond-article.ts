import { imageSize } from 'image-size'
import { expect } from 'vitest'
import { findAll, readAttributes, readParagraphs, readPptx, readPptxText } from './read-pptx.ts'

export const POND_ARTICLE = `---
title: Ponds
lang: en
colour: "#a4123f"
---

## Frogs

3. **Clean** water
   - with shade
4. See [the survey](https://example.org/survey) and [the counts](#counts)
5. Energy $E = mc^2$

<!-- note: Ask who has a pond. -->

## Counts

| Species | Count |
| --- | ---: |
| Frog | 12 |

## Growth

$$\\frac{dN}{dt} = rN$$

## Code

\`\`\`js {2} showLineNumbers=9
if (pond) {
\tcount()
\trest() // [!code --]
}
\`\`\`

## Night

<!-- slide: night -->

b) Owls
c) Bats

## Food

\`\`\`mermaid
flowchart LR
  Fly --> Frog
\`\`\`

## Seasons

<!-- slide: incremental -->

- Spring
- Summer

## [Winter](https://example.org/winter)

The pond rests.

## Budget

<!-- slide: hide -->

ZQhidden
`

/** What both the CLI and the web editor must make of {@link POND_ARTICLE}. */
export function expectPondSlides(bytes: Uint8Array): void {
  const { slides, theme } = readPptx(bytes)
  expect(slides.map(({ title }) => title)).toEqual([
    'Ponds',
    'Frogs',
    'Counts',
    'Growth',
    'Code',
    'Night',
    'Food',
    'Seasons',
    'Winter',
    'Questions?',
  ])
  const [, list, table, formula, code, night, diagram, seasons, winter] = slides
  expect(list!.body).toEqual(['Clean water', 'with shade', 'See the survey and the counts', 'Energy E = mc2'])
  expect(readAttributes(list!.root, 'a:buAutoNum', 'startAt')).toEqual(['3', '3', '3'])
  expect(readAttributes(list!.root, 'a:rPr', 'baseline').filter(Boolean)).toEqual(['30000'])
  expect(list!.links).toEqual(['https://example.org/survey', 'ppt/slides/slide3.xml'])
  expect(findAll(table!.root, 'a:tr').map(readParagraphs)).toEqual([
    ['Species', 'Count'],
    ['Frog', '12'],
  ])
  expect(formula!.images.map(({ alt }) => alt)).toEqual(['\\frac{dN}{dt} = rN'])
  expect(imageSize(formula!.images[0]!.bytes).height).toBeGreaterThan(100)
  expect(readParagraphs(code!.root)).toEqual(
    expect.arrayContaining([' 9    if (pond) {', '10      count()', '12    }']),
  )
  const highlighted = findAll(code!.root, 'a:p').map(line => findAll(line, 'a:highlight').length > 0)
  expect(readParagraphs(code!.root).filter((_, index) => highlighted[index])).toEqual([
    '10      count()',
    '11  -   rest()',
  ])
  expect(night!.body).toEqual(['Owls', 'Bats'])
  expect(readAttributes(night!.root, 'a:buAutoNum', 'type')).toEqual(['alphaLcParenR', 'alphaLcParenR'])
  expect(readAttributes(findAll(theme, 'a:accent1')[0]!, 'a:srgbClr', 'val')).toEqual(['A4123F'])
  expect(winter!.links).toEqual(['https://example.org/winter'])
  expect(diagram!.images).toEqual([])
  expect(readParagraphs(diagram!.root)).toEqual(expect.arrayContaining(['Fly', 'Frog']))
  expect(seasons!.clicks).toEqual([['Spring'], ['Summer']])
  expect(readPptxText(bytes)).not.toContain('ZQhidden')
}
