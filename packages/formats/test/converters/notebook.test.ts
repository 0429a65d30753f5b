import { expect, it } from 'vitest'
import { compile } from '#compiler'
import { compileSlides, createNotebook, importFile } from './helpers.ts'

const markdown = (source: string, metadata = {}) => ({ cell_type: 'markdown', source, metadata })
const code = (source: string, outputs: object[] = [], metadata = {}) => ({
  cell_type: 'code',
  source,
  outputs,
  metadata,
})
const print = (text: string, name = 'stdout') => ({ output_type: 'stream', name, text: [text] })
const display = (data: object) => ({ output_type: 'display_data', data })
const slideType = (type: string) => ({ slideshow: { slide_type: type } })
const PLOT = display({ 'image/png': 'iVBORw0K\nGgo=\n', 'text/plain': '<Figure size 640x480>' })

const importCells = (...cells: object[]) =>
  importFile('a.ipynb', createNotebook([markdown('# Title'), markdown('## Part'), ...cells]))

it.each([
  ['printed text', [print('1%\r'), print('done\n'), print('ZQ', 'stderr')], /output|done/],
  ['a plot', [display({ 'text/plain': '[<matplotlib.lines.ZQ at 0x7f>]' }), PLOT], /<img src="a-1.png"/],
  ['text and a plot', [print('done\n'), PLOT], /done[\s\S]*<img/],
  [
    'a data frame',
    [display({ 'text/html': '<style>ZQ</style><table><tr><th>n</th></tr><tr><td>42</td></tr></table>' })],
    /\| 42 \|/,
  ],
  ['a formula', [display({ 'text/latex': '$\\displaystyle x^2$' })], /\$\$ x\^2 \$\$/],
  ['an error', [{ output_type: 'error', ename: 'KeyError', evalue: '3', traceback: ['ZQ'] }], /KeyError: 3/],
])('puts %s on the slide of its code', async (_, outputs, pattern) => {
  const { text } = await importCells(markdown('Run it:'), code('run(1)', outputs), code('run(2)', [print('two')]))
  const slides = compileSlides(text)
  expect(slides.find(slide => slide.includes('run(1)'))).toMatch(pattern)
  expect(slides.find(slide => slide.includes('run(2)'))).toContain('two')
  expect(text).not.toMatch(/ZQ|1%/)
})

it.each([
  ['$\\displaystyle \\frac{x}{7}$', 'x/7', '$$\\frac{x}{7}$$'],
  ['$$\\frac{x}{7}$$', 'x/7', '$$\\frac{x}{7}$$'],
  ['\\begin{equation*}x\\end{equation*}', '<IPython.core.display.Math object>', '\\begin{equation*}x'],
  ['$\\frac{x}$', 'x', '![]('],
  ['$\\unknown{x}$', 'x', '![]('],
  ['$y = x^2$', '<Figure size 640x480 with 1 Axes>', '![]('],
  ['\\begin{tabular}{l}x\\end{tabular}', 'x', '![]('],
])('converts a result with a picture, the LaTeX %s and the text %s', async (latex, plain, expected) => {
  const result = display({ 'image/png': 'iVBORw0KGgo=', 'text/latex': latex, 'text/plain': plain })
  const { text } = await importCells(code('run(1)', [result]))

  expect(text).toContain(expected)
  expect(text.includes('![](')).toBe(expected === '![](')
})

it('starts a slide at slide and subslide cells only', async () => {
  const types = { One: '-', Two: 'fragment', Three: 'slide', Four: 'subslide' }
  const { text } = await importCells(
    ...Object.entries(types).map(([word, type]) => markdown(`${word} is here.`, slideType(type))),
  )
  const words = compileSlides(text)
    .map(slide => [...new Set(slide.match(/One|Two|Three|Four/g))].join())
    .filter(Boolean)
  expect(words).toEqual(['One,Two', 'Three', 'Four'])
})

it('reveals each fragment cell on a click', async () => {
  const fragment = slideType('fragment')
  const { text } = await importCells(
    markdown('Guess.'),
    code('1 + 1', [print('2')], fragment),
    markdown('Right?', fragment),
  )
  expect(compile(text, { file: 'a.md' }).slides.slice(1, -1)).toMatchObject([{ props: { blockClicks: [1, 3] } }])
})

