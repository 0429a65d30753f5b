import type { Slide } from '../../../src/model/slide.ts'
import { describe, expect, it } from 'vitest'
import { compile } from '../../../src/compile.ts'
import { toPlainText } from '../../../src/model/nodes.ts'

function compileTopic(markdown: string) {
  const deck = compile(`# Talk\n\n## Topic\n\n${markdown}`, {
    file: 'a.md',
    findImage: url => (url.startsWith('/') ? { problem: 'is missing' } : { url, width: 640, height: 400 }),
  })
  return { ...deck, slides: deck.slides.slice(1, -1) }
}

function getVisibleText({ body, slots }: Slide): string[] {
  return [...body, ...slots.flatMap(({ nodes }) => nodes)].map(block => toPlainText(block))
}

function getSlideTexts(markdown: string): string[][] {
  return compileTopic(markdown).slides.map(getVisibleText)
}

describe('images side by side', () => {
  it.each([
    ['above', '| Oak | Beech | Maple |\n|-|-|-|\n| ![a](a.png) | ![b](b.png) | ![c](c.png) |'],
    ['below', '| ![a](a.png) | ![b](b.png) | ![c](c.png) |\n|-|-|-|\n| Oak | Beech | Maple |'],
    ['in the cell', '| | | |\n|-|-|-|\n| ![a](a.png)<br>Oak | ![b](b.png)<br>Beech | ![c](c.png)<br>Maple |'],
  ])('share a slide, with captions from the table text %s', (_, table) => {
    expect(getSlideTexts(table)).toEqual([['a', 'Oak', 'b', 'Beech', 'c', 'Maple']])
  })

  it('use their alt text as captions when they are on one line', () => {
    const { slides, text } = compileTopic('![Before](a.png) ![After](b.png)')
    expect(slides).toMatchObject([{ layout: 'picture', props: { gallery: 2 } }])
    expect(text).toMatch(/<img src="a.png".*>\n\nBefore\n\n<img src="b.png".*>\n\nAfter/)
  })

  it('get one slide per table row', () => {
    const table = '| A | B |\n|-|-|\n| ![a](a.png) | ![b](b.png) |\n| C | D |\n| ![c](c.png) | ![d](d.png) |'
    expect(getSlideTexts(table).map(texts => texts.join(''))).toEqual(['aAbB', 'cCdD'])
  })

  it('stay a table if a caption would not fit', () => {
    const table = `| ${'word '.repeat(60)} | B |\n|-|-|\n| ![a](a.png) | ![b](b.png) |`
    expect(compileTopic(table).slides[0]!.layout).toBe('table')
  })
})

describe('the title of a continuation slide', () => {
  it('is not a bold link', () => {
    const code = `\`\`\`js\n${'dig()\n'.repeat(12)}\`\`\``
    const { slides } = compileTopic(
      `${code}\n\n**[You can find all the code here](https://example.org)**\n\n${code}\n\nThe end.`,
    )
    expect(slides.map(({ title }) => toPlainText(title))).toEqual(['Topic', 'Topic'])
  })

  const getTitles = (markdown: string) => compileTopic(markdown).slides.map(({ title }) => toPlainText(title))
  const image = '![c](c.png)'
  const code = `\`\`\`\n${'1 + 1\n'.repeat(12)}\`\`\``
  const list = Array.from({ length: 6 }, (_, i) => `- Item ${i} is here`).join('\n')

  it.each([
    [
      'a list item',
      ['Access', 'Place', 'Keys', 'Tests', 'Age', 'Size', 'Cost', 'Staff']
        .map(
          name =>
            `- **${name}**: One copy stays in the building and one goes to a second site every night, by wire or by courier`,
        )
        .join('\n'),
    ],
    ['a table cell', `${image}\n\n| Header | Meaning |\n|-|-|\n| max-age | fresh |`],
    ['an image without a description', `${image}\n\n${image}`],
    ['a variable', `${image}\n\n\`\`\`text\nconst result = run()\n\`\`\``],
    ['a constructor call', `${image}\n\n\`\`\`text\nnew Client(options, {\n\`\`\``],
    ['a command', `${image}\n\n\`\`\`sh\n$ git add notes\n\`\`\``],
    ['one of two definitions', `${image}\n\n\`\`\`js\nfunction a1() {}\nfunction a2() {}\n\`\`\``],
    [
      'a comment inside a function',
      `\`\`\`js\nfunction a1() {\n${'  // Open the next valve\n  open()\n'.repeat(12)}}\n\`\`\``,
    ],
    ['a bare lead-in', `${code}\n\nFor example:\n\n${list}`],
  ])('is the heading, not %s', (_, markdown) => {
    expect(getTitles(markdown).map(title => title.replace(/ \(\d\/2\)$/, ''))).toEqual(['Topic', 'Topic'])
  })

  it.each(['', '> '])('is not taken from a row of badges after %j', prefix => {
    const badges = '![npm version](https://img.shields.io/npm/v/a) ![build status](https://ci.example.org/a.svg)'
    const { slides } = compileTopic(`${prefix}${badges}\n\nA small parser.`)
    expect(slides.map(getVisibleText)).toEqual([['A small parser.']])
  })
})

