import type { ImageLookup } from '../../../src/model/image-lookup.ts'
import { describe, expect, it } from 'vitest'
import { compile } from '../../../src/compile.ts'
import { toPlainText } from '../../../src/model/nodes.ts'

const findImage: ImageLookup = url =>
  url.startsWith('no')
    ? { problem: 'is missing' }
    : { url: `./images/${url}`, width: url.startsWith('wide') ? 1600 : 640, height: 480 }

function compileSlides(markdown: string) {
  return compile(`## A\n\n${markdown}`, { file: 'a.md', findImage }).slides.slice(1, -1)
}

function getTitles(markdown: string): string[] {
  return compileSlides(markdown).map(({ title }) => toPlainText(title))
}

function createCodeBlock(lines: number, name = 'line') {
  return `\`\`\`js\n${Array.from({ length: lines }, (_, i) => `${name}(${i})`).join('\n')}\n\`\`\``
}

describe('short steps in a section', () => {
  it('merges them in order while they fit', () => {
    const [slide, ...more] = compileSlides(
      `Install it:\n\n${createCodeBlock(2)}\n\nStart it:\n\n${createCodeBlock(2)}\n\nThen stop it:\n\n${createCodeBlock(1)}`,
    )
    expect(more).toEqual([])
    expect(slide).toMatchObject({
      layout: 'stack',
      body: ['paragraph', 'code', 'paragraph', 'code', 'paragraph', 'code'].map(type => ({ type })),
    })
  })

  it('titles a continuation slide after its code, below the heading', () => {
    const second = `From your server:\n\n\`\`\`sh\n# Open the firewall\n${'make\n'.repeat(12)}\`\`\``
    const [, slide] = compileSlides(`First, build it:\n\n${createCodeBlock(14)}\n\n${second}`)
    expect(slide).toMatchObject({ title: [{ value: 'Open the firewall' }], section: ['A'] })
  })

  it('never drops code or formulas for lack of space', () => {
    const shown = (markdown: string) =>
      compileSlides(markdown)
        .flatMap(({ body }) => body)
        .flatMap(block => (block.type === 'code' || block.type === 'math' ? [block.value] : []))
        .join('\n')
    const tabs =
      'Put it into the file of the server, whatever it is called on your machine:\n\n' +
      `**In the yard**\n\n${createCodeBlock(25)}`
    expect(shown(tabs)).toContain('line(24)')
    const rows = Array.from({ length: 14 }, (_, i) => `x_{${i}} &= \\frac{a}{b + ${i}}`).join(' \\\\ ')
    expect(shown(`Then all of it follows:\n\n$$\\begin{aligned}${rows}\\end{aligned}$$`)).toContain('x_{13}')
  })

  it('keeps code with its list item, and output with its command', () => {
    const steps = Array.from(
      { length: 4 },
      (_, i) => `${i + 1}. Do step ${i}:\n\n   \`\`\`sh\n   water bed${i}\n   \`\`\`\n`,
    ).join('\n')
    for (const { body } of compileSlides(`${createCodeBlock(9)}\n\n${steps}`)) {
      const at = body.findIndex(({ type }) => type === 'list')
      expect(at < 0 ? 0 : body.slice(at).length % 2).toBe(0)
    }
    const answers = Array.from(
      { length: 5 },
      (_, i) => `Then ask bed ${i}:\n\n\`\`\`sh\nask ${i}\n\`\`\`\n\n\`\`\`\nwet\n\`\`\``,
    ).join('\n\n')
    for (const { body } of compileSlides(answers)) expect(body.at(-1)).toMatchObject({ type: 'code', value: 'wet' })
  })

  it('starts a slide at a bold label and uses it as the title', () => {
    const words = (what: string) =>
      `The ${what} is told here at some length, so that it needs a good part of the slide for itself alone.`
    const parts = Array.from({ length: 4 }, (_, i) => `**Bed ${i}**\n\n${words('soil')}\n\n${words('water')}`).join(
      '\n\n',
    )
    expect(getTitles(`${words('garden')}\n\n${parts}`)).toEqual(['A', 'Bed 0', 'Bed 1', 'Bed 2', 'Bed 3'])
  })

  it('keeps a table when the preceding sentence becomes the title', () => {
    const prose = Array.from({ length: 7 }, (_, i) => `Sentence ${i} is about something else.`).join('\n\n')
    const table = '| key | value |\n| - | - |\n| one | two |'
    expect(
      toPlainText(
        compileSlides(`${prose}\n\n${table}`).flatMap(({ title, body }) => [...title, ...body] as typeof body),
      ),
    ).toContain('one two')
  })

  it('shows a table of two images side by side', () => {
    expect(compileSlides('| Before | After |\n| - | - |\n| ![a](a.png) | ![b](b.png) |')).toMatchObject([
      { layout: 'picture', props: { gallery: 2 }, slots: [{ name: 'picture', nodes: [{}, {}, {}, {}] }] },
    ])
    expect(compileSlides('| Before | After |\n| - | - |\n| ![a](a.png) | words |')[0]).toMatchObject({
      layout: 'table',
    })
  })

  it('keeps the explanation of symbols below a formula', () => {
    const [slide] = compileSlides('The area of a circle:\n\n$$A = \\pi r^2$$\n\nwhere $r$ is half its width.')
    expect(slide).toMatchObject({
      layout: 'formula',
      body: [{ type: 'paragraph' }, { type: 'math' }, { type: 'paragraph' }],
    })
  })

  it('keeps a formula with the sentence that it completes', () => {
    const createTallFormula = (name: string) => `$$${name} = \\frac{\\sum_{i=0}^n x_i}{\\sum_{i=0}^n y_i}$$`
    const shown = compileSlides(
      `The first is this:\n\n${createTallFormula('a')}\n\nWe put it into the next one:\n\n${createTallFormula('b')}\n\n` +
        `It follows that\n\n${createTallFormula('c')}\n\nSince\n\n${createTallFormula('d')}\n\n${createTallFormula('e')}`,
    )
    expect(shown.length).toBeGreaterThan(1)
    for (const { body } of shown) expect(body.at(-1)!.type).toBe('math')
  })

  it('keeps a lead-in with the code that it introduces', () => {
    const filler = 'A bed needs water every day, and in a dry summer it needs it twice. '
    const slides = compileSlides(
      `${filler}\n\nThis is how it is done, step by step and bed by bed, by whoever has the time for it ` +
        `on that day and has a can at hand:\n\n**By hand**\n\n${createCodeBlock(14)}\n\n**By a pump**\n\n${createCodeBlock(14)}`,
    )
    const slide = slides.find(({ body }) => toPlainText(body).includes('step by step'))
    expect(slide?.body.at(-1)).toMatchObject({ type: 'code' })
  })

  it('omits a table of contents and its lead-in', () => {
    expect(
      getTitles(
        'Contents:\n\n- [B](#b)\n- [C](#c)\n- [D](#d)\n\nWords.\n\n## B\n\none\n\n## C\n\ntwo\n\n## D\n\nthree',
      ),
    ).toEqual(['A', 'B', 'C', 'D'])
    expect(
      toPlainText(
        compileSlides('Contents:\n\n- [B](#b)\n- [C](#c)\n- [D](#d)\n\nWords.\n\n## B\n\n## C\n\n## D\n\nx')[0]!.body,
      ),
    ).toBe('Words.')
  })

  it('places text beside an image unless the image is wide', () => {
    expect(compileSlides('Words.\n\n![x](x.png)\n\nMore words.')).toMatchObject([{ layout: 'picture-text' }])
    expect(compileSlides('Words.\n\n![x](wide.png)')).toMatchObject([{ layout: 'picture' }])
  })
})

