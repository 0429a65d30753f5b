import type { Math as Formula, InlineMath } from '../../../src/model/mdast.ts'
import { describe, expect, it } from 'vitest'
import { compile } from '../../../src/compile.ts'
import { toPlainText } from '../../../src/model/nodes.ts'

function compileDeck(markdown: string) {
  return compile(markdown, { file: 'a.md' })
}

/** Collects the TeX of all inline and display formulas in slides and notes. */
function collectFormulas(markdown: string): { inline: string[]; display: string[] } {
  const found = { inline: [] as string[], display: [] as string[] }
  JSON.stringify(
    compileDeck(markdown).slides.flatMap(({ title, body, notes }) => [...title, ...body, ...notes]),
    (_, node: InlineMath | Formula | undefined) => {
      if (node?.type === 'inlineMath' || node?.type === 'math')
        found[node.type === 'math' ? 'display' : 'inline'].push(node.value)
      return node
    },
  )
  return found
}

it.each([
  ['a built-in command', '$\\let\\p\\pi$ It is $\\p$.', 'It is π.'],
  ['a macro', '$\\newcommand{\\a}{\\pi} \\let\\p=\\a \\renewcommand{\\a}{2}$ It is $\\a\\p$.', 'It is 2π.'],
  [
    'a command that is then redefined',
    '$\\let\\old\\pi \\renewcommand{\\pi}{2\\old}$ It is $\\old + \\pi$.',
    'It is π+2π.',
  ],
  ['a command, in hidden text', '::: {.hidden}\n$\\let\\p\\pi$\n:::\n\nIt is $\\p$.', 'It is π.'],
])('reads \\let for %s', (_, text, shown) => {
  const { slides, warnings } = compileDeck(`## A\n\n${text}`)
  expect({ shown: toPlainText(slides[1]!.body), warnings }).toEqual({ shown, warnings: [] })
})

