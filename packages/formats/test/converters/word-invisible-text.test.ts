import { expect, it } from 'vitest'
import { importWord } from './helpers.ts'
import { cell, GAP, line, paragraph, run, table, textBox } from './word-xml.ts'

const colour = (hex: string) => `<w:color w:val="${hex}"/>`
const shade = (hex: string) => `<w:shd w:val="clear" w:fill="${hex}"/>`
const WHITE = colour('FFFFFF')
const white = (text: string) => paragraph(run(text, WHITE))
const math = (text: string, format = '') => `<m:r><w:rPr>${format}</w:rPr><m:t>${text}</m:t></m:r>`
const fraction = (top: string, bottom: string) =>
  paragraph(`<m:oMath><m:f><m:num>${top}</m:num><m:den>${bottom}</m:den></m:f></m:oMath>`)
const shape = (properties: string, content: string) =>
  paragraph(`<w:r><w:drawing><wsp>${properties}<w:txbxContent>${content}</w:txbxContent></wsp></w:drawing></w:r>`)
const styledTable = (...rows: string[]) =>
  table(...rows).replace('<w:tr>', '<w:tblPr><w:tblStyle w:val="Blue"/></w:tblPr>$&')
const styles = `<w:style w:type="paragraph" w:styleId="Answer"><w:rPr>${WHITE}</w:rPr></w:style>
  <w:style w:type="paragraph" w:styleId="Banner"><w:pPr>${shade('003366')}</w:pPr><w:rPr>${WHITE}</w:rPr></w:style>
  <w:style w:type="table" w:styleId="Blue">
    <w:tblStylePr w:type="firstRow"><w:tcPr>${shade('4472C4')}</w:tcPr></w:tblStylePr></w:style>`

it.each([
  ['a white paragraph', line('a') + white('ZQ'), 'a'],
  ['white words, for one gap', paragraph(run('We') + run(' Z', WHITE) + run('Q ', WHITE) + run('go')), `We ${GAP} go`],
  ['nearly white text', paragraph(run('ZQ', colour('F2F2F2'))), ''],
  ['a white style', line('ZQ', 'Answer'), ''],
  ['text in the colour of its shading', paragraph(run('ZQ', colour('FFFF00')), shade('FFFF00')), ''],
  ['blacked-out text', paragraph(run('a ') + run('ZQ', '<w:highlight w:val="black"/>')), `a ${GAP}`],
  ['a white numerator', fraction(math('ZQ', WHITE), math('4')), '$\\frac{□}{4}$'],
  ['a white formula', fraction(math('ZQ', WHITE), math('4', WHITE)), ''],
  ['white text in a plain text box', textBox(white('ZQ')) + shape('<spPr><a:noFill/></spPr>', white('ZQ')), ''],
  [
    'a white cell, but not the header of a table style',
    styledTable(cell(white('a')) + cell(white('b')), cell(line('c')) + cell(white('ZQ'))),
    '| a | b |\n| - | - |\n| c | |',
  ],
])('removes %s', async (_, body, text) => {
  expect(await importWord({ body, styles })).toMatchObject({ text, warnings: ['invisible-text'] })
})

it.each([
  ['a shaded paragraph', line('a', 'Banner')],
  ['a shaded run', paragraph(run('a', WHITE + shade('000000')))],
  ['a shaded cell', table(cell(white('a'), shade('003366')))],
  ['a filled VML shape', textBox(white('a'), 'fillcolor="#036"')],
  [
    'a shape in the theme’s colour',
    shape('<style><a:fillRef idx="1"><a:schemeClr val="accent1"/></a:fillRef></style>', white('a')),
  ],
])('keeps white text on %s', async (_, body) => {
  expect(await importWord({ body, styles })).toMatchObject({ text: 'a', warnings: [] })
})
