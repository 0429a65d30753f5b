import { expect, it } from 'vitest'
import { compile } from '../../../src/compile.ts'

function fence(code: string, info = 'js'): string {
  return `\`\`\`${info}\n${code}\n\`\`\``
}

function compileSlides(markdown: string) {
  const findImage = (url: string) => ({ url, width: 150, height: 150 })
  return compile(`## A\n\n${markdown}`, { file: 'a.md', findImage }).slides.slice(1, -1)
}

it.each([
  ['code', 40, fence('queue.push(job)')],
  ['terminal', 40, fence('$ npm install queue', 'console')],
  ['stack', 32, `First add:\n\n${fence('queue.push(job)')}\n\nThen run:\n\n${fence('queue.run()')}`],
  ['comparison', 32, `Add a job:\n\n${fence('queue.push(job)')}\n\n![](queue.svg)`],
])('short code in the %s layout grows to %d px', (layout, codeSize, markdown) => {
  expect(compileSlides(markdown)).toMatchObject([{ layout, props: { codeSize } }])
})

it('stops growing before a line wraps', () => {
  const getSize = (columns: number) => compileSlides(`${fence('x'.repeat(columns))}\n\n![](a.svg)`)[0]!.props.codeSize
  // A side has 376 px for code, and a character is 0.6 em wide.
  expect([19, 20, 31, 39, 40].map(getSize)).toEqual([32, 28, 20, 16, undefined])
})

it('stops growing before the panel is full', () => {
  const getSize = (lines: number) => compileSlides(fence('run()\n'.repeat(lines).trim()))[0]!.props.codeSize
  expect([5, 6, 7].map(getSize)).toEqual([40, 36, 32])
})

it('shows all parts of split code at one size', () => {
  const createFunction = (line: string) => `function run() {\n${`  ${line}\n`.repeat(10)}}`
  const parts = compileSlides(fence([createFunction('x'.repeat(72)), createFunction('stop()')].join('\n\n')))
  expect(parts.map(({ props }) => props.codeSize)).toEqual([18, 18])
})