describe('math', () => {
  it('attaches trailing punctuation, so that no line starts with a comma', () => {
    const {
      slides: [, slide],
      text,
    } = compileDeck('## A\n\nThe $k$-th node, and $n$, is here.')
    expect(text).toContain('The $k\\text{-th}$ node, and $n\\text{,}$ is here.')
    expect(toPlainText(slide!.body)).toBe('The k-th node, and n, is here.')
  })

  it.each([
    ['dollars', 'where $x_i$ and $y_i^2$ are', ['x_i', 'y_i^2']],
    ['an expression that begins with a digit', 'about $2n+1$ of $10^9$', ['2n+1', '10^9']],
    ['doubled dollars in a sentence, as Kramdown has it', 'the $$a_b$$ of it', ['a_b']],
    ['parentheses with one backslash or with two', 'so \\(a_1\\) and \\\\(b_1\\\\) are', ['a_1', 'b_1']],
    ['dollars with code marks, as GitLab has it', 'so $`a_1`$ is', ['a_1']],
    ['pipes in the cell of a table', '| a | b |\n| - | - |\n| $|x|$ | $y$ |', ['|x|', 'y']],
  ])('finds inline math: %s', (_, markdown, inline) => {
    expect(collectFormulas(`## A\n\n${markdown}`)).toEqual({ inline, display: [] })
  })

  it.each([
    ['doubled dollars', '$$\na_1 *b* c\n\n= d\n$$'],
    ['doubled dollars, on one line', '$$a_1 *b* c = d$$'],
    ['brackets with one backslash', '\\[\na_1 *b* c\n= d\n\\]'],
    ['brackets with two backslashes', '\\\\[ a_1 \\*b\\* c = d \\\\]'],
  ])('finds display math between %s and ignores Markdown syntax inside it', (_, markdown) => {
    const { display, inline } = collectFormulas(`## A\n\nBefore:\n${markdown}\nAfter.`)
    expect(display.map(tex => tex.replace(/\s+/g, ' '))).toEqual(['a_1 *b* c = d'])
    expect(inline).toEqual([])
  })

  it('emits math that Slidev passes to KaTeX', () => {
    const { text } = compileDeck(
      '## A\n\nIf \\(x_i<0\\)2 then:\n\n$$\nf(x) = \\begin{cases}\n1 & x > 0 \\\\ % one\n0\n\\end{cases}\n$$',
    )
    expect(text).toContain('If $x_i<0$<span></span>2 then:')
    expect(text).toContain('\n$$ f(x) = \\begin{cases} 1 & x > 0 \\\\ 0 \\end{cases} $$')
  })

  it('allows spaces inside dollars if the content looks like TeX', () => {
    expect(collectFormulas('## A\n\nSo $ \\sin(x) = \\frac{1}{2} $ for $ x $.').inline).toHaveLength(2)
  })

  it.each([
    'It costs $ 5 or $ 10 a month.',
    'It costs $5 or $10 a month.',
    'From $20 to $30, or 40$ with tax.',
    'A coupon (worth $10) for $5 million, and US$5 or A$6.',
    'Set $HOME and $PATH, or $HOME/$USER.',
    'Escaped \\$x\\$ and \\(see below\\) and \\[WIP\\].',
  ])('finds no math in: %s', sentence => {
    expect(collectFormulas(`## A\n\n${sentence}`)).toEqual({ inline: [], display: [] })
    expect(toPlainText(compileDeck(`## A\n\n${sentence}`).slides[1]!.body)).toBe(sentence.replace(/\\/g, ''))
  })

  it('ignores math in code', () => {
    expect(collectFormulas('## A\n\n`$x_i$` and\n\n```sh\necho $a_b$ \\(x_1\\)\n```')).toEqual({
      inline: [],
      display: [],
    })
  })

  it("expands the article's macros and shows undefined ones by name", () => {
    expect(
      compileDeck('## A\n\n$$\\newcommand{\\R}[1]{\\mathbb{R}^{#1}}$$\n\nLet $x \\in \\R{n}$ and $\\sinc x$.').warnings,
    ).toEqual([])
    expect(
      toPlainText(
        compileDeck('## A\n\n$$\\newcommand{\\R}[1]{\\mathbb{R}^{#1}}$$\n\nLet $x \\in \\R{n}$, $\\foo x$.').slides[1]!
          .body,
      ),
    ).toBe('Let x∈Rⁿ, foo⁡x.')
  })

  it.each([
    '::: {.hidden}\nX\n:::',
    '<div style="display: none">\nX\n</div>',
    '<!-- slide: hide start -->\nX\n<!-- slide: hide end -->',
    '## Macros\n\n<!-- slide: hide -->\n\nX',
  ])('uses the macros of %j, and publishes nothing else of it', block => {
    const hidden = 'ZQ text.\n\n$$\n\\newcommand{\\conc}[1]{[\\mathrm{#1}]}\n\\def\\ZQ{ZQ} % ZQ\nZQ = 4\n$$'
    const deck = compileDeck(`${block.replace('X', () => hidden)}\n\n## A\n\nSo $k\\conc{A}$ holds.`)

    expect(toPlainText(deck.slides[1]!.body)).toBe('So k[A] holds.')
    expect(JSON.stringify(deck)).not.toContain('ZQ')
    expect(deck.warnings).toEqual([])
  })

  it.each([
    ['a bare definition', '\\newcommand{\\k}{a % ZQ\n}', '', 'a'],
    ['a provided command', '$\\providecommand{\\k}{a}$', '', 'a'],
    ['a math block', '```math\n\\def\\k{a}\n```', '', 'a'],
    ['a public definition first', '$\\def\\k{a}$', '$\\def\\k{b}$', 'b'],
    ['no definition in code', '$\\def\\k{a}$\n\n```tex\n$\\def\\k{b}$\n```', '', 'a'],
  ])('takes from hidden text %s', (_, hidden, visible, words) => {
    const deck = compileDeck(`${visible}\n\n::: hidden\n${hidden}\n:::\n\n## A\n\nSo $\\k$ holds.`)

    expect(toPlainText(deck.slides.at(-2)!.body)).toBe(`So ${words} holds.`)
    expect(deck.text).not.toContain('ZQ')
  })

  it('warns once about a macro that is shown by name, and notes one that follows a convention', () => {
    const { warnings, notices } = compileDeck('## A\n\n$\\E x$ and $\\sgn x$.\n\n$\\conc{A}$\n\n$\\conc{B}$')

    expect(warnings).toMatchObject([{ code: 'invalid-formula', line: 5, message: expect.stringContaining('\\conc') }])
    expect(notices).toMatchObject([{ code: 'invalid-formula', line: 3, message: expect.stringContaining('\\E') }])
  })

  it('reports macros that define each other', () => {
    const { warnings } = compileDeck('## A\n\n$\\def\\one{\\two}\\def\\two{\\one}$\n\nSo $\\one$.')
    expect(warnings).toMatchObject([{ code: 'invalid-formula' }])
  })

  it('shows invalid TeX as code, with a warning', () => {
    const { warnings, text } = compileDeck('## A\n\nSo $\\frac{a}$ it is.')
    expect(warnings).toEqual([
      {
        code: 'invalid-formula',
        file: 'a.md',
        line: 3,
        message: "KaTeX can't render the formula \\frac{a}, so it is shown as code. Check its syntax",
      },
    ])
    expect(text).toContain('`\\frac{a}`')
  })

  it('converts math to plain text in titles', () => {
    expect(compileDeck('## Why $\\frac{a}{b} \\le x^2$\n\none').text).toContain('title: Why a/b≤x²')
  })

  it('leaves a margin for browsers that render formulas wider', () => {
    const {
      props,
      body: [formula],
    } = compileDeck(`## A\n\n$$${'x + '.repeat(16)}x$$`).slides[1]!
    const width = formula!.type === 'math' ? formula!.data.width * (props.formulaScale as number) * 28 : Infinity
    expect(width).toBeLessThan(868 * 0.98)
  })

  it('scales down or wraps formulas wider than the slide', () => {
    const createSum = (terms: number) => Array.from({ length: terms }, (_, i) => `\\max(0, x_{${i}})`).join(' + ')
    const layOut = (tex: string) => compileDeck(`## A\n\n$$${tex}$$`).slides[1]!
    expect(layOut(createSum(5)).props.formulaScale).toBeLessThan(1)

    for (const tex of [createSum(9), createSum(30), `${createSum(9)} \\tag{2}`]) {
      expect(layOut(tex)).toMatchObject({ layout: 'stack', body: [{ type: 'math', value: tex }] })
      expect(layOut(tex).props.formulaScale).toBeUndefined()
    }
  })

  it.each(['', '- So:\n\n  '])('shrinks a wide fraction, which cannot wrap, after %j', before => {
    const { slides } = compileDeck(`## A\n\n${before}$$y = \\frac{1}{${'x + '.repeat(32)}x}$$\n\n- Done`)
    expect(slides.at(-2)!.props.formulaScale).toBeLessThan(0.65)
  })
})

