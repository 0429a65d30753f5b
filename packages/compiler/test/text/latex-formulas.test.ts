import type { Math as Formula } from '../../src/model/mdast.ts'
import { describe, expect, it } from 'vitest'
import { compile } from '../../src/compile.ts'
import { toPlainText } from '../../src/model/nodes.ts'
import { renderHtml } from '../../src/output/reading-view/render-html.ts'
import { renderFormula } from '../../src/text/math/render-formula.ts'
import { STANDARD_COMMANDS } from '../../src/text/math/standard-commands.ts'

const tex = String.raw

function compileSection(markdown: string) {
  const deck = compile(`## A\n\n${markdown}`, { file: 'a.md' })
  const slides = deck.slides.filter(({ body }) => body.length > 0)
  const blocks = slides.flatMap(({ body }) => body)
  const formulas = blocks.filter((block): block is Formula => block.type === 'math')
  return { slides, blocks, formulas, diagnostics: [...deck.warnings, ...deck.notices] }
}

const listNumbers = ({ value }: Formula) => Array.from(value.matchAll(/\\tag\{(\w+)\}/g), ([, label]) => label)

describe('a standard command that KaTeX lacks', () => {
  it.each([
    [tex`\mbox{net work} = W_\mbox{in}`, /^net work=W.*n\)?$|ₙ$/],
    [tex`1 \mbox{ if $x^2$}`, /^1 if x²$/],
    [tex`\mbox{\boldmath $v$} + \ensuremath{a}`, /^v\+a$/],
    [tex`\bbox[yellow,5px]{a} \class{big}{b} \require{cancel}`, /^ab$/],
    [tex`\pmatrix{a & b \cr c & d}`, /^\(abcd\)$/],
    [tex`\root 3 \of {x} \buildrel a \over = \unicode{x2103}`, /℃$/],
    [tex`\begin{array}{cc} \multicolumn{2}{c}{a} \\ \cline{1-2} b & c \end{array}`, /^abc$/],
    [tex`\begin{flalign} a &= b && \end{flalign}`, /^a=b$/],
    [tex`\begin{align} a &= b \\ \intertext{so} c &= d \end{align}`, /^a=bsoc=d$/],
    [tex`\newcommand{\mbox}[1]{2#1} \mbox{a}`, /^2a$/],
  ])('is drawn without a message: %s', (source, words) => {
    const { formulas, diagnostics } = compileSection(`$$${source}$$`)

    expect(diagnostics).toEqual([])
    expect(toPlainText(formulas)).toMatch(words)
  })

  it('has a definition that KaTeX accepts', () => {
    const uses = [
      'X{1}{2}{3}',
      'X{1em}',
      tex`X 1 \of 2`,
      tex`X 1 \over 2`,
      tex`\begin{aligned} a \\ X{1} \end{aligned}`,
    ]
    const isDrawn = (source: string) =>
      renderFormula({ tex: source, source, isDisplay: true }, new Map())?.guesses.length === 0

    expect([...STANDARD_COMMANDS.keys()].filter(name => !uses.some(use => isDrawn(use.replace('X', name))))).toEqual([])
  })
})

describe.each(['equation', 'equation*', 'align', 'gather*', 'eqnarray', 'multline'])('%s in single dollars', name => {
  const formula = tex`$\begin{${name}} p = m v \end{${name}}$`

  it.each([formula, formula.replaceAll(' ', '\n')])('is a display formula on its own lines: %j', markdown => {
    const { formulas, diagnostics } = compileSection(`The rule is:\n${markdown}`)
    expect({ shown: toPlainText(formulas), diagnostics }).toEqual({ shown: 'p=mv', diagnostics: [] })
  })

  it('stays in its sentence', () => {
    const { blocks, diagnostics } = compileSection(`So ${formula} holds.`)
    expect({ shown: toPlainText(blocks), diagnostics }).toEqual({ shown: 'So p=mv holds.', diagnostics: [] })
  })
})

