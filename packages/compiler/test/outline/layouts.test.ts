import { expect, it } from 'vitest'
import { measureContentWidths, toTextRuns } from '../../src/text/measure/text-metrics.ts'
import { compileSlides } from '../helpers/outline-fixtures.ts'

const toSlide = (body: string, title = 'A title') => `## ${title}\n<!-- from: none -->\n\n${body}\n\n`
const toTable = (values: string[], header = 'Cost') =>
  `| Step | ${header} |\n| - | - |\n${values.map(value => `| Run | ${value} |`).join('\n')}`
const toDiagram = (source: string) => `\`\`\`mermaid\n${source}\n\`\`\``

function compileSlide(body: string, title?: string) {
  const { slides, text, warnings, notices } = compileSlides(toSlide(body, title))
  const codes = notices.map(({ code }) => code).filter(code => /^(?:layout|directive|image)-/.test(code))
  return { ...slides[1]!, text, warnings, codes }
}

it.each(['**Up to 40%**', 'Up to **40%**'])('sets the hedge of %s small', figure => {
  const { layout, text } = compileSlide(`- ${figure} less power\n- **5%** more time`)
  expect(layout).toBe('figures')
  expect(text).toContain('<small>Up to </small>40%')
})

it.each([
  ['- [ ] Yes\n- [x] No', [1]],
  ['Even at night?\n\n- [ ] Yes\n- [x] No', [1]],
  ['- A. Yes\n- B. No\n\nAnswer: A. It is stored.', [0]],
])('reveals the answer of %j on a click', (body, rightChoices) => {
  const { layout, props, text } = compileSlide(body, 'Is it kept?')
  expect({ layout, props }).toMatchObject({ layout: 'question', props: { rightChoices, revealsAnswer: true } })
  expect(text).not.toMatch(/[☑☐]/)
})

it.each([
  '1,250,000,000',
  '$100 trillion',
  '2% to 4%',
  '5 ms to 10 ms',
  'plus de 50 milliards',
  'más de 3 millones de euros',
])('shows %s as a big figure', figure => {
  expect(compileSlide(`- **${figure}** in all`)).toMatchObject({ layout: 'figure', codes: [] })
  expect(compileSlide(`- **${figure}** here\n- **9%** there`)).toMatchObject({ layout: 'figures', codes: [] })
})

it.each([
  ['- **5%** retry\n- **40% of all requests** fail', 'item 2 has more in bold'],
  ['- **5%**, or so\n- **9%** fail', 'item 1 has punctuation'],
  ['- **5%** retry\n'.repeat(5), 'it has 5 items'],
  [`- **5%** ${'retry '.repeat(60)}\n`.repeat(4), "its text doesn't fit"],
])('says why %j has no big figures', (body, cause) => {
  const { notices } = compileSlides(toSlide(body))
  expect(notices.find(({ code }) => code === 'layout-missed')?.message).toContain(cause)
})

it('makes a table smaller instead of wrapping a cell', () => {
  const getSize = (words: number) => compileSlide(toTable(['word '.repeat(words)])).props.size
  expect([getSize(3), getSize(13), getSize(30)]).toEqual(['huge', 'large', 'huge'])
})

it('keeps a checklist', () => {
  expect(compileSlide('- [x] Tests\n- [x] Docs\n- [ ] Release', 'What is done?').text).toContain('☑ Tests')
})

