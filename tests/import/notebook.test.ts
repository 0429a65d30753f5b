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