describe('a short paragraph before a list or code', () => {
  const definition = '**Sampling** is measuring a signal at regular intervals.'

  it.each([
    ['a list', '- telephone\n- film', 'telephone film'],
    ['code', '```text\n8 bit\n```', '8 bit'],
  ])('stays on the slide with %s', (_, figure, text) => {
    expect(getSlideTexts(`${definition}\n\nMore samples make larger files.\n\nExamples:\n\n${figure}`)).toEqual([
      ['Sampling is measuring a signal at regular intervals.', 'More samples make larger files.', 'Examples:', text],
    ])
  })

  it('stays above a figure that leaves little room', () => {
    const { slides } = compileTopic(
      `${definition}\n\nExamples:\n\n\`\`\`text\n${`${'sample '.repeat(10)}\n`.repeat(14)}\`\`\``,
    )
    expect(slides.map(slide => getVisibleText(slide).slice(0, 2))).toEqual([
      [expect.stringMatching(/^Sampling is/), 'Examples:'],
    ])
  })

  it('stays off the slide if the author skipped it', () => {
    const markdown = 'Examples:\n\n- telephone\n- film\n\n<!-- slide: skip -->\n\nThe **secret** is out.'
    expect(getSlideTexts(markdown)).toEqual([['Examples:', 'telephone film']])
  })
})

describe('a list of named items', () => {
  const sentence = 'One copy stays in the building and one goes to a second site every night, by courier or by wire.'
  const createList = (text: string) => ['A', 'B', 'C', 'D', 'E'].map(name => `- **${name}**: ${text}`).join('\n')

  it('stays a list if each item is one sentence', () => {
    expect(compileTopic(createList(sentence)).slides.map(({ layout }) => layout)).toEqual(['bullets'])
  })

  it('gets a slide per item if the items are paragraphs', () => {
    expect(compileTopic(createList(`${sentence} ${sentence}`)).slides).toHaveLength(6)
  })
})

describe('a solution in <details>', () => {
  it.each([
    '<details>\n<summary>Show the solution</summary>\n\nIt is 12.\n\n</details>',
    '<details><summary>Answer</summary>It is 12.</details>',
    '<details>\n<summary>Click for the answer</summary>\n\nIt is 12.\n\n</details>',
  ])('appears on a click of its question’s slide: %j', details => {
    const { slides } = compileTopic(`What is 15 % of 80?\n\n${details}`)
    expect(slides).toMatchObject([{ props: { blockClicks: [1] } }])
    const [question, ...solution] = getVisibleText(slides[0]!)
    expect(question).toBe('What is 15 % of 80?')
    expect(solution.join(' ')).toMatch(/^(?:Answer ?)?It is 12\.$/)
  })

  const createSolution = (content: string) =>
    `<details>\n<summary>Show the answer</summary>\n\n${content}\n\n</details>`

  it('ends its slide', () => {
    const markdown = ['One?', createSolution('1. Yes.'), 'Two?', createSolution('Maybe two.')].join('\n\n')
    expect(getSlideTexts(markdown)).toEqual([
      ['One?', 'Yes.'],
      ['Two?', 'Maybe two.'],
    ])
  })

  it.each([
    ['does not fit', `\`\`\`text\n${'step\n'.repeat(15)}\`\`\``],
    ['has its own directive', '<!-- slide: this, minutes 2 -->\n\nIt is 12.'],
  ])('gets the next slide if it %s', (_, content) => {
    const { slides, text } = compileTopic(`How much?\n\n${createSolution(content)}`)
    expect(slides.map(getVisibleText)).toEqual([['How much?'], [expect.any(String)]])
    expect(text).not.toContain('blockClicks')
  })

  it('is not assumed for other collapsed content', () => {
    expect(getSlideTexts('It runs.\n\n<details>\n<summary>Options</summary>\n\nNone.\n\n</details>')).toHaveLength(1)
  })
})

describe('markup that slides cannot reproduce', () => {
  const cases = [
    ['The <span style="color:blue">cat</span> sleeps.', 'text colour'],
    ['The <font color="red">cat</font> sleeps.', 'text colour'],
    ['It follows from $\\eqref{eq:a}$.', 'equation references'],
    ['It follows from @eq-mass.', 'equation references'],
    ['![An oak](oak leaf.png)', 'contains a space'],
    ['<audio controls src="song.mid"></audio>', '<audio>'],
    ['<iframe src="https://example.org/film"></iframe>', 'becomes a link'],
  ]

  it.each(cases)('gets a warning: %s', (markdown, message) => {
    expect(compileTopic(markdown).warnings).toMatchObject([{ line: 5, message: expect.stringContaining(message) }])
  })

  it('gets no warning inside code', () => {
    const code = cases.map(([markdown]) => markdown).join('\n')
    expect(compileTopic(`Write \`<font color=red>\`:\n\n\`\`\`html\n${code}\n\`\`\``).warnings).toEqual([])
  })

  it('puts ruby readings in parentheses in plain text', () => {
    const markdown = '<ruby>学校<rt>がっこう</rt></ruby>へ<ruby>行<rp>(</rp><rt>い</rt><rp>)</rp></ruby>きます。'
    expect(getSlideTexts(markdown)).toEqual([['学校(がっこう)へ行(い)きます。']])
  })
})