it.each([
  ...[slideType('skip'), { tags: ['remove-cell'] }, { tags: ['hide_cell'] }].map(metadata =>
    code('ZQ', [print('ZQ'), PLOT], metadata),
  ),
  ...[{ tags: ['remove-input'] }, { jupyter: { source_hidden: true } }, { cellView: 'form' }].map(metadata =>
    code('ZQ', [], metadata),
  ),
  ...[{ tags: ['hide-output'] }, { jupyter: { outputs_hidden: true } }].map(metadata =>
    code('a', [print('ZQ'), PLOT], metadata),
  ),
  code('#| echo: false\nZQ'),
  code('#| include: false\nZQ', [print('ZQ')]),
  markdown('ZQ', slideType('skip')),
])('leaves out hidden content: $source $metadata', async cell => {
  const { text, images } = await importCells(cell)
  expect(text).not.toContain('ZQ')
  expect(images).toEqual([])
})

it.each(['Text.', '```\nopen fence', '<!-- open comment'])(
  'keeps notes cells off the slides after %j',
  async before => {
    const note = markdown('ZQ --> ZQ\n\n## ZQ\n\n<!-- hidden --> ZQ', slideType('notes'))
    const { text } = await importCells(
      markdown(before),
      note,
      code('ZQ', [print('ZQ')], slideType('notes')),
      markdown('## Next\n\nLast.'),
    )
    expect(compileSlides(text).join()).not.toContain('ZQ')
    expect(compileSlides(text).join()).toContain('Last.')
    expect(compile(text, { file: 'a.md' }).text).toContain('ZQ')
  },
)

it('imports attachments, and warns about widgets', async () => {
  const cell = { ...markdown('![Map](attachment:my%20map.png)'), attachments: { 'my map.png': PLOT.data } }
  const widget = display({ 'application/vnd.jupyter.widget-view+json': {}, 'text/plain': 'IntSlider()' })
  expect(await importCells(cell, code('w', [widget]))).toMatchObject({
    text: expect.stringContaining('![Map](a-1.png)'),
    images: [{ path: 'a-1.png' }],
    warnings: ['dropped-output'],
  })
})

it('stores a pasted screenshot as an image file', async () => {
  const { text, images } = await importCells(markdown(`![Shot](data:image/png;base64,${'AAAA'.repeat(400_000)})`))
  expect(text).toContain('![Shot](a-1.png)')
  expect(images[0]!.bytes).toHaveLength(1_200_000)
})

function createFrame(columns: number, rows: number, head = '') {
  const cells = (tag: string, text: string) =>
    Array.from({ length: columns }, (_, x) => `<${tag}>${text}${x}</${tag}>`).join('')
  const body = Array.from({ length: rows }, (_, y) => `<tr><th>row${y}</th>${cells('td', '1234.567')}</tr>`).join('')
  return display({
    'text/html': `<table>${head}<thead><tr><th></th>${cells('th', 'column_')}</tr></thead>${body}</table>`,
  })
}

it.each([
  ['a wide data frame', createFrame(30, 5), /column.?_0[^\n\r\u2026\u2028\u2029]*\u2026.*column.?_29[\s\S]*row4/, []],
  ['a long data frame', createFrame(3, 60), /row0[^\u2026]*\u2026[\s\S]*row59/, ['shortened-output']],
  ['a caption', createFrame(2, 2, '<caption>Failed checks</caption>'), /Failed checks/, []],
  [
    'a long log',
    print(Array.from({ length: 2000 }, (_, at) => `step ${at}`).join('\n')),
    /```txt\nstep 0\n[^\u2026]*\u2026[\s\S]*step 1999/,
    ['shortened-output'],
  ],
  [
    'one very long line',
    print(`first ${'0.125, '.repeat(5000)}last`),
    /first[^\u2026]*\u2026[\s\S]*last/,
    ['shortened-output'],
  ],
  ['lines that wrap', print(`${'word '.repeat(30)}\n`.repeat(12)), /\u2026/, ['shortened-output']],
  [
    'an image in HTML',
    display({ 'text/html': '<img src="data:image/png;base64,iVBORw0KGgo=">' }),
    /<img src="a-1.png"/,
    [],
  ],
  [
    'a styled table with two header rows',
    display({
      'text/html':
        '<style>#T_a_row0_col0 {color: red}</style><table><thead><tr><th></th><th colspan="2">sales</th></tr>' +
        '<tr><th></th><th>min</th><th>max</th></tr></thead><tr><th>north</th><td>1</td><td>9</td></tr></table>',
    }),
    /sales min \| sales max/,
    ['simplified-colour'],
  ],
])('fits %s on the slide of its code', async (_, output, pattern, expected) => {
  const { text, warnings } = await importCells(code('show()', [output]))
  const slides = compileSlides(text).slice(1, -1)
  expect(slides).toHaveLength(1)
  expect(slides[0]).toMatch(pattern)
  expect(warnings).toEqual(expected)
})

it('keeps a marked slide whole, with its subheadings', async () => {
  const task = 'Load the file of stations into a data frame and print the five with the most rain.'
  const { text } = await importCells(
    markdown(`### Exercise 1\n\n##### ${task}`, slideType('slide')),
    markdown('#### Hint\n\nSort first.'),
    markdown('### Next\n\nText.', slideType('slide')),
  )
  expect(compileSlides(text).find(slide => slide.includes('Exercise 1'))).toMatch(
    new RegExp(`${task}[\\s\\S]*Sort first`),
  )
})

