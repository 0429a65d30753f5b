/** Documents that are formatted by hand. */
import { expect, it } from 'vitest'
import { compileSlides, importWord } from './helpers.ts'
import { BOLD, cell, item, level, line, paragraph, run, table } from './word-xml.ts'

const numbering = `<w:abstractNum w:abstractNumId="1">${level(0, 'decimal', '%1.')}${level(1, 'bullet', '•')}</w:abstractNum>
  <w:num w:numId="1"><w:abstractNumId w:val="1"/></w:num>`
const MONO = '<w:rFonts w:ascii="Courier New"/>'
const BREAK = '<w:r><w:br/></w:r>'
const indented = (text: string, left: number, format = '') => paragraph(run(text, format), `<w:ind w:left="${left}"/>`)
const math = (content: string) => `<m:oMath>${content}</m:oMath>`
const mathRun = (text: string) => `<m:r><m:t>${text}</m:t></m:r>`
const shaded = (text: string, fill = 'FF0000') => cell(line(text), `<w:shd w:val="clear" w:fill="${fill}"/>`)
const row = (...texts: string[]) => texts.map(text => cell(line(text))).join('')

it.each([
  [
    'a description below a typed bullet',
    line('•\tChanterelle') + indented('Safe to eat', 1440) + line('•\tDeath cap') + line('Be careful.'),
    '- Chanterelle\n\n  Safe to eat\n- Death cap\n\nBe careful.',
  ],
  [
    'a description below the item that it is aligned with',
    item('One') + item('Inner', 1, 1) + indented('Of inner', 1440) + indented('Of one', 720) + item('Two'),
    '1. One\n   - Inner\n\n     Of inner\n\n   Of one\n2. Two',
  ],
  [
    'indented body text outside the list',
    indented('Before.', 720) + item('One') + indented('After.', 720),
    'Before.\n\n1. One\n\nAfter.',
  ],
  [
    'typed bullets nested by indentation',
    line('• One') + indented('• Inner', 720) + line('• Two'),
    '- One\n  - Inner\n- Two',
  ],
  [
    'terms with descriptions',
    line('Cap') + indented('The top', 720) + line('Stem') + indented('The rest', 720),
    '- Cap\n\n  The top\n- Stem\n\n  The rest',
  ],
  ['the indentation of code', indented('if a:', 720, MONO) + indented('b()', 1440, MONO), '```\nif a:\n    b()\n```'],
  [
    'code in its list item',
    item('Run') + indented('a', 720, MONO) + indented('b', 720, MONO) + item('Wait'),
    '1. Run\n   ```\n   a\n   b\n   ```\n2. Wait',
  ],
  [
    'a bold line in its list item',
    item('Mix') + indented('Warning', 720, BOLD) + indented('It is hot.', 720) + item('Bake'),
    '1. Mix\n\n   **Warning**\n\n   It is hot.\n2. Bake',
  ],
  [
    'code after line breaks',
    paragraph(run('Type this') + BREAK + run('a', MONO) + BREAK + run('b', MONO)),
    'Type this\n\n```\na\nb\n```',
  ],
  ['a list typed with line breaks', paragraph(run('1. Mix') + BREAK + run('2. Bake')), '1. Mix\n2. Bake'],
  ['an AutoCorrect arrow', paragraph(`${run('Ice ')}<w:r><w:sym w:font="Wingdings" w:char="F0E0"/></w:r>`), 'Ice →'],
  [
    'shading that marks cells',
    table(row('Name', 'Mon', 'Tue'), row('Ana') + shaded('') + row(''), row('Ben', '') + shaded('Off')),
    '| Name | Mon | Tue |\n| - | - | - |\n| Ana | ■ | |\n| Ben | | <mark>Off</mark> |',
  ],
  [
    'a shaded column as plain text',
    table(row('A', 'B'), shaded('a') + row('1'), shaded('b') + row('2')),
    '| A | B |\n| - | - |\n| a | 1 |\n| b | 2 |',
  ],
])('keeps %s', async (_, body, text) => {
  expect(await importWord({ body, numbering })).toMatchObject({ text, warnings: [] })
})