describe('long code', () => {
  it('keeps the heading on a later part of YAML', () => {
    const data = `metadata:\n${'  name: web\n'.repeat(18)}spec:\n${'  size: 3\n'.repeat(8)}`
    expect(getTitles(`\`\`\`yaml\n${data}\`\`\``)).toEqual(['A (1/2)', 'A (2/2)'])
  })

  it("doesn't use a loop as a title", () => {
    const loop =
      `def count(nodes):\n${'    total = 0\n'.repeat(18)}    for node in range(nodes):\n` +
      `${'        total += 1\n'.repeat(12)}`
    expect(getTitles(`\`\`\`python\n${loop}\`\`\``).join()).not.toContain('range')
  })

  it("doesn't split inside a command, comment or YAML document", () => {
    const getLastLines = (markdown: string) =>
      compileSlides(markdown)
        .slice(0, -1)
        .map(({ body }) => body.at(-1))
        .map(block => (block?.type === 'code' ? block.value.split('\n').at(-1) : ''))
    const commands = Array.from({ length: 14 }, (_, i) => `water bed${i} \\\n  --minutes 5`).join('\n')
    expect(getLastLines(`\`\`\`sh\n${commands}\n\`\`\``).join()).toMatch(/minutes 5$/)
    const documents = Array.from(
      { length: 4 },
      (_, i) => `apiVersion: v1\nkind: Bed\nmetadata:\n  name: bed${i}\nspec:\n  size: 3`,
    ).join('\n---\n')
    expect(getLastLines(`\`\`\`yaml\n${documents}\n\`\`\``).join()).toBe('  size: 3')
  })

  it('uses only the first of two comments as a title', () => {
    expect(
      getTitles(
        `Words.\n\n${createCodeBlock(20)}\n\n\`\`\`sh\n# Open the valve\n` +
          `# It should drip: one, two\n${'water\n'.repeat(9)}\`\`\``,
      ).at(-1),
    ).toBe('Open the valve')
  })

  const functions = Array.from(
    { length: 5 },
    (_, i) => `function step${i}(state) {\n${'  state.next()\n'.repeat(9)}}\n`,
  ).join('\n')

  it('splits between functions and titles each part after its function', () => {
    const parts = compileSlides(`\`\`\`js\n${functions}\`\`\``)
    expect(parts.length).toBeGreaterThan(2)
    for (const {
      body: [part],
      title,
    } of parts.slice(1)) {
      expect(part!.type === 'code' && part!.value).toMatch(/^function step\d/)
      expect(toPlainText(title)).toMatch(/^step\d\(\)$/)
    }
  })
})