it('shows all of an exercise’s text', async () => {
  const steps = Array.from({ length: 12 }, (_, at) => `Then compute the value number ${at} from the table of stations.`)
  const slides = compileSlides((await importCells(markdown(`### Exercise\n\n${steps.join(' ')}`))).text).join()
  for (const step of steps) expect(slides).toContain(step)
})

it('shows all of an exercise in an alert box', async () => {
  const steps = Array.from({ length: 12 }, (_, at) => `Then compute the value number ${at} from the table of stations.`)
  const box = `<div class="alert alert-success">\n  <b>EXERCISE</b>: ${steps.join('\n')}\n</div>`
  const { slides } = compile((await importCells(markdown(box))).text, { file: 'a.md' })
  for (const step of steps) expect(JSON.stringify(slides.map(({ body }) => body))).toContain(step)
})

it('shows all of an exercise that continues in the next cell', async () => {
  const steps = Array.from({ length: 12 }, (_, at) => `Then compute the value number ${at} from the table of stations.`)
  const { text } = await importCells(
    markdown('### Exercise'),
    markdown(steps.join(' ')),
    markdown('### Next'),
    markdown('Done.'),
  )
  for (const step of steps) expect(compileSlides(text).join()).toContain(step)
  expect(text).toMatch(/\n\nDone\./)
})

it('keeps a marked slide with a fragment whole, even if it opens a part', async () => {
  const part = (name: string) => [
    markdown(`## ${name}\n\nFirst, some context.`, slideType('slide')),
    markdown('Then the point.', slideType('fragment')),
    markdown('### Detail\n\nText.', slideType('subslide')),
  ]
  const { slides } = compile((await importCells(...part('One'), ...part('Two'))).text, { file: 'a.md' })
  expect(slides.filter(({ id }) => id === 'one')).toMatchObject([
    { layout: 'section', body: [] },
    { props: { blockClicks: [1] } },
  ])
})

it('keeps a cell whole between a long introduction and a credit', async () => {
  const table = `<table><tr><th>n</th></tr>${'<tr><td>42</td></tr>'.repeat(5)}</table>`
  const { text } = await importCells(
    markdown(`### Frame\n\n${'A frame has columns and rows. '.repeat(4)}`, slideType('slide')),
    code('import io\n\nframe = load()\nframe', [display({ 'text/html': table })]),
    markdown('*Source: the weather service*'),
    markdown('### Next\n\nText.', slideType('slide')),
  )
  expect(compileSlides(text).find(slide => slide.includes('load()'))).toContain('| 42 |')
})

it('tells the layout that a slide has only output', async () => {
  const { text } = await importCells(
    code('run()', [print('done')], { tags: ['remove-input'] }),
    markdown('## Code'),
    code('run()'),
  )
  expect(
    compile(text, { file: 'a.md' })
      .slides.slice(1, -1)
      .map(({ props }) => props.cellOutput),
  ).toEqual([true, undefined])
})