it('shows a merged cell once, with its text as text', async () => {
  const merged = cell(paragraph(run('$9 %% <b> %% ') + math(mathRun('x'))), '<w:gridSpan w:val="2"/>')
  const { text, warnings } = await importWord({
    body: line('Budget', 'Heading1') + table(row('Item', 'Q1', 'Q2'), row('Rent') + merged),
  })
  const slides = compileSlides(text).join()
  expect(slides).toMatch(/<td colspan="2"[^>]*>\s*\S+9 %% \S[^\sb]*b\S+ %% \$x\$\s*<\/td><\/tr>/)
  expect(warnings).toEqual([])
})

it('renders formulas that touch a word, and labelled arrows', async () => {
  const arrow = `<m:groupChr><m:groupChrPr><m:chr m:val="→"/><m:vertJc m:val="bot"/></m:groupChrPr><m:e>${mathRun('heat')}</m:e></m:groupChr>`
  const body = paragraph(
    run('Add 2') + math(mathRun('π')) + run(' to the') + math(mathRun(' α ')) + run('angle of ') + math(arrow),
  )
  const slides = compileSlides((await importWord({ body: line('Notes', 'Heading1') + body })).text).join()
  expect(slides).toMatch(/\$π\$ to the \$α\$ angle of \$\\xrightarrow\{heat\}\$/)
})