it('shows the titles of two code blocks as text', () => {
  const { text } = compileSlide('```sql [Before]\nselect 1\n```\n\n```sql title="{{ After }}"\nselect 2\n```')
  expect(text).toMatch(/code-title">Before<[\s\S]*select 1[\s\S]*code-title">&#123;&#123; After[\s\S]*select 2/)
})

it('puts two narrow code blocks side by side in large type, and stacks wide ones', () => {
  const toPair = (line: string) => `\`\`\`js [Before]\n${`${line}\n`.repeat(5)}\`\`\`\n\n`.repeat(2)
  expect(compileSlide(`${toPair('slice(rye)')}Now we **slice**.`)).toMatchObject({
    layout: 'code-pair',
    props: { codeSize: 25, closing: 1 },
    warnings: [],
  })
  expect(compileSlide(toPair('slice(rye) '.repeat(5))).layout).toBe('stack')
})

it.each([
  [14, 35, '', 18],
  [12, 39, 'Now we **slice**.', 16],
])('fits two titled blocks of %i lines and %i columns at one size', (lines, columns, closing, codeSize) => {
  const toBlock = (code: string) => `\`\`\`js [Before]\n${code}\`\`\`\n\n`
  const body = toBlock(`${'x'.repeat(columns)}\n`.repeat(lines)) + toBlock('x\n') + closing
  expect(compileSlide(body)).toMatchObject({ layout: 'code-pair', props: { codeSize }, warnings: [] })
})

it('ends with a table and the QR code of the link below it', () => {
  const ending = toSlide(`${toTable(['Pin it', 'Test it'])}\n\n<https://example.org/lock>`, 'Who does what')
  const { slides } = compileSlides(toSlide('One.') + toSlide('Two.') + ending)
  expect(slides.at(-1)).toMatchObject({
    layout: 'takeaways',
    body: [{ type: 'table' }],
    props: { qrCode: 'https://example.org/lock', itemSize: 32 },
  })
})

it.each([
  ['- **40% of all requests** fail\n- **5%** retry', 'layout-missed'],
  ['- **Key** – The lockfile\n- **Age** – A week\n- Never secrets', 'layout-missed'],
  [toTable(['5 min', '30 s']), 'layout-missed'],
  ['<!-- slide: layout cards -->\n\nOne sentence.', 'layout-not-suitable'],
  ['<!-- slide: incremental -->\n\nOne sentence.', 'directive-not-applied'],
  ['<!-- slide: together -->\n\nOne sentence.', 'directive-not-applied'],
  ['<!-- slide: key -->\nOne sentence. Another.', 'directive-not-applied'],
  ['Look.\n\n<!-- slide: pause -->\n\n![](times.png)', 'directive-not-applied'],
  ['Look.\n\n<!-- slide: pause -->\n\n- **Keep** it\n- **Drop** it', undefined],
  [toTable(['80', '443'], 'Port'), 'layout-missed'],
  ['- **3D printing** is slow\n- **5G networks** are fast', undefined],
])('for %j, gives the notice %s and no warning', (body, code) => {
  expect(compileSlide(body)).toMatchObject({ warnings: [], codes: code ? [code] : [] })
})

it.each([
  ['![](times.png)', '![](times.png)', 1.5],
  ['![](times.png)', '![](other.png)', 2],
  [
    toDiagram('block-beta\ncolumns 2\na["Up"] b["Idle"]'),
    toDiagram('block-beta\ncolumns 2\na["Down"] b["Busy"]\nclass a bad'),
    1.5,
  ],
  [toDiagram('graph LR\na[App] --> b[Cache]'), toDiagram('graph LR\na[App] --x b[Cache]:::bad'), 1.5],
  [toDiagram('graph LR\na[App] --> b[Cache]'), toDiagram('graph LR\na[Build] --> b[Deploy]'), 2],
])('counts %j and %j as %d minutes', (first, second, minutes) => {
  expect(compileSlides(toSlide(first) + toSlide(second)).minutes).toBe(minutes)
})

it('makes Japanese text smaller instead of breaking a phrase', () => {
  const getSize = (text: string) =>
    compileSlide(`- **監視** – ${text}\n- **判断** – 選ぶ\n- **記録** – 残す`).props.textSize
  expect([getSize('値を送る'), getSize('データベースサーバーが送る')]).toEqual([25, 20])
})

it('measures a hyphenated word of code as unbreakable', () => {
  const code = { type: 'inlineCode', value: 'kube-proxy' } as const
  const { min, max } = measureContentWidths(toTextRuns([code], 20))
  expect(min).toBe(max)
})

it('keeps a last quiz a quiz', () => {
  const { slides } = compileSlides(toSlide('One.') + toSlide('Two.') + toSlide('- [ ] Yes\n- [x] No', 'Is it kept?'))

  expect(slides.slice(-2)).toMatchObject([{ layout: 'question', props: { revealsAnswer: true } }, { layout: 'end' }])
})

it.each([
  [1, 25],
  [5, undefined],
])('sizes the explanation below %i wrong choices as %s', (count, size) => {
  const { props } = compileSlide(`${'- [ ] Yes\n'.repeat(count)}- [x] No\n\nIt expires.`, 'Is it kept?')

  expect(props.revealsAnswer).toBe(true)
  expect(props.closingSize).toBe(size)
})

it.each([
  [2, 3, 3, []],
  [1, 3, 3, ['at least 2 slides']],
  [2, 5, 3, ['2 to 4 short items']],
  [2, 3, 20, ['has no QR code. To get one, shorten the last paragraph']],
])('explains the ending after %i slides, with %i items and %i words before its link', (slides, items, words, fixes) => {
  const ending = `${'- Pin it\n'.repeat(items)}\n${'more '.repeat(words)}<https://example.org>`
  const { notices } = compileSlides(toSlide('One.').repeat(slides) + toSlide(ending))
  const messages = notices.filter(({ code }) => code === 'layout-missed').map(({ message }) => message)

  expect(messages).toEqual(fixes.map(fix => expect.stringContaining(fix)))
})

it('says that a second link prevents the QR code', () => {
  const ending = '- Pin it\n- Test it\n\n[A](https://example.org/a), [B](https://example.org/b)'
  const { notices } = compileSlides(toSlide('One.').repeat(2) + toSlide(ending))
  expect(notices.find(({ code }) => code === 'layout-missed')?.message).toContain('keep only one link')
})