it.each(['G[., j]', 'O(n log n)', '[0, 1]'])('takes \\(%s\\) for a formula', tex => {
  expect(collectFormulas(`## A\n\nThe cell \\(${tex}\\) holds it.`).inline).toEqual([tex])
})

it.each(['optional', 'see a[0] and the others', '[a, b](notes.md)'])('takes \\(%s\\) for text', text => {
  expect(collectFormulas(`## A\n\nThe cell \\(${text}\\) holds it.`).inline).toEqual([])
})

it.each([
  ['a = 1\\\\\nb = 2', '\\begin{gathered} a = 1\\\\ b = 2 \\end{gathered}'],
  ['a &= 1 \\\\ b &= 2', '\\begin{aligned} a &= 1 \\\\ b &= 2 \\end{aligned}'],
  ['\\begin{cases} {a} \\\\ b \\end{cases}', '\\begin{cases} {a} \\\\ b \\end{cases}'],
  ['\\sum_{\\substack{a \\\\ b}} x', '\\sum_{\\substack{a \\\\ b}} x'],
])('stacks only the outer lines of %j', (tex, expected) => {
  expect(collectFormulas(`## A\n\n$$\n${tex}\n$$`).display).toEqual([expected])
})

it.each(['. . .', '| b \\rangle'])('keeps the line "%s" of a formula, which is also Pandoc syntax', line => {
  const { display } = collectFormulas(`## Sum\n\n$$\na +\n${line}\n+ z\n$$\n`)
  expect(display.map(tex => tex.replace(/\s+/g, ' '))).toEqual([`a + ${line} + z`])
})

it.each([
  ['a = b \\tag{3}', '$a = b \\qquad\\text{(3)}$'],
  ['\\begin{equation*} a = b \\end{equation*}', '$a = b$'],
  ['\\begin{gather} a = b \\end{gather}', '$\\begin{gathered} a = b \\qquad\\text{(1)}\\end{gathered}$'],
])('makes %s valid inline math in a list', (tex, expected) => {
  expect(compileDeck(`## A\n\n- So:\n\n  $$${tex}$$\n- Done`).text).toContain(expected)
})

it.each([
  ['\\ce{H2O}', 'H₂O'],
  ['a\\phantom{+b}+c', 'a+c'],
])('leaves the invisible parts of %s out of its plain text', (tex, words) => {
  expect(compileDeck(`## Why $${tex}$\n\none`).text).toContain(`title: Why ${words}`)
})
