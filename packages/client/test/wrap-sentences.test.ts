import { expect, it } from 'vitest'
import { h } from 'vue'
import { renderToString } from 'vue/server-renderer'
import { wrapSentences } from '../src/slide/split-title.ts'

it('wraps each sentence of a title, and keeps its text', async () => {
  expect(await renderToString(wrapSentences(h('h1', 'Who got up? Not you.')))).toBe(
    '<h1><span class="sentence">Who got up? </span><span class="sentence">Not you.</span></h1>',
  )
})

it.each([h('h1', 'Try version 1.36.'), h('h1', ['One. ', h('em', 'Two.')])])(
  'leaves a single sentence or a formatted title as it is (%#)',
  heading => {
    expect(wrapSentences(heading)).toBe(heading)
  },
)
