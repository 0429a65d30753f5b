import { expect, it } from 'vitest'
import { compile } from '../../src/compile.ts'

it.each([
  ['## Dusk {background-image="a.jpg"}\n\n```\na\n```\n\n## {background-image="b.jpg"}', [1, 7]],
  ['## Dusk\n\n<!-- .slide: data-background="a.jpg" -->', [3]],
  ['## Dusk\n\n<!-- _backgroundImage: url(a.jpg) -->', [3]],
  ['---\ntitle: Dunes\ntitle-slide-attributes:\n  data-background-image: a.jpg\n---', [4]],
  ['## Dusk {background="#000"}\n\nWrite `{background-image="a.jpg"}`.', []],
])('reports each background image in %j', (markdown, lines) => {
  const { notices, warnings } = compile(`${markdown}\n\nThe wind drops.\n`, { file: 'a.md' })

  expect(notices.filter(({ message }) => message.includes('background image')).map(({ line }) => line)).toEqual(lines)
  expect(warnings).toEqual([])
})
