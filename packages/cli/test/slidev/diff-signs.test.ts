import { expect, it } from 'vitest'
import { highlightCode } from '#client/highlight'
import { renderSlots } from '#client/markdown'
import { buildReadingView, compile, listCodeLanguages } from '#compiler'
import { createCodeHighlighter } from '../../src/reading-view/highlight-code.ts'

const SOURCE = '## A\n\n```{.yaml startFrom=9 hl_lines=1 include=a.yaml}\n```\n'
const options = { file: 'a.md', findText: () => 'spec:\n  size: 2 # [!code --]\n  size: 5 # [!code ++]\n' }

function expectDiff(html: string): void {
  const code = /<code>.*<\/code>/s.exec(html)![0]

  expect(code.replaceAll(/<[^>]+>/g, '')).toBe('  spec:\n-   size: 2\n+   size: 5')
  expect(code.match(/line (?:added|removed)/g)).toEqual(['line removed', 'line added'])
  // A sign isn't highlighted as YAML's list marker.
  expect(code).toContain('<span class="sign">- </span>')
  expect(code).toMatch(/--number\)">5</)
}

it('shows a diff in its own language on a slide', async () => {
  const [fence] = /```.*```/s.exec(compile(SOURCE, options).text)!
  expectDiff((await renderSlots(fence, highlightCode)).default!)
})

it('shows a diff, its numbers and its highlights on a page', async () => {
  const highlight = await createCodeHighlighter(listCodeLanguages(SOURCE, options))
  const { bodyHtml } = buildReadingView(SOURCE, { ...options, highlight }).passages.at(-1)!

  expectDiff(bodyHtml)
  expect(bodyHtml).toContain('<span class="line highlighted" data-number="9">')
})

it("shows a callout's number on a page, where it can't be copied", async () => {
  const highlight = await createCodeHighlighter([])
  const source = '## A\n\n```text\nopen # <1>\n```\n\n1. Takes the lock\n'
  const { bodyHtml } = buildReadingView(source, { file: 'a.md', highlight }).passages.at(-1)!

  expect(bodyHtml).toMatch(/open<\/span><span class="callout" style="[^"]*user-select:none">1</)
})

it('leaves a block alone that is only named after a diff', async () => {
  expect(await highlightCode('abc', 'text', '[diff]')).toContain('abc')
})
