import { expect, it } from 'vitest'
import { compile } from '../../../src/compile.ts'
import { toPlainText } from '../../../src/model/nodes.ts'

const compileSlides = (markdown: string) => compile(`## A\n\n${markdown}`, { file: 'a.md' }).slides.slice(1, -1)

it('moves the same code in a second language to the notes', () => {
  const names = Array.from({ length: 12 }, (_, i) => `waterGarden${i}`)
  const python = `\`\`\`python\n${names.map(name => `${name}(minutes)`).join('\n')}\n\`\`\``
  const createJavaBlock = (methods: string[]) =>
    `\`\`\`java\n${methods.map(name => `garden.${name}(minutes);`).join('\n')}\n\`\`\``
  const countCodeBlocks = (markdown: string) =>
    compileSlides(markdown)
      .flatMap(({ body }) => body)
      .filter(({ type }) => type === 'code').length
  expect(countCodeBlocks(`${python}\n\n${createJavaBlock(names)}`)).toBe(1)
  expect(toPlainText(compileSlides(`${python}\n\n${createJavaBlock(names)}`).flatMap(({ notes }) => notes))).toContain(
    'garden.waterGarden3',
  )
  expect(countCodeBlocks(`${python}\n\n${createJavaBlock(names.map((_, i) => `plantTree${i}`))}`)).toBe(2)
  // A style sheet shares names with its HTML without duplicating it.
  expect(
    countCodeBlocks(`${python.replace('python', 'html')}\n\n${createJavaBlock(names).replace('java', 'css')}`),
  ).toBe(2)
})
