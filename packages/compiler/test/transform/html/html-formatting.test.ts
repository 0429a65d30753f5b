import { describe, expect, it } from 'vitest'
import { buildReadingView } from '../../../src/build-reading-view.ts'
import { compile } from '../../../src/compile.ts'
import { getSectionMarkdown, getSectionText, getSectionWarnings } from '../../helpers/compile-section.ts'
import { renderSlideContent } from '../../helpers/render-slide.ts'

function getReadingHtml(markdown: string): string {
  return buildReadingView(`## A\n\n${markdown}`, { file: 'a.md' }).passages[0]!.bodyHtml
}

it('keeps adjacent keys apart on a slide', async () => {
  const { text } = await renderSlideContent(getSectionMarkdown('Press <kbd>Ctrl</kbd><kbd>Alt</kbd><kbd>C</kbd> now.'))
  expect(text).toContain('Press CtrlAltC now.')
})

describe('ruby', () => {
  const ruby = (base: string, reading: string) => `<ruby>${base}<rp>(</rp><rt>${reading}</rt><rp>)</rp></ruby>`

  it.each([
    '<ruby>学<rt>がく</rt></ruby><ruby>生<rp>（</rp><rt>せい</rt><rp>）</rp></ruby>です。',
    '<ruby>学<rt>がく</rt>生<rt>せい</rt></ruby>です。',
    '<ruby><rb>学</rb><rb>生</rb><rt>がく</rt><rt>せい</rt></ruby>です。',
  ])('stays above its text on slides and in the reading view: %s', markdown => {
    const expected = `${ruby('学', 'がく')}${ruby('生', 'せい')}です。`
    expect(getSectionMarkdown(markdown)).toContain(expected)
    expect(getReadingHtml(markdown)).toBe(`<p>${expected}</p>`)
    expect(getSectionText(markdown)).toBe('学(がく)生(せい)です。')
    expect(getSectionWarnings(markdown)).toEqual([])
  })

  it('keeps a reading as text, without its attributes', () => {
    const markdown = 'A <ruby onclick="x()">b<rt onclick="x()">&lt;i&gt;{{ 1 }}</rt></ruby>.'
    expect(getSectionMarkdown(markdown)).toContain(ruby('b', '&lt;i&gt;<span v-pre>{{</span> 1 }}'))
    expect(getReadingHtml(markdown)).toContain(ruby('b', '&#x3C;i>{{ 1 }}'))
  })

  it('shows a reading with a formula in parentheses', () => {
    expect(getSectionMarkdown('The <ruby>area<rt>$r^2$</rt></ruby> grows.')).toContain('The area($r^2')
  })
})

it('keeps superscripts and subscripts inline in the reading view', () => {
  expect(getReadingHtml('H<sub>2</sub>O and 10<sup>9</sup>')).toBe('<p>H<sub>2</sub>O and 10<sup>9</sup></p>')
})

describe('coloured text', () => {
  const span = (token: string, text: string) => `<span style="color: var(--${token})">${text}</span>`

  it.each([
    ['<span style="color:blue">cat</span>', span('text-blue', 'cat')],
    ['<font color="RED">cat</font>', span('text-red', 'cat')],
    ['<span style="top: 0; color: #0a0 !important">cat</span>', span('text-green', 'cat')],
    ['<b class="bold bad">cat</b>', `<strong>${span('text-red', 'cat')}</strong>`],
    ['<b class="brown">cat</b>', `<strong>${span('text-brown', 'cat')}</strong>`],
    ['<span style="color: rgb(112, 48, 160)">cat</span>', span('text-purple', 'cat')],
    ['<span style="color: #888">cat</span>', span('ink-soft', 'cat')],
    ['<font color="x); background: url(//example.org">cat</font>', span('accent', 'cat')],
    ['<font color="red">big <font color="navy">cat</font></font>', span('text-red', 'big ') + span('text-blue', 'cat')],
    ['<span style="color: #111">cat</span>', 'cat'],
    ['<span style="background-color: red">cat</span>', 'cat'],
    ['<u>small</u> <mark>cat</mark>', '<u>small</u> <mark>cat</mark>'],
  ])('gets the nearest theme colour on slides and in the reading view: %s', (html, expected) => {
    expect(getSectionMarkdown(`The ${html} sleeps.`)).toContain(`The ${expected} sleeps.`)
    expect(getReadingHtml(`The ${html} sleeps.`)).toBe(`<p>The ${expected} sleeps.</p>`)
  })

  it('keeps formulas and code', () => {
    expect(getSectionMarkdown('So <font color="red">take $x^2$ or `y`</font>.')).toContain(
      `So ${span('text-red', 'take ')}$x^2$ ${span('text-red', 'or ')}\`y\`.`,
    )
  })

  it('warns that the exact colour is not kept', () => {
    expect(getSectionWarnings('The <font color="red">cat</font>.')).toEqual([
      expect.stringContaining('not kept exactly'),
    ])
  })
})

