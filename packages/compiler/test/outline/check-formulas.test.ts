import { expect, it } from 'vitest'
import { compileSlides } from '../helpers/outline-fixtures.ts'

const r = String.raw

function check(original: string, shown: string, comment = '') {
  const article = `# Rules\n\nWith 0, 1, 2, 3 or 4 items, the rule is:\n\n$$\n${original}\n$$`
  const slide = `## The rule\n<!-- from: "the rule is" -->\n${comment}\n\n$$\n${shown}\n$$`
  const { warnings, notices } = compileSlides(slide, article)
  return { warnings, notices: notices.filter(({ message }) => message.includes('no such formula')) }
}

it.each([
  ['y = 2x + b', r`y \quad = \quad 2\,x+b`],
  [r`v \leq \dfrac{a+b}{t}`, r`v \le (a + b)/t`],
  [r`A = \tfrac12 b \cdot h`, r`A = \frac{1}{2} b \times h.`],
  [r`s = \sum\limits_{i=1}^{n} x_{i}^{2}`, r`s = \sum^n_{i=1} x^2_i`],
  [r`p = \operatorname{max}\left( a, b \right) \tag{1}`, r`p = \max(a,b)`],
  [r`\newcommand{\w}{\mathbf{w}} y = \w^\top x`, r`y = \boldsymbol w^T x`],
  ['y = 2x + b', r`y = \underbrace{2x}_{\text{slope}} + \textcolor{red}{b}`],
  ['y = 2x + b', r`y = 2 \quad x + b`],
  [r`y = 2x + b \text{ if } x > 0`, 'y = 2x + b'],
  ['y = 2x + b', r`y = 2x + b\text{:}`],
  ['y = 2x + b', '2x + b = y'],
  ['y > 2x + b', '2x + b < y'],
  ['y = 2x + b', '2x + b'],
  [r`\begin{aligned} y &= 2(x + 1) \\ &= 2x + 2 \\ z &= 3x \end{aligned}`, r`y = 2x + 2, \quad z = 3x`],
  [r`y = 2x + b \quad \text{for all } x`, 'y = 2x + b'],
])('finds %s in %s', (original, shown) => {
  expect(check(original, shown)).toEqual({ warnings: [], notices: [] })
})

it.each([
  ['y = 2x + b', 'y = 3x + b'],
  ['y = 2x + b', 'y = 2x - b'],
  ['y = 2x + b', 'z = 2x + b'],
  ['y < 2x + b', 'y > 2x + b'],
  ['ax^2 + bx + c = 0', 'ax^2 - bx + c = 0'],
  ['E = mc^2', 'E = mc'],
  ['y = x^2 + 1', 'y = 2^x + 1'],
  ['E = mc^2', 'E = mc_2'],
  [r`v = \frac{d}{t}`, r`v = \frac{t}{d}`],
  [r`v = \frac{a+b}{t}`, 'v = a + b/t'],
  [r`c = \sqrt{a^2 + b^2}`, r`\sqrt{a^2 - b^2}`],
])('reports %s changed to %s, unless it is declared', (original, shown) => {
  expect(check(original, shown).warnings).toMatchObject([
    { code: 'formula-not-in-source', line: 9, message: expect.stringContaining(`differs from $${original}$`) },
  ])
  expect(check(original, shown, `<!-- adds: ${shown} -->`).warnings).toEqual([])
})

it.each([
  ['an example', r`y = 2 \cdot 3 + b`, ''],
  ['a declared value', 'y = 7x + b', '<!-- adds: 7 -->'],
  ['a rearrangement', 'b = y - 2x', ''],
  ['another order', 'y = b + 2x', ''],
  ['a new formula', 'A = w h', ''],
])('gives only a notice for %s', (_, shown, comment) => {
  expect(check('y = 2x + b', shown, comment)).toMatchObject({ warnings: [], notices: [{ code: 'author-addition' }] })
})

it.each([
  [r`P(A|B) = \frac{P(B|A)P(A)}{P(B)}`, r`P(A|B) = \frac{P(A)P(B|A)}{P(B)}`],
  ['y = e^{kt}', r`y = \exp(kt)`],
  [r`c = \sqrt{a^2+b^2}`, 'c = (a^2+b^2)^{1/2}'],
  [r`m = \frac{1}{n}\sum_{i=1}^{n} x_i`, r`m = \frac{\sum_{i=1}^n x_i}{n}`],
  [r`m = \frac{1}{n}\sum_{i=1}^{n} x_i`, r`m = \frac1n\sum_i x_i`],
  ['r = x^2 + y^2', 'r = y^2 + x^2'],
  ['y = x - a - b', 'y = x - b - a'],
])("doesn't warn about %s written as %s", (original, shown) => {
  expect(check(original, shown).warnings.map(({ code }) => code)).not.toContain('formula-not-in-source')
})

it('checks a formula inside a line, but not a wrong choice', () => {
  const listCodes = (body: string) =>
    compileSlides(
      `## Which?\n<!-- from: "The line is" -->\n\n${body}`,
      '# Lines\n\nThe line is $y = ax + b$.',
    ).warnings.map(({ code }) => code)

  expect(listCodes('It is $y = ax - b$.')).toEqual(['formula-not-in-source'])
  expect(listCodes('<!-- adds: y = ax - b -->\n\nIt is $y = ax - b$.')).toEqual([])
  expect(listCodes('- [ ] $y = ax - b$\n- [x] $y = ax + b$')).toEqual([])
})