it('draws eqnarray as large as align', () => {
  const rows = tex`s &=& \int_0^t \begin{pmatrix} a & b & c \end{pmatrix} \\ &=& \frac{1}{2} \\ && + 1`
  const measure = (name: string) => compileSection(tex`\begin{${name}}${rows}\end{${name}}`).formulas[0]!.data.height

  expect(measure('eqnarray')).toBeCloseTo(measure('align'))
})

it('draws a deeply nested fraction', () => {
  const { formulas } = compileSection(`$$${tex`\cfrac{1}{1 + `.repeat(20)}x${'}'.repeat(20)}$$`)
  expect(toPlainText(formulas)).toContain('1/(1+x)')
})

it('numbers equations through the article, except where the author says otherwise', () => {
  const { formulas } = compileSection(
    [
      tex`\begin{equation} a \end{equation}`,
      tex`\begin{align*} b \end{align*}`,
      tex`\begin{align} c \nonumber \\ d \tag{A} \\ e \\ \end{align}`,
      tex`\begin{multline} f \\ g \end{multline}`,
    ].join('\n\n## B\n\n'),
  )

  expect(formulas.map(listNumbers)).toEqual([['1'], [], ['A', '2'], ['3']])
})

describe('a tall formula', () => {
  const createRow = (n: number) => tex`x_${n} &= A \begin{bmatrix} ${n} \\ 0 \\ 0 \\ 0 \end{bmatrix}`
  const rows = [1, 2, 3, 4, 5].map(createRow)
  const body = rows.join(tex` \\[2pt] `)

  it.each([
    [tex`\begin{aligned}${body}\end{aligned}`, []],
    [body, []],
    [tex`\begin{array}{rl}${body}\end{array}`, []],
    [tex`\begin{align}${body} \mbox{ too}\end{align}`, ['1', '2', '3', '4', '5']],
    [tex`\begin{equation}\begin{split}${body}\end{split}\end{equation}`, ['1']],
  ])('is split between its rows, with its numbers: %#', (source, numbers) => {
    const { slides, formulas, diagnostics } = compileSection(`We apply the matrix:\n\n$$\n${source}\n$$`)

    expect(slides[0]!.body.map(({ type }) => type)).toEqual(['paragraph', 'math'])
    expect(formulas.length).toBeGreaterThan(1)
    expect(formulas.flatMap(({ value }) => rows.filter(row => value.includes(row)))).toEqual(rows)
    expect(formulas.flatMap(listNumbers)).toEqual(numbers)
    expect(slides.filter(({ props }) => props.formulaScale)).toEqual([])
    expect(diagnostics).toEqual([])
  })

  it.each([
    tex`\begin{cases}${body}\end{cases}`,
    tex`\begin{pmatrix}${body}\end{pmatrix}`,
    tex`\left\{\begin{aligned}${body}\end{aligned}\right.`,
    tex`y = \begin{aligned}${body}\end{aligned}`,
  ])('stays whole if its rows form one term: %#', source => {
    expect(compileSection(`$$\n${source}\n$$`).formulas).toHaveLength(1)
  })
})

it.each([
  [tex`\mathbb{R} \mathbb{E} \mathbb{1} R`, 'ℝ𝔼𝟙R'],
  [tex`\mathcal{L} \mathcal{N} \mathfrak{g}`, 'ℒ𝒩𝔤'],
  [tex`\mathbf{x} \boldsymbol{\theta \epsilon} \mathsf{T} \mathrm{d}`, '𝐱𝜽𝝐𝖳d'],
  [tex`\begin{align} a \\ b \end{align}`, 'a(1)b(2)'],
])('shows the letters and numbers of %s in the reading view', (source, expected) => {
  const html = renderHtml(compileSection(`$$${source}$$`).formulas, { resolveAnchor: () => undefined })
  expect(html.replace(/<annotation[^<]*|<[^<>]*>|\s/g, '')).toBe(expected)
})
