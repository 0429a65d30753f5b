import { expect, it } from 'vitest'
import { compile } from '../../src/compiler/compile.ts'
import { plainText } from '../../src/compiler/tree.ts'

const slides = (markdown: string) => compile(`## A\n\n${markdown}`, { file: 'a.md' }).slides.slice(1, -1)

it('code that does the same in a second language is for the notes', () => {
  const names = Array.from({ length: 12 }, (_, i) => `waterGarden${i}`)
  const python = `\`\`\`python\n${names.map(name => `${name}(minutes)`).join('\n')}\n\`\`\``
  const java = (own: string[]) => `\`\`\`java\n${own.map(name => `garden.${name}(minutes);`).join('\n')}\n\`\`\``
  const shown = (markdown: string) =>
    slides(markdown)
      .flatMap(({ body }) => body)
      .filter(({ type }) => type === 'code')
      .length
  expect(shown(`${python}\n\n${java(names)}`)).toBe(1)
  expect(plainText(slides(`${python}\n\n${java(names)}`).flatMap(({ notes }) => notes))).toContain(
    'garden.waterGarden3',
  )
  expect(shown(`${python}\n\n${java(names.map((_, i) => `plantTree${i}`))}`)).toBe(2)
  // A style sheet has the same names, and says something else.
  expect(shown(`${python.replace('python', 'html')}\n\n${java(names).replace('java', 'css')}`)).toBe(2)
})
