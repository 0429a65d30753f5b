import type { Slide } from '../../../src/model/slide.ts'
import { describe, expect, it } from 'vitest'
import { compile } from '../../../src/compile.ts'
import { toPlainText } from '../../../src/model/nodes.ts'
import { getSlideBlocks, sortByOrder } from '../../../src/model/slide.ts'

/** An image named `1600x900.png` has that size. */
function findImage(url: string) {
  const [width = 0, height = 0] = url.match(/\d+/g)?.map(Number) ?? []
  return url.startsWith('http') ? { problem: 'is remote' } : { url, width, height }
}

function compileSlides(markdown: string, title = 'Bread'): Slide[] {
  const source = `---\ntitle: Baking\nlang: en\n---\n\n## ${title}\n\n${markdown}\n`
  return compile(source, { file: 'a.md', findImage }).slides.slice(1, -1)
}

const getText = (slide: Slide) => sortByOrder(getSlideBlocks(slide)).map(toPlainText).join(' ')
const findSlide = (slides: Slide[], text: string) => slides.find(slide => getText(slide).includes(text))!
const createCode = (name: string, lines = 1) => `\`\`\`js\n${`${name}()\n`.repeat(lines)}\`\`\``
const createWords = (count: number) => `The ${'dough rests '.repeat(count / 2 - 1)}here.`
const indent = (text: string) => text.replace(/^/gm, '   ')

describe('a step', () => {
  it.each([
    ['indented', indent],
    ['not indented', (text: string) => text],
  ])('keeps its result if that is %s', (_, format) => {
    const steps = ['mix', 'knead', 'bake'].map(
      (name, index) => `${index + 1}. Start to ${name}.\n\n${format(`${createCode(name, 5)}\n\nDone with ${name}.`)}`,
    )
    const slides = compileSlides(steps.join('\n\n'))

    for (const name of ['mix', 'knead']) expect(getText(findSlide(slides, `${name}()`))).toContain(`Done with ${name}.`)
    expect(getText(findSlide(slides, 'Start to bake'))).not.toContain('Done with knead')
  })

  it.each(['\n\n', '\n', ' '])('is the caption of the image that follows it after %j', separator => {
    const [first, second] = compileSlides(`1. Open the oven.${separator}   ![Door](1600x900.png)\n2. Close it.`)

    expect(toPlainText(first!.body)).toBe('Open the oven.')
    expect(first!.slots[0]!.nodes).toMatchObject([{ children: [{ alt: 'Door' }] }])
    expect(getText(second!)).toBe('Close it.')
  })

  it.each(['\n   ', ' '])('keeps the result below its image after %j', separator => {
    const step = ['1. Open the oven.', '![Door](1600x900.png)', 'It is hot.'].join(separator)
    const [first, second] = compileSlides(`${step}\n2. Close it.`)

    expect(first!.body.map(toPlainText)).toEqual(['Open the oven.', 'It is hot.'])
    expect(first!.slots).toHaveLength(1)
    expect(getText(second!)).toBe('Close it.')
  })

  it('keeps the alt text of an image inside its sentence', () => {
    expect(getText(compileSlides('1. Press ![Start](64x64.png) twice.\n2. Wait.')[0]!)).toContain('Press Start twice.')
  })

  it('stays with its quotation', () => {
    const slides = compileSlides('1. Call the baker, and say:\n\n   > Two loaves, please.\n2. Wait.')
    expect(getText(findSlide(slides, 'Two loaves'))).toContain('Call the baker')
  })

  it('is in a range that names only the steps of its slide', () => {
    const steps = [3, 4, 5, 6].map(number => `${number}. ${createWords(50)}`)
    const slides = compileSlides(`1. Weigh it.\n2. Run it:\n\n${indent(createCode('mix', 9))}\n\n${steps.join('\n')}`)

    expect(slides.slice(-2).map(({ title }) => toPlainText(title))).toEqual(['Bread 3–4', 'Bread 5–6'])
  })
})

describe('a sentence', () => {
  const matrix = `$$K = \\begin{bmatrix}${'1 & 2 \\\\ '.repeat(9)}\\end{bmatrix}$$`

  it('ends on the slide of its formula, although its paragraph introduces another', () => {
    const slides = compileSlides(`It rises by:\n\n$$h = kt$$\n\nwhere k is the rate. All rates are:\n\n${matrix}`)

    expect(slides.map(({ body }) => body.map(block => (block.type === 'math' ? '$' : toPlainText(block))))).toEqual([
      ['It rises by:', '$', 'where k is the rate.'],
      ['All rates are:', '$'],
    ])
  })

  it.each(['... ', '…', ', '])('goes on after code with %j', mark => {
    const long = `${createCode('mix', 12)}\n\nIf we wait\n\n${createCode('wait')}\n\n${mark}the dough rises.`
    expect(getText(findSlide(compileSlides(`${createWords(90)}\n\n${long}`), 'wait()'))).toContain('the dough rises.')
  })

  it("doesn't end inside a link", () => {
    const link = '[Is rye better? A study of ten bakeries. Part two](https://example.org)'
    const [slide] = compileSlides(`We read ${link} and baked. ${createWords(30)}`)

    expect(toPlainText(slide!.body[0]!)).toBe('We read Is rye better? A study of ten bakeries. Part two and baked.')
  })

  it.each(['iOS baking app', 'k8s for bakers', 'bread.json in full'])('keeps the spelling of "%s" in a title', alt => {
    const slides = compileSlides(`One:\n\n![](1600x900.png)\n\nTwo:\n\n![${alt}](1600x900.png)`)
    expect(toPlainText(slides[1]!.title)).toBe(alt)
  })
})

