import { describe, expect, it } from 'vitest'
import { compile } from '../../../src/compile.ts'
import { toPlainText } from '../../../src/model/nodes.ts'

const slidesForRemark = `class: center, middle

# Ponds

---

name: depth
background-image: url(mill.jpg)

## How deep

.footnote[Measured in .red[June].]

--

Two metres.

???

Ask who has been in.

- Ann has.

---

## Both of them

.pull-left[
The mill pond
]
.pull-right[
The fish pond
]
`

describe('remark.js slides', () => {
  it('unwraps content classes and extracts speaker notes', () => {
    const { slides } = compile(slidesForRemark, { file: 'a.md' })
    expect(slides.map(({ title }) => toPlainText(title))).toEqual(['Ponds', 'How deep', 'Both of them', 'Questions?'])
    expect(slides[1]!.body.map(block => toPlainText(block))).toEqual(['Measured in June.', 'Two metres.'])
    expect(slides[1]!.notes.map(block => toPlainText(block))).toEqual(['Ask who has been in.', 'Ann has.'])
    expect(slides[2]!.slots.map(({ name, nodes }) => [name, ...nodes.map(node => toPlainText(node))])).toEqual([
      ['left', 'The mill pond'],
      ['right', 'The fish pond'],
    ])
  })

  it('ignores the syntax in code and in documents without slides', () => {
    const sentence = 'The file .gitignore[2] stays.'
    expect(toPlainText(compile(`## A\n\n${sentence}`, { file: 'a.md' }).slides[1]!.body)).toBe(sentence)
    expect(
      compile('## A\n\none\n\n---\n\ntwo\n\n```md\nclass: wide\n\n???\n\n.red[x]\n```', { file: 'a.md' }).text,
    ).toContain('class: wide\n\n???\n\n.red[x]')
  })
})