describe('merged cells', () => {
  const header = '<tr><th rowspan="2">Class</th><th colspan="2">Morning</th></tr><tr><th>8:00</th><th>9:00</th></tr>'
  /** Reduces each table to its rows, with spans as in `Morning[colspan=2]`. */
  const listRows = (html: string) =>
    [...html.matchAll(/<tr>(.*?)<\/tr>/gs)].map(([, row]) =>
      [...row!.matchAll(/<t[hd]([^>]*)>(.*?)<\/t[hd]>/gs)]
        .map(([, attributes, text]) => {
          const spans = [...attributes!.matchAll(/(\w+span)="(\d+)"/g)].map(([, name, count]) => `[${name}=${count}]`)
          return text!.trim() + spans.join('')
        })
        .join(' '),
    )

  it.each([
    [
      `${header}<tr><td>7a</td><td colspan="2">Swimming</td></tr>`,
      ['Class[rowspan=2] Morning[colspan=2]', '8:00 9:00', '7a Swimming[colspan=2]'],
    ],
    [
      '<tr><th>a<th>b<th>c<th>d<tr><td>e<td>f<td rowspan=3>g<td>h<tr><td rowspan=2>i<td>j<td>k<tr><td>l<td>m',
      ['a b c d', 'e f g[rowspan=3] h', 'i[rowspan=2] j k', 'l m'],
    ],
    ['<tr><th>a<th>b<tr><td colspan=999999 rowspan=999999 onclick="x()">c', ['a b', 'c[colspan=2]']],
  ])('span on slides and in the reading view: %s', (rows, expected) => {
    const table = `<table>${rows}</table>`
    expect(listRows(getSectionMarkdown(table))).toEqual(expected)
    expect(listRows(getReadingHtml(table))).toEqual(expected)
    expect(getSectionMarkdown(table)).not.toContain('onclick')
    expect(getSectionWarnings(table)).toEqual([])
  })

  it('repeat their text, and the whole header, on each slide of a long table', () => {
    const rows = Array.from({ length: 20 }, (_, i) => `<tr>${i === 0 ? '<td rowspan="20">7a' : ''}<td>a${i}<td>b${i}`)
    const tables = getSectionMarkdown(`<table>${header}${rows.join('')}</table>`)
      .split('<table>')
      .slice(1)
      .map(listRows)
    expect(tables.length).toBeGreaterThan(1)
    for (const [first, second, ...body] of tables) {
      expect([first, second]).toEqual(['Class[rowspan=2] Morning[colspan=2]', '8:00 9:00'])
      expect(body[0]).toContain(`7a[rowspan=${body.length}]`)
    }
    expect(tables.flatMap(table => table.slice(2))).toHaveLength(20)
  })

  it('keep their text as text', async () => {
    const cells = '<tr><th>a<th>b<tr><td colspan="2">::x:: {{ 1 }} &lt;b&gt;<tr><td>---<td>1. *c*'
    const slide = /<table>.*<\/table>/s.exec(getSectionMarkdown(`<table>${cells}</table>`))![0]
    const { text, live, slots } = await renderSlideContent(slide)
    expect({ live, slots }).toEqual({ live: [], slots: [] })
    for (const cell of ['::x:: {{ 1 }} <b>', '---', '1. *c*']) expect(text).toContain(cell)
  })
})

describe('a figure', () => {
  const createFigure = (caption: string) => `<figure>\n<img src="a.png" alt="A">\n${caption}\n</figure>`

  it('has Markdown in its caption and directly below it', () => {
    const html = getReadingHtml(
      `${createFigure('<figcaption>\n    A *big* `Vec<T>`\n</figcaption>')}\nIt is **sparse**.`,
    )
    expect(html).toContain('A <em>big</em> <code>Vec&#x3C;T></code>')
    expect(html).toContain('<p>It is <strong>sparse</strong>.</p>')
  })

  it.each([
    ['<code>__init__</code> runs', '__init__ runs'],
    ['1. The cell', '1. The cell'],
  ])('keeps the caption %j as written', (caption, text) => {
    expect(getSectionText(createFigure(`<figcaption>${caption}</figcaption>`))).toContain(text)
  })

  it('has no caption from a comment', () => {
    expect(getSectionMarkdown(createFigure('<!-- <figcaption>*Secret*</figcaption> -->'))).not.toContain('Secret')
  })
})

it.each([
  ['x<sub>1</sub><sup>2</sup>'],
  ['<u>a</u><mark>b</mark>'],
  ['<em>a</em><u>b</u>'],
  ['<em>x</em><sub>1</sub>'],
  ['x<sup>2</sup><em>y</em>'],
  ['<u>a</u><strong><u>b</u><mark>c</mark></strong>'],
  ['<kbd>Ctrl</kbd><kbd>C</kbd>', '<code>Ctrl</code><code>C</code>'],
  [
    '<font color="red">a</font><font color="blue">b</font>',
    '<span style="color: var(--text-red)">a</span><span style="color: var(--text-blue)">b</span>',
  ],
])('keeps adjacent formats apart: %s', (html, expected = html) => {
  expect(getReadingHtml(`Take ${html} now.`)).toBe(`<p>Take ${expected} now.</p>`)
  expect(getReadingHtml(`<ul><li>Take ${html} now.</li></ul>`)).toContain(`Take ${expected} now.`)
  expect(getReadingHtml(`<figure><figcaption>Take ${html} now.</figcaption></figure>`)).toContain(
    `Take ${expected} now.`,
  )
})

it('keeps an index apart from its exponent on slides', () => {
  expect(getSectionText('Take x<sub>1</sub><sup>2</sup> now.')).toBe('Take x₁² now.')
})

it('keeps a link to a phone number in the reading view', () => {
  expect(getReadingHtml('[Call](tel:+15550100) or [run](javascript:run()).')).toBe(
    '<p><a href="tel:+15550100">Call</a> or run.</p>',
  )
})

it.each(['file:///home/ada/cat.png', 'C:/Photos/cat.png'])('finds the image %s beside HTML', url => {
  const findImage = (asked: string) =>
    asked === url ? { url: './images/cat.png', width: 800, height: 500 } : { problem: 'not found' }

  expect(compile(`## A\n\nA <b>cat</b>: ![Cat](${url})`, { file: 'a.md', findImage }).text).toContain('images/cat.png')
})