describe('an image', () => {
  it.each(['1600x900', '1200x900'])('of %s keeps its size beside a paragraph', size => {
    expect(compileSlides(`${createWords(40)}\n\n![](${size}.png)`)).toMatchObject([
      { layout: 'picture-text', props: { sideWidth: 330 } },
    ])
  })

  it('parts with text that would shrink it', () => {
    const text = `${createWords(44)} See the crumb of the loaf below.`
    const slides = compileSlides(`${text}\n\n![](1600x900.png)`, 'Sauerteigbrotherstellungsverfahren')

    expect(slides.map(({ body }) => toPlainText(body))).toEqual([createWords(44), 'See the crumb of the loaf below.'])
    expect(slides[1]!.layout).toBe('picture')
  })

  it.each([
    ['800x600', ['comparison']],
    ['1500x500', ['code', 'picture']],
  ])('that is a plot of %s gets %j with its code', (size, layouts) => {
    const slides = compileSlides(`Plot it:\n\n${createCode('plot')}\n\n![](${size}.png)`)
    expect(slides.map(({ layout }) => layout)).toEqual(layouts)
  })

  it('leaves the rest of a long caption to presenter mode, unless that limits it', () => {
    const caption = `Figure 1: ${createWords(20)} ${createWords(60)}`
    const [slide, ...others] = compileSlides(`![](1600x900.png)\n\n${caption}`)

    expect(toPlainText(slide!.body)).toBe(`Figure 1: ${createWords(20)}`)
    expect(toPlainText(slide!.notes)).toBe(caption)
    expect(others).toEqual([])
    expect(compileSlides(`![](1600x900.png)\n\n${caption} However, rye does not.`).map(getText).join()).toContain('rye')
  })

  it('stays beside its neighbour after a long text', () => {
    const gallery = '| Wheat | Rye |\n| - | - |\n| ![](800x600.png) | ![](800x601.png) |'
    const slides = compileSlides(`${createWords(50)} ${createWords(20)} Compare them:\n\n${gallery}`)

    expect(slides.at(-1)).toMatchObject({ layout: 'picture', props: { gallery: 2 } })
    expect(toPlainText(slides.at(-1)!.body)).toContain('Compare them:')
  })

  it('on another site has a placeholder between other text', () => {
    const slides = compileSlides(`${createWords(70)}\n\n![Crumb](https://example.org/a.png)\n\n${createWords(70)}`)
    expect(findSlide(slides, 'Crumb').layout).toBe('placeholder')
  })

  it('on another site keeps the passage that links to it', () => {
    const linked = `See [![Crumb](https://example.org/a.png)](https://example.org) for the loaf that we baked.`
    expect(findSlide(compileSlides(`${createWords(56)}\n\n${createWords(56)}\n\n${linked}`), 'Crumb')).toBeDefined()
  })
})

it('splits code neither below a decorator nor inside a docstring', () => {
  const createFunction = (name: string) =>
    `@cache\ndef ${name}():\n    """Makes bread.\n\n    It takes a day.\n    """\n${'    knead()\n'.repeat(5)}`
  const code = `import oven\n${['mix', 'rest', 'bake'].map(createFunction).join('')}`
  const parts = compileSlides(`\`\`\`python\n${code}\`\`\``).map(getText)

  expect(parts.length).toBeGreaterThan(1)
  for (const part of parts) {
    expect(part).not.toMatch(/@cache$/)
    expect(part.split('"""').length % 2).toBe(1)
  }
})

describe('text', () => {
  it('is kept if it is bold, also at the end of a long passage', () => {
    const filler = Array.from({ length: 4 }).fill(createWords(50))
    const texts = compileSlides(`${filler.join('\n\n')}\n\n${filler.join(' ')} Never add **salt** first.`).map(getText)

    expect(texts.at(-1)).toContain('Never add salt first.')
  })

  it('keeps a question on the later slide that it follows', () => {
    const slides = compileSlides(`${createWords(56)}\n\n${createWords(50)}\n\n<!-- slide: question Why? -->`)
    expect(slides.map(({ config }) => config.ask?.en)).toEqual([undefined, 'Why?'])
  })

  it('is kept in a section that fills two slides', () => {
    const paragraphs = [createWords(56), `Rent ${createWords(50)}`]
    expect(compileSlides(paragraphs.join('\n\n')).map(getText)).toEqual(paragraphs)
  })

  it.each([
    ['statement', 'a short sentence', createWords(10)],
    ['statement', 'a key sentence', `<!-- slide: key -->${createWords(26)}`],
    ['statement', 'a sentence with bold text', `**Wait** until ${createWords(24).toLowerCase()}`],
    ['long-list', 'a long sentence', createWords(26)],
    ['long-list', 'the rest of a paragraph', `${createWords(56)} ${createWords(10)}`],
  ])('has the layout %s if it is %s', (layout, _, markdown) => {
    expect(compileSlides(markdown).at(-1)!.layout).toBe(layout)
  })
})