describe('content omitted from slides', () => {
  it('omits navigation links', () => {
    expect(toPlainText(compileSlides('Water it.\n\n[Index](../) | [Next](../next)')[0]!.body)).toBe('Water it.')
  })

  it('omits bare anchors, but not the label of a missing image', () => {
    const shown = compileSlides(`One thing.\n\n<a id="x"></a>\n\n![no](no.png)\n\nAnother thing.`)
    expect(shown.map(({ body }) => body.map(block => toPlainText(block)).join(' '))).toEqual([
      'One thing. Missing image: no.png no Another thing.',
    ])
    expect(toPlainText(compileSlides('![Here it was](no.png)')[0]!.body)).toContain('Missing image: no.png')
  })

  it("doesn't truncate a sentence that fits", () => {
    const sentence = `A sentence of ${'so very many words '.repeat(12)}that it takes two hundred and fifty characters.`
    expect(toPlainText(compileSlides(`${sentence} And more is said.`)[0]!.body)).toContain(sentence)
  })

  it('omits the bold label of a table of contents', () => {
    const shown = compileSlides('One thing.\n\n**Contents**\n\n- [A](#a)\n- [B](#b)\n- [C](#c)')
    expect(shown.map(({ body }) => toPlainText(body))).toEqual(['One thing.'])
  })

  it.each(['[Back to top](#a)', '- [A](#a)\n- [B](#b)\n- [C](#c)'])('keeps any other bold line above %j', links => {
    const shown = compileSlides(`What is the default port?\n\n**Answer: 8080**\n\n${links}`)
    expect(toPlainText(shown.flatMap(({ body }) => body))).toContain('Answer: 8080')
  })

  it("omits a list of links to the article's own headings", () => {
    expect(getTitles('- [B](#b)\n- [C](#c)\n- [D](#d)\n\n## B\n\none\n\n## C\n\ntwo\n\n## D\n\nthree')).toEqual([
      'B',
      'C',
      'D',
    ])
  })
})
