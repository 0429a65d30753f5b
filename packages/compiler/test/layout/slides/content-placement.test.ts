import type { Slide } from '../../../src/model/slide.ts'
import { describe, expect, it } from 'vitest'
import { compile } from '../../../src/compile.ts'
import { toPlainText } from '../../../src/model/nodes.ts'
import { getSlideBlocks } from '../../../src/model/slide.ts'

function getText(slide: Slide): string {
  return [slide.title, ...getSlideBlocks(slide), ...(slide.footnotes ?? [])].map(part => toPlainText(part)).join(' / ')
}

function compileTopic(markdown: string, minutes?: number) {
  const deck = compile(`# Talk\n\n## Topic\n\n${markdown}`, {
    file: 'a.md',
    minutes,
    findImage: url => ({ url, width: 640, height: 400 }),
  })
  const slides = deck.slides.slice(1, -1)
  return { ...deck, slides, texts: slides.map(getText) }
}

const SENTENCE = 'Each round uses the weights of the round before it to build a better model. '

describe('a formula', () => {
  it.each([
    ['in a paragraph of its own', '2. Repeat:\n\n   $$w=z$$\n\n   '],
    ['without blank lines', '2. Repeat:\n   $$\n   w=z\n   $$\n   '],
    ['in a sublist', '   - Repeat:\n\n     $$w=z$$\n\n     '],
  ])('of a long step is shown: %s', (_, step) => {
    const { texts, warnings } = compileTopic(`It works as follows:\n\n1. Start.\n${step}${SENTENCE.repeat(14)}`)

    expect(texts).toContainEqual(expect.stringMatching(/Repeat:.*w=z/))
    expect(warnings).toEqual([])
  })

  it.each([
    [3, []],
    [9, ['formula-shrunk']],
  ])('of %i tall cases gets the notices %j', (count, codes) => {
    const lines = String.raw`\sum_{i=1}^n x_i \\`.repeat(count)
    const { notices } = compileTopic(String.raw`$$\begin{dcases}${lines}\end{dcases}$$`)

    expect(notices.map(({ code }) => code)).toEqual(codes)
  })
})

it.each([
  '<center><img alt="X" src="X.png"></center>\n<center>source: X</center>\n<br>\nMachine X is large.',
  '<p align="center"><img alt="X" src="X.png"></p>\n<p align="center">Machine X</p>\n<p>Photo by X</p>',
  '![X](X.png)\n\nSource: X\n\nMachine X is large.',
  '![X](X.png)\n\n*Machine X*\n\n*Source: X*',
])('keeps each image with its text and credit in %j', pattern => {
  const { texts } = compileTopic(['A', 'B'].map(name => pattern.replaceAll('X', name)).join('\n\n'))

  expect(texts.map(text => text.match(/\b[AB]\b/g)?.join(''))).toEqual(['AAA', 'BBB'])
})

describe('the label of a <details>', () => {
  const code = `\`\`\`sh\n${'setup\n'.repeat(9)}\`\`\``
  const content = `${code}\n\nOr pick one:\n\n| Tool | Step |\n|-|-|\n${'| one | setup |\n'.repeat(16)}`

  it.each([
    '<details>\n<summary>X</summary>',
    '<details>\n<summary>X</summary>\n\nRun this:',
    '<details><summary><b>X</b></summary>',
    '<details>\n<summary>X &amp; co</summary>',
  ])('is once on each of its slides, after %j', opening => {
    const blocks = ['Windows', 'Bash'].map(label => `${opening.replace('X', label)}\n\n${content}\n</details>`)
    const { texts } = compileTopic(`${blocks.join('\n\n')}\n\n![end](a.png)`)

    expect(texts.map(text => text.match(/Windows|Bash/g)?.join('+')).join()).toMatch(/^(?:Windows,){3,}(?:Bash,){3,}$/)
  })

  it.each(['<!-- slide: hide start -->\n\n<summary>Secret</summary>\n\n<!-- slide: hide end -->'])(
    'stays hidden in %j',
    summary => {
      expect(compileTopic(`<details>\n\n${summary}\n\n${content}\n</details>`).text).not.toContain('Secret')
    },
  )
})

it.each([
  ['{% filename %}{{ careful }} a.py{% endfilename %}', 1],
  ['- Install v{{app.version | trim}} now.', 1],
  ['Write `{{ name }}` or {% raw %}{{ name }}{% endraw %}.', 0],
  [String.raw`Take $x^{{ab}} + \frac{{ab}}{{cd}}$.`, 0],
  ['Text.\n\n## B\n\n<!-- slide: hide -->\n\nOpen {{ secret }} now.', 0],
])('reports the printed template variables of %j', (markdown, count) => {
  const { notices, warnings } = compileTopic(markdown)

  expect(notices.filter(({ code }) => code === 'unsupported-markup')).toHaveLength(count)
  expect(warnings).toEqual([])
})

it.each(['<b>Shop</b><div>Open</div>', 'Shop<ul><li>Open</li></ul>', '<pre>Shop</pre>Open'])(
  'parts the words of the cell %s',
  cell => {
    expect(compileTopic(`<table><tr><td>${cell}</td><td>Tea</td></tr></table>`).texts[0]).toContain('Shop Open')
  },
)

it('shows a session that starts with a prefixed prompt in a terminal', () => {
  expect(compileTopic('```\n(env)$ python a.py\n```').slides[0]?.layout).toBe('terminal')
})

it("doesn't list a short link as omitted when its slide adds the URL", () => {
  expect(compileTopic('[Opening Hours](https://example.com/shops)').omitted).toEqual([])
})

it('measures a footnote beside the side column', () => {
  const { slides } = compileTopic(`- One[^1]\n- Two\n- Three\n\n[^1]: ${SENTENCE}`)

  expect(slides).toMatchObject([{ layout: 'short-list', props: { footnoteHeight: 56 } }])
})

it('drops a quotation before bold text', () => {
  const { texts } = compileTopic(`Always **water deeply**. ${SENTENCE}\n\n## Replies\n\n> ${SENTENCE.repeat(3)}`, 1.5)

  expect(texts).toEqual([expect.stringContaining('water deeply')])
})

it('drops bold text before a callout', () => {
  const { texts } = compileTopic(
    `${'Always **water deeply**.\n\n## More\n\n'.repeat(8)}> [!WARNING]\n> Never mix acids.`,
    1.5,
  )

  expect(texts.join()).toContain('Never mix acids')
})

it('leaves text that announces the next image with that image', () => {
  const { texts } = compileTopic('![A](a.png)\n\nThe next picture shows two cells.\n\n![B](b.png)\n\nBoth grow.')

  expect(texts[1]).toContain('The next picture')
})

it('keeps the first bold claims of a passage that is too long', () => {
  const rules = ['first', 'second', 'third'].map(nth => `The ${nth} rule is to **dig**. ${SENTENCE.repeat(3)}`)
  const { texts } = compileTopic(rules.join('\n\n'), 2)

  expect(texts[0]).toContain('first rule')
  expect(texts.join()).not.toContain('third rule')
})
