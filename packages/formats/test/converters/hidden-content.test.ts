/** Solutions and hidden cells of notebooks and LaTeX. Private text starts with `ZQ`. */
import type { ImportWarningType } from '../../src/converters/types.ts'
import { describe, expect, it } from 'vitest'
import { prepareLatex } from '../../src/converters/prepare-latex.ts'
import { createNotebook, importFile } from './helpers.ts'

const code = (source: string, metadata = {}, output = 'ZQ') => ({
  cell_type: 'code',
  source,
  metadata,
  outputs: [{ output_type: 'stream', name: 'stdout', text: output }],
})
const markdown = (source: string, metadata = {}) => ({ cell_type: 'markdown', source, metadata })
const raw = (source: string) => ({ cell_type: 'raw', source })

it.each<[string, ...object[]]>([
  ['nbgrader solution', code('def Kept():\n    ### BEGIN SOLUTION\n    ZQ\n    ### END SOLUTION')],
  ['nbgrader solution in C++', code('Kept();\n// BEGIN SOLUTION\nZQ\n// END SOLUTION')],
  ['nbgrader solution without its end', code('Kept\n### BEGIN SOLUTION\nZQ')],
  ['nbgrader answer cell', markdown('ZQ', { nbgrader: { solution: true } }), markdown('Kept')],
  ['nbgrader student version', code('def Kept():\n    # YOUR CODE HERE', { nbgrader: { solution: true } }, '')],
  ['nbgrader hidden tests', code('assert Kept\n### BEGIN HIDDEN TESTS\nZQ\n### END HIDDEN TESTS')],
  ['nbgrader mark scheme', markdown('Kept\n\n=== BEGIN MARK SCHEME ===\n\nZQ\n\n=== END MARK SCHEME ===')],
  ['Otter cells', raw('# BEGIN SOLUTION'), markdown('ZQ'), code('ZQ'), raw('# END SOLUTION'), markdown('Kept')],
  ['Otter line', code('Kept = 1\nx = ZQ # SOLUTION')],
  ['Otter hidden test', code('# HIDDEN\nZQ'), code('## Hidden Test ##\nZQ'), markdown('Kept')],
  ['Watson Studio', code('# @hidden_cell\nZQ'), markdown('Kept')],
  ['Kaggle', code('ZQ', { '_kg_hide-input': true }, 'Kept'), code('x', { '_kg_hide-output': true })],
  ['fastpages', code('#hide\nZQ'), code('#hide_input\nZQ', {}, 'Kept'), code('#hide_output\nx')],
  ['nbdev', code('#| hide\nZQ'), code('Kept\nZQ #| hide_line')],
  ['nbsphinx', markdown('ZQ', { nbsphinx: 'hidden' }), markdown('Kept')],
  [
    'exercise extension',
    markdown('Kept', { solution2: 'hidden', solution2_first: true }),
    code('ZQ', { solution2: 'hidden' }),
  ],
  ['Colab form', code('#@title ZQ { display-mode: "form" }\nZQ', {}, 'Kept')],
  [
    'tags',
    code('ZQ', { tags: ['Solution'] }),
    code('ZQ', { tags: ['private'] }),
    code('Kept', { tags: ['remove-stdout'] }),
  ],
  ['Quarto tags', code('#| tags:\n#|   - remove-cell\nZQ'), markdown('Kept')],
  ['Quarto defaults', raw('---\nexecute:\n  include: false\n---'), code('ZQ'), code('#| include: true\nKept', {}, '')],
  ['ordinary comments', code('# hide the axes\n# Solution\nx = 1 # solution', {}, 'Kept')],
])('follows a notebook’s %s', async (_, ...cells) => {
  const { text } = await importFile('a.ipynb', createNotebook(cells))
  expect(text).not.toContain('ZQ')
  expect(text).toContain('Kept')
})

describe('laTeX', () => {
  const prepare = (source: string) => {
    const warnings = new Set<ImportWarningType>()
    return { text: prepareLatex(source, warnings), warnings: [...warnings] }
  }

  it.each([
    String.raw`\documentclass{exam} \begin{solution}[2in] ZQ \end{solution} Kept`,
    String.raw`\begin{solutionorbox} \begin{itemize} ZQ \end{itemize} \end{solutionorbox} Kept`,
    '% \\printanswers\n\\ifprintanswers ZQ \\ifx a b \\else ZQ \\fi $a \\iff ZQ$ \\else Kept \\fi',
    String.raw`\excludecomment{teacher} \begin{teacher} ZQ \end{teacher} Kept`,
    String.raw`\newenvironment{answer}{\ifkey\else\comment\fi}{} \begin{answer} ZQ \end{answer} Kept`,
    '\\if0\nZQ % \\fi\nZQ\n\\fi Kept',
    String.raw`\begin{frame}<presentation:0>{ZQ} ZQ \end{frame} \begin{frame}<1-> Kept \end{frame}`,
    String.raw`\textcolor{white}{ZQ \emph{ZQ} \} ZQ} {\color{white} ZQ} Kept`,
    String.raw`Kept \begin{solution} ZQ \end{document}`,
  ])('removes what %j doesn’t print', source => {
    const { text, warnings } = prepare(source)
    expect(text).not.toContain('ZQ')
    expect(text).toContain('Kept')
    expect(text.split('\n')).toHaveLength(source.split('\n').length)
    expect(warnings).toEqual(['hidden-text'])
  })

  it.each([
    String.raw`\documentclass[answers]{exam} \begin{solution} Kept \end{solution}`,
    String.raw`\newtheorem{solution}{Solution} \begin{solution} Kept \end{solution}`,
    String.raw`\newif\ifsolutions \solutionstrue \ifsolutions Kept \fi`,
    String.raw`\begin{verbatim} \begin{solution} Kept \end{solution} \end{verbatim}`,
    String.raw`\colorbox{black}{\textcolor{white}{Kept}}`,
  ])('leaves %j alone', source => {
    expect(prepare(source)).toEqual({ text: source, warnings: [] })
  })
})
