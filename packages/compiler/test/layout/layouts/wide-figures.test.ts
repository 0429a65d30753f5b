import type { Slide } from '../../../src/model/slide.ts'
import { describe, expect, it } from 'vitest'
import { compile } from '../../../src/compile.ts'
import { toPlainText } from '../../../src/model/nodes.ts'
import { getSlideBlocks } from '../../../src/model/slide.ts'

const LIST = '- The leader sends heartbeats\n- A follower times out\n- A majority elects it'
const LONG_LIST = [LIST, LIST, LIST].join('\n')
const WIDE = '![Terms](1600x300.png)'

/** An image named `1600x900.png` has that size, and any other is missing. */
function findImage(url: string) {
  const [width, height] = url.match(/\d+/g)?.map(Number) ?? []
  return width && height ? { url, width, height } : { problem: 'not found' }
}

function compileSection(markdown: string, density = 'slides') {
  return compile(`---\ntitle: Raft\nlang: en\ndensity: ${density}\n---\n\n## Votes\n\n${markdown}\n`, {
    file: 'a.md',
    findImage,
  })
}

function compileSlides(markdown: string, density?: string): Slide[] {
  return compileSection(markdown, density).slides.slice(1, -1)
}

function listPositions(slides: Slide[]): unknown[] {
  return slides.map(({ layout, props }) => props.pictureAt ?? layout)
}

describe.each(['talk', 'reading', 'slides'])('with density %s', density => {
  it('puts a wide image below its list', () => {
    const slides = compileSlides(`${LIST}\n\n${WIDE}`, density)

    expect(slides).toMatchObject([{ layout: 'picture-text', props: { pictureAt: 'bottom' } }])
    expect(slides[0]!.props).not.toHaveProperty('titleSize')
  })

  it('keeps a wide image above the list that follows it', () => {
    expect(listPositions(compileSlides(`${WIDE}\n\n${LIST}`, density))).toEqual(['top'])
  })

  it('keeps a wide image between its caption and its list', () => {
    expect(compileSlides(`Each term starts with a vote:\n\n${WIDE}\n\n${LIST}`, density)).toMatchObject([
      { props: { pictureAt: 'top', caption: 1 } },
    ])
  })

  it.each(['900x900', '1600x900'])('keeps an image of %s beside its list', size => {
    expect(listPositions(compileSlides(`${LIST}\n\n![](${size}.png)`, density))).toEqual(['picture-text'])
  })

  it('reveals the list above a wide image item by item', () => {
    const { slides, warnings } = compileSection(`<!-- slide: incremental -->\n\n${LIST}\n\n${WIDE}`, density)

    expect(slides[1]!.props).toMatchObject({ pictureAt: 'bottom', itemClicks: 3 })
    expect(warnings).toEqual([])
  })

  it('follows `picture beside`', () => {
    const slides = compileSlides(`<!-- slide: picture beside -->\n\n${LIST}\n\n${WIDE}`, density)
    expect(listPositions(slides)).toEqual(['picture-text'])
  })

  it.each([LIST, 'Each term has one leader.', '```js\nvote()\n```'])('shows a missing image with %j', text => {
    const shown = toPlainText(compileSlides(`${text}\n\n![Terms](lost.png)`, density).flatMap(({ body }) => body))
    expect(shown).toContain('Missing image: lost.png Terms')
  })
})

describe('a wide image and its list', () => {
  it('share a slide at the cost of the image only with density slides', () => {
    const section = `${LIST}\n\n![](1600x500.png)`

    expect(listPositions(compileSlides(section))).toEqual(['bottom'])
    expect(listPositions(compileSlides(section, 'talk'))).toEqual(['short-list', 'picture'])
  })

  it('stay side by side if the list leaves no height', () => {
    const slides = compileSlides(`${LONG_LIST}\n\n${WIDE}`)

    expect(slides).toHaveLength(1)
    expect(slides[0]!.props).not.toHaveProperty('pictureAt')
  })

  it('stay side by side if the image is too small to gain from the width', () => {
    expect(listPositions(compileSlides(`${LIST}\n\n![](200x40.png)`))).toEqual(['picture-text'])
  })
})

it('keeps more paragraphs than a caption holds on the slide of a wide image', () => {
  const slides = compileSlides(`One leads.\n\nTwo follow.\n\nThree vote.\n\nFour wait.\n\n${WIDE}`)

  expect(listPositions(slides)).toEqual(['bottom'])
  expect(slides[0]!.body).toHaveLength(4)
})

it('marks a missing image that shares its slide with a list', () => {
  const { slides, text } = compileSection(`${LIST}\n\n![](lost.png)`)

  expect(slides).toHaveLength(3)
  expect(text).toContain('<span class="missing-image">Missing image: lost')
})

it.each([
  ['slides', ['bottom']],
  ['talk', ['short-list', 'picture']],
])('gives a wide diagram the full width with density %s', (density, positions) => {
  const source = 'flowchart LR\n  a --> b'
  const diagrams = new Map([[source, [{ name: 'votes', width: 800, height: 120, title: '' }]]])
  const article = `---\ntitle: Raft\ndensity: ${density}\n---\n\n## Votes\n\n${LIST}\n\n~~~mermaid\n${source}\n~~~\n`

  expect(listPositions(compile(article, { file: 'a.md', diagrams }).slides.slice(1, -1))).toEqual(positions)
})

describe('a section with an image and density slides', () => {
  const PAUSE = '<!-- slide: pause -->'
  const SQUARE = '![](900x900.png)'

  it.each([
    ['before its image', [LIST, PAUSE, WIDE], { pictureAt: 'bottom', blockClicks: [1], pictureClick: 1 }],
    ['after its image', [WIDE, PAUSE, LIST], { pictureAt: 'top', blockClicks: [0] }],
    ['in the text above its image', [LIST, PAUSE, 'One wins.', SQUARE], { blockClicks: [1], pictureClick: 1 }],
    ['on both sides of its image', [LIST, PAUSE, SQUARE, PAUSE, 'One wins.'], { blockClicks: [1, 1], pictureClick: 1 }],
    ['after a formula', [LIST, '$$n = 2f + 1$$', PAUSE, SQUARE], { blockClicks: [2], pictureClick: 1 }],
  ])('stays one slide with a pause %s', (_, blocks, props) => {
    const slides = compileSlides(blocks.join('\n\n'))

    expect(slides).toMatchObject([{ layout: 'picture-text', props }])
    expect('pictureClick' in slides[0]!.props).toBe('pictureClick' in props)
  })

  it('keeps its title on every slide if it must be split', () => {
    const slides = compileSlides([LONG_LIST, LONG_LIST, '![Diagram from slide 7](1600x300.png)'].join('\n\n'))

    expect(slides.at(-1)!.layout).toBe('picture')
    expect(toPlainText(slides.at(-1)!.title)).toMatch(/^Votes/)
  })

  it('stays one slide with paragraphs that leave a wide image no height', () => {
    const paragraphs = Array.from({ length: 6 }, (_, index) => `Server ${index} votes.`)
    const [slide, ...others] = compileSlides([...paragraphs, '![](1600x700.png)'].join('\n\n'))

    expect(others).toEqual([])
    expect(toPlainText(getSlideBlocks(slide!))).toContain(paragraphs.join(''))
  })
})
