import { expect, it } from 'vitest'
import { compile } from '../../src/compile.ts'

function getCodeBlocks(markdown: string) {
  const slides = compile(`## A\n\n${markdown}`, { file: 'a.md' }).slides.slice(1, -1)
  return slides.flatMap(({ body }) => body).flatMap(block => (block.type === 'code' ? [[block.lang, block.value]] : []))
}
const createFence = (lang: string, value: string) => `\`\`\`${lang}\n${value}\n\`\`\`\n`

it('merges commands and their output into one code block', () => {
  const session = [
    createFence('bash', '$ pwd'),
    createFence('output', '/home'),
    createFence('bash', '$ ls'),
    createFence('', 'a.txt'),
  ]
  expect(getCodeBlocks(session.join('\n'))).toEqual([['console', '$ pwd\n/home\n$ ls\na.txt']])
})

it("doesn't merge across text, or merge scripts or long output", () => {
  expect(
    getCodeBlocks(`${createFence('bash', '$ pwd')}\nIt answers:\n\n${createFence('output', '/home')}`),
  ).toHaveLength(2)
  expect(getCodeBlocks(createFence('bash', 'pwd') + createFence('output', '/home'))).toHaveLength(2)
  expect(getCodeBlocks(createFence('bash', '$ ls') + createFence('json', '{}'))).toHaveLength(2)
  expect(getCodeBlocks(createFence('bash', '$ ls') + createFence('text {1|2}', 'a.txt\nb.txt'))).toHaveLength(2)
  const long = Array.from({ length: 12 }, (_, i) => `${i}.txt`).join('\n')
  expect(getCodeBlocks(createFence('bash', '$ ls') + createFence('output', long))).toHaveLength(2)
})