describe('a section with only embedded media', () => {
  it.each([
    ['<audio controls src="song.mp3"></audio>', /<video src="song.mp3" aria-label="song.* class="audio" controls/],
    ['<audio controls>\n<source src="song.ogg">\n</audio>', /<video src="song.ogg"/],
    ['![A blackbird](song.mp3)', /<video src="song.mp3" aria-label="A blackbird"/],
    ['<audio src="https://example.org/song.mp3"></audio>', /\]\(https:\/\/example.org\/song.mp3\)/],
    ['<iframe title="Bees" src="https://example.org/bees"></iframe>', /\[Bees\]\(https:\/\/example.org\/bees\)/],
  ])('keeps a slide with a player or a link: %j', (markdown, markup) => {
    const { slides, text } = compileTopic(markdown)
    expect(slides).toHaveLength(1)
    expect(text).toMatch(markup)
  })
})

describe('a long function', () => {
  const createFunction = (lines: number) =>
    `Water the beds:\n\n\`\`\`js\nfunction water() {\n${'  open(bed)\n'.repeat(lines - 2)}}\n\`\`\``

  it.each([15, 16, 17, 18, 19, 20])('stays on one slide with %i lines', lines => {
    const { slides } = compileTopic(createFunction(lines))
    expect(slides).toHaveLength(1)
    expect(toPlainText([...slides[0]!.body, ...slides[0]!.notes])).toContain('Water the beds:')
  })

  it('is split if it is longer', () => {
    expect(compileTopic(createFunction(23)).slides).toHaveLength(2)
  })
})

describe('a lead-in', () => {
  const definition = 'A policy lists the modules that a program may load.'
  const filler = 'Many teams have run one for years without anyone ever giving the matter much thought at all.'
  const code = '```text\nrun\n```'

  it('takes no context from skipped text', () => {
    const markdown = `<!-- slide: skip -->\n\n${definition}\n\n<!-- slide: break -->\n\nFor example:\n\n${code}`
    expect(getSlideTexts(markdown).join()).not.toContain('policy')
  })

  it('is the sentence that a formula completes', () => {
    const texts = getSlideTexts(
      `${`${filler} `.repeat(5)}The area of a square is always given by\n\n$$A = s^2$$\n\nwhere s is a side.`,
    )
    expect(texts.at(-1)).toEqual([
      expect.stringMatching(/The area of a square is always given by$/),
      expect.any(String),
      'where s is a side.',
    ])
  })
})

describe('a title', () => {
  it('is not taken from a subheading below the opening text', () => {
    expect(compile('Write a server.\n\n## Hints\n\nUse a socket.', { file: 'time-server.md' }).title).toBe(
      'time server',
    )
  })

  it('loses its colon before a counter', () => {
    const { slides } = compile(`## Example:\n\n\`\`\`\n${'open()\n'.repeat(24)}\`\`\`\n\n## End\n\nText.`, {
      file: 'a.md',
    })
    expect(slides.slice(1, 3).map(({ title }) => toPlainText(title))).toEqual(['Example (1/2)', 'Example (2/2)'])
  })
})

it('does not enlarge code so much that a multi-line comment wraps', () => {
  const [slide] = compileTopic(`\`\`\`go\n${`// ${'word '.repeat(15)}\n`.repeat(2)}open()\n\`\`\``).slides
  expect(slide!.props.codeSize ?? 16).toBeLessThanOrEqual(18)
})

it.each([
  ['highlighted text', '<mark>Visual Studio is an editor that we use.</mark>'],
  ['italic text', '_Visual Studio is an editor that we use._'],
  ['a sentence about the author', 'Ann Lee chose an editor that we use.'],
])('doesn’t take a last section with only %s for a biography', (_, text) => {
  const { slides } = compile(`---\nauthor: Ann Lee\n---\n# Title\n\n## Start\n\nHello.\n\n## Tools\n\n${text}\n`, {
    file: 'a.md',
  })
  expect(toPlainText(slides.find(({ id }) => id === 'tools')?.body ?? [])).toContain('an editor that we use')
})

it.each(['mark', 'u'])('doesn’t take <%s> for the italics of a biography or a credit', tag => {
  for (const text of ['Visual Studio is an editor.', 'Pictures from the trip are due.']) {
    const { slides } = compile(`# Title\n\n## Tools\n\nHello.\n\n<${tag}>${text}</${tag}>\n`, { file: 'a.md' })
    expect(toPlainText(slides.flatMap(({ body }) => body))).toContain(text)
  }
})