const TOPIC = 'Work is assigned at the end of each class, and collected at the beginning of the next one.'
const runIn = (label: string, text = TOPIC) => paragraph(run(`${label}: `, BOLD) + run(text))
const listHeadings = async (body: string) => (await importWord({ body })).text.match(/^#.*/gm) ?? []
const lesson = (name: string) => paragraph(run(name, BOLD) + run(': ') + run('Ponds', BOLD)) + line('Text.')

it.each([
  [
    'bold labels that open topics',
    ['Homework', 'Exams', 'Grades'].map(label => runIn(label)).join(''),
    ['# Homework:', '# Exams:', '# Grades:'],
  ],
  ['no speakers', ['Ann', 'Bo', 'Ann'].map(label => runIn(label)).join(''), []],
  ['no remarks', ['Note', 'Warning', 'Answer'].map(label => runIn(label)).join(''), []],
  [
    'nothing that would end speaker notes',
    line('Speaker notes: Ask.') + ['Homework', 'Exams', 'Grades'].map(label => runIn(label)).join(''),
    [],
  ],
  [
    'bold lines after a single styled heading',
    line('Plan', 'Heading1') + line('Text.') + ['One', 'Two', 'Three'].map(lesson).join(''),
    ['# Plan', '# One: Ponds', '# Two: Ponds', '# Three: Ponds'],
  ],
  [
    'a plain first line',
    line('Biology 101') + line('One', 'Heading1') + line('Text.') + line('Two', 'Heading1') + line('Text.'),
    ['# Biology 101', '## One', '## Two'],
  ],
])('takes %s for headings', async (_, body, expected) => {
  expect(await listHeadings(body)).toEqual(expected)
})

it.each([
  ['its only line', line('Pond workshop'), '', 'Pond workshop'],
  ['no hidden text', paragraph(run('Pond workshop') + run(' ZQ', '<w:vanish/>')), '', 'Pond workshop'],
  ['nothing if the document has a title', line('Pond workshop'), line('Ponds', 'Title'), undefined],
  ['no placeholder', line('[Type here]'), '', undefined],
  ['no form', line('Name: ______'), '', undefined],
])('takes %s from the page header as the title', async (_, header, title, expected) => {
  const type = 'http://schemas.openxmlformats.org/officeDocument/2006/relationships/header'
  const { text } = await importWord({
    body: `${title}${line('Text.')}<w:sectPr><w:headerReference w:type="default" r:id="h"/></w:sectPr>`,
    parts: {
      'word/_rels/document.xml.rels': `<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships"><Relationship Id="h" Type="${type}" Target="header1.xml"/></Relationships>`,
      'word/header1.xml': `<w:hdr xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main">${header}</w:hdr>`,
    },
  })
  expect(/^title: "(.*)"/m.exec(text)?.[1]).toBe(expected)
})

it.each([
  ['11:00 – 11:05', '11:05 - 11:10', false],
  ['Week 1', 'Week 2', false],
  ['Room:', 'Time:', false],
  ['Week', 'Week 1', true],
])('decides whether %j above %j is a table header', async (first, second, isHeader) => {
  const { text } = await importWord({ body: table(row(first, 'Ponds'), row(second, 'Frogs')) })
  expect(text.split('\n')[0]!.includes('Ponds')).toBe(isHeader)
})

it('reads numbers that were typed with a full stop and a parenthesis', async () => {
  const { text } = await importWord({ body: line('1.) Ponds') + line('2). Frogs') })
  expect(text).toBe('1. Ponds\n2. Frogs')
})

it('keeps the code of a typed question in its item', async () => {
  const body = [1, 2, 3].map(number => line(`${number}) What is printed?`) + indented('run()', 0, MONO)).join('')
  expect((await importWord({ body })).text).toMatch(/^1\. What is printed\?\s+```\n {3}run/)
})

it('nests the choices of a worksheet below its typed question numbers', async () => {
  const body = [1, 2, 3].map(number => line(`${number}) Which one?`) + item('Frog') + line('')).join('')
  const { text } = await importWord({ body, numbering })
  expect(text).toMatch(/^1\. Which one\?\n {3}1\. Frog\n2\. /)
})

it('keeps open questions at the level of those with choices', async () => {
  const body = line('1) Which one?') + item('Frog') + line('2) Why?') + line('3) Where?')
  expect((await importWord({ body, numbering })).text).toMatch(/\n2\. Why\?\n3\. Where\?/)
})

it('leaves out a typed rule, but not dashes in a cell', async () => {
  const { text } = await importWord({
    body: line('One.') + line('---') + line('Two.') + table(row('A', 'B'), row('C', '***')),
  })
  expect(text).toMatch(/^One\.\n\nTwo\.[\s\S]*\*/)
})

it('makes a list of a schedule that was typed as lines', async () => {
  const body = ['8-24: Ponds', '8-31: Frogs', 'Sep 7: Newts', 'Week 4 – Review'].map(text => line(text)).join('')
  expect((await importWord({ body })).text.match(/^- /gm)).toHaveLength(4)
})

it('takes a bold label for a heading if its colon is plain', async () => {
  const body = ['Homework', 'Exams', 'Grades'].map(label => paragraph(run(label, BOLD) + run(`: ${TOPIC}`))).join('')
  expect((await importWord({ body })).text).toContain(`# Exams\n\n${TOPIC}`)
})

it.each([
  ['Wingdings', 'FC FB FE FD A8 6F', '✓✗☑☒☐☐'],
  ['Wingdings 2', '50 4F 52 51 53 54 D2', '✓✗☑☒☒☒✗'],
  ['Webdings', '72', '✗'],
])('turns the ticks and boxes of %s into characters that common fonts have', async (font, codes, expected) => {
  const symbols = codes.split(' ').map(code => `<w:r><w:sym w:font="${font}" w:char="F0${code}"/></w:r>`)
  const { text } = await importWord({ body: paragraph(run('Marks: ') + symbols.join('')) })

  expect(text).toContain(`Marks: ${expected}`)
})

it('keeps the images of a table in their cells', async () => {
  const image = cell(paragraph('<w:r><w:drawing><a:blip r:embed="r1"/></w:drawing></w:r>'))
  const body = line('Tools', 'Heading1') + table(row('Tool', 'Digs'), row('Spade') + image, row('Fork') + image)
  const { text } = await importWord({ body: line('Garden', 'Title') + body })

  expect(compileSlides(text).join()).toMatch(/\| Spade \| <img [^|]+\|\n\| Fork \| <img /)
})