it('reads macros, and nothing else, from a skipped cell', async () => {
  const hidden = markdown('ZQ $\\newcommand{\\vel}{\\mathbf{v}}$ and $ZQ$', slideType('skip'))
  const { text } = await importFile(
    'a.ipynb',
    createNotebook([hidden, markdown('# Title\n\n## Part\n\nIt is $\\vel$.')]),
  )
  const deck = compile(text, { file: 'a.md' })
  expect(deck).toMatchObject({ title: 'Title', warnings: [], text: expect.stringContaining('\\mathbf{v}') })
  expect(deck.slides).toHaveLength(3)
  expect(text).not.toContain('ZQ')
})

it('reads the text below an image tag as Markdown', async () => {
  const { text } = await importCells(markdown('<img src="a.png">\n*See the [guide](https://example.org) first.*'))
  expect(compileSlides(text)[1]).toMatch(/^<em>See the \[guide\].* first\.<\/em>$/m)
})

it.each([
  ['a data frame', createFrame(4, 6), 'row5'],
  ['a series', print(Array.from({ length: 12 }, (_, at) => `row${at}    ${at}`).join('\n')), 'row11'],
])('keeps %s with its code below a long introduction', async (_, output, last) => {
  const lead =
    'Sometimes there is other data at the end of the file, so it is important to look at its last rows too, like this:'
  const slides = compileSlides((await importCells(markdown(lead), code('# The last rows\nshow()', [output]))).text)
  expect(slides.find(slide => slide.includes('show()'))).toContain(last)
  expect(slides.join()).toContain(lead)
})

const SENTENCE = 'Sometimes there is other data at the end of the file, so it is important to look at its last rows.'

it.each([
  ['a data frame between two texts', [markdown(SENTENCE), code('tail()', [createFrame(4, 5)]), markdown(SENTENCE)]],
  ['a summary of eight rows', [markdown(SENTENCE), code('describe()', [createFrame(4, 8)])]],
  ['long code and a data frame', [code('step()\n'.repeat(7), [createFrame(4, 5)])]],
  ['a plot and a tip', [markdown(SENTENCE), code('plot()', [PLOT]), markdown('*Tip: zoom.*', slideType('fragment'))]],
  ['two cells and a plot', [code('load()', [print('done')]), code('plot()', [PLOT])]],
  ['six paragraphs', [markdown(`${SENTENCE}\n\n`.repeat(6))]],
])('keeps a marked slide with %s whole', async (_, cells) => {
  const slide = (title: string) => markdown(`## ${title}`, slideType('slide'))
  const { text, warnings } = await importCells(slide('Rows'), ...cells, slide('Next'), markdown('Text.'))
  const { slides } = compile(text, { file: 'a.md', findImage: url => ({ url, width: 640, height: 480 }) })
  expect(slides.filter(({ id }) => id === 'rows')).toMatchObject([{ notes: [] }])
  expect(warnings).toEqual([])
})

it('keeps a plot beside its code if italic text follows', async () => {
  const { text } = await importCells(code('plot()', [PLOT]), markdown('*Tip: zoom in.*'))
  expect(compileSlides(text).find(slide => slide.includes('plot()'))).toContain('<img')
})

it('keeps a label with the text below it when a marked slide is split', async () => {
  const { text } = await importCells(
    markdown('## Rows', slideType('slide')),
    code('info()', [print('row\n'.repeat(12))]),
    markdown(`### Exercise 1\n\n${SENTENCE}`),
    code('# Your code'),
    markdown('## Next\n\nText.', slideType('slide')),
  )
  expect(compileSlides(text).find(slide => slide.includes('Exercise 1'))).toContain(SENTENCE)
})

it.each([
  ['a logo', [markdown('<img src="logo.png">\n\n# Ponds')]],
  ['a licence', [markdown('Licensed under CC BY.'), markdown('# Ponds')]],
  [
    'Colab’s badge',
    [
      markdown('[![Open](https://example.org/badge.svg)](https://example.org)', { id: 'view-in-github' }),
      markdown('# Ponds'),
    ],
  ],
])('takes the heading below %s for the title only', async (_, cells) => {
  const { text } = await importFile('a.ipynb', createNotebook([...cells, markdown('## Frogs\n\nThey croak.')]))
  const { title, slides } = compile(text, { file: 'a.md' })
  expect(title).toBe('Ponds')
  expect(slides.map(({ layout }) => layout)).not.toContain('section')
  expect(text).not.toContain('badge')
})

