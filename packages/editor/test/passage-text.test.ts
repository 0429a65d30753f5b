import { expect, it } from 'vitest'
import { compileEditorDeck } from './helpers.ts'

const article = `# Waves

*Sound **needs** air.[^1] Light doesn't.* On $c_0$ the ____ more in [my notes][notes].

- H<sub>2</sub>O
  - of \`rain\`

| **What** | Speed |
| --- | --- |
| Sound | $10^2$ |

> It *travels*.

[notes]: https://example.org
[^1]: Or *water*.
`

it('converts passages to plain text without Markdown, HTML or TeX syntax', () => {
  const { passages } = compileEditorDeck(article)
  expect(passages.map(({ words, items, rows }) => rows ?? items ?? words)).toEqual([
    ['Waves'],
    ['Sound needs air.', "Light doesn't.", 'On c₀ the ____ more in my notes.'],
    ['H₂O', 'of rain'],
    [
      ['What', 'Speed'],
      ['Sound', '10²'],
    ],
    ['It travels.'],
    ['Or water.'],
  ])
})
