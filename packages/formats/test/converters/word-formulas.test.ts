import katex from 'katex'
import { expect, it } from 'vitest'
import { importWord } from './helpers.ts'

const run = (text: string) => `<m:r><m:t>${text}</m:t></m:r>`
const part = (name: string, ...content: string[]) => `<m:${name}>${content.join('')}</m:${name}>`
const base = (text: string) => part('e', run(text))
const option = (parent: string, name: string, value: string) => part(`${parent}Pr`, `<m:${name} m:val="${value}"/>`)

it.each([
  ['a power', part('sSup', base('x'), part('sup', run('2'))), '{x}^{2}'],
  ['a fraction', part('f', part('fPr'), part('num', run('1')), part('den', run('a_1'))), '\\frac{1}{a\\_1}'],
  [
    'a binomial',
    part('f', option('f', 'type', 'noBar'), part('num', run('n')), part('den', run('k'))),
    '\\genfrac{}{}{0pt}{}{n}{k}',
  ],
  ['a root', part('rad', part('deg'), base('2')), '\\sqrt{2}'],
  ['a sum', part('nary', option('nary', 'chr', '∑'), part('sub', run('i')), part('sup'), base('i')), '∑_{i} i'],
  ['brackets', part('d', option('d', 'endChr', ']'), base('a&lt;b')), '\\left(a\\lt b\\right]'],
  ['a brace', part('d', option('d', 'begChr', '{'), base('a')), '\\left\\{a\\right)'],
  ['a vector', part('acc', option('acc', 'chr', '\u20D7'), base('v')), '\\vec{v}'],
  ['a limit', part('limLow', base('lim'), part('lim', run('n'))), '\\underset{n}{lim}'],
  [
    'a matrix',
    part('m', part('mr', base('1'), base('2')), part('mr', base('3'), base('4'))),
    '\\begin{matrix}1 & 2 \\\\ 3 & 4\\end{matrix}',
  ],
  ['equations', part('eqArr', base('x&amp;=1'), base('y&amp;=2')), '\\begin{aligned}x&=1 \\\\ y&=2\\end{aligned}'],
  ['an unknown structure', part('box', base('x')), 'x'],
])('converts %s to TeX', async (_, formula, tex) => {
  expect((await importWord({ body: `<w:p>${part('oMath', formula)}</w:p>` })).text).toBe(`$${tex}$`)
  expect(() => katex.renderToString(tex, { strict: false })).not.toThrow()
})