it.each([
  ['a hidden section', ['Frogs croak.', '# Secret\n\n<!-- slide: hide -->']],
  ['a hidden heading', ['Frogs croak.', '# Secret {.hidden}']],
  ['speaker notes', ['Speaker notes: secret', '# Ponds\n\nFrogs croak.']],
  ['a hidden element', ['<div hidden>\n\n# Secret\n\n</div>', 'Frogs croak.']],
])('neither hides nor publishes text by moving the title, with %s', async (_, sources) => {
  const { text } = await importFile('a.ipynb', createNotebook(sources.map(source => markdown(source))))
  const published = JSON.stringify(compile(text, { file: 'a.md' }).publicBlocks)
  expect(published).toContain('Frogs croak.')
  expect(published).not.toMatch(/secret/i)
})

it('keeps the number of a step whose heading is a long sentence as its title', async () => {
  const { text } = await importCells(markdown(`### Step 5. ${SENTENCE}`), code('tail()'))
  expect(text).toContain(`### Step 5\n\n${SENTENCE}`)
})

it('gives a wide image below a single bullet the whole width of a marked slide', async () => {
  const slide = (source: string) => markdown(source, slideType('slide'))
  const { text } = await importCells(
    slide('## Model\n\n* It follows this model:\n\n![](a.png)'),
    slide('## Next\n\nText.'),
  )
  const { slides } = compile(text, { file: 'a.md', findImage: url => ({ url, width: 1500, height: 500 }) })
  expect(slides.filter(({ id }) => id === 'model')).toMatchObject([{ layout: 'picture' }])
})

function createCountedFrame(count: string) {
  const header = [...'ABCDEF'].map(name => `<th>Declared Value ${name}</th>`).join('')
  const rows = `<tr>${'<td>12</td>'.repeat(6)}</tr>`.repeat(10)
  return display({ 'text/html': `<table><tr>${header}</tr>${rows}</table><p>${count}</p>` })
}

it.each(['1000 rows × 6 columns', '... (990 rows omitted)'])('wraps long headers, and keeps "%s"', async count => {
  const { text } = await importCells(code('parcels', [createCountedFrame(count)]))
  const slide = compileSlides(text).find(slide => slide.includes('parcels'))

  expect(slide?.match(/Declared Value/g)).toHaveLength(6)
  expect(slide).toMatch(/\d+ rows/)
})

it.each([
  ['cursor codes', '\x1B[?25l1%\r\x1B[2K\x1B[32m100%\x1B[0m\n\x1B[?25hDone', '100%\nDone'],
  ['a link', 'See \x1B]8;id=1;https://example.org\x1B\\soil.py\x1B]8;;\x1B\\', 'See soil.py'],
  ['a window title', '\x1B]0;shell\x07Done\x1B(B\x1B[m', 'Done'],
  ['a code after a carriage return', 'Done\r\x1B[?25h', 'Done'],
  ['an erased line', 'Start\n50%\r\x1B[K', 'Start'],
  ['a spinner', 'Building -\b \b|\b \bdone', 'Building done'],
])('turns output with %s into plain text', async (_, output, plain) => {
  const { text } = await importCells(code('run()', [print(output)]))
  expect(text).toContain(`output\n${plain}\n\`\`\``)
})

function createIndexedFrame(head: string[][], index: string[]) {
  const toHeaders = (texts: string[]) => texts.map(text => `<th>${text}</th>`).join('')
  const rows = head.map(row => `<tr>${toHeaders(row)}</tr>`).join('')
  const body = `<tr>${toHeaders(index)}<td>4</td><td>7</td></tr>`
  return display({ 'text/html': `<table><thead>${rows}</thead><tbody>${body}</tbody></table>` })
}

it.each([
  ['crop,bean,kale;bed,,', 'North', '| bed | bean | kale |'],
  [',crop,bean,kale;site,bed,,', 'Hill,North', '| site | bed | bean | kale |'],
  [',kg,kg;crop,bean,kale;bed,,', 'North', '| bed | kg bean | kg kale |'],
  [',kg,kg;,min,max', 'North', '| | kg min | kg max |'],
])('heads the index of the frame %s with its own name', async (head, index, header) => {
  const rows = head.split(';').map(row => row.split(','))
  const { text } = await importCells(code('pivot', [createIndexedFrame(rows, index.split(','))]))

  expect(text).toContain(header)
})
