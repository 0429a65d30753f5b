import { expect, it } from 'vitest'
import { findContinuedLines } from '#client/highlight'
import { createCodeHighlighter } from '../../src/reading-view/highlight-code.ts'

it.each([
  ['$ a \\\n b \\\n c\nout', [1, 2]],
  ['(env) jo@box:~$ a \\\n b', [1]],
  ['[root@box ~]# a \\\n b', [1]],
  ['$ echo \\\\\nout', []],
  ['$ cat script\na \\\n b', []],
  ['$ cat script\n# a \\\n b', []],
  ['$ a \\\n> b \\\n> c', [1, 2]],
  ['> dir C:\\Users\\\nout', []],
])('finds the continued lines of %j', (code, expected) => {
  expect([...findContinuedLines(code)]).toEqual(expected)
})

it('shows a continued line as part of its command in the reading view', async () => {
  const highlight = await createCodeHighlighter([])

  expect(highlight('$ a \\\n b\nout', 'console')).toContain('<b class="continued"> b</b>\n<span>out</span>')
})

it.each(['(env)$', '(.venv) $', '(env) ~/site$', '(env) C:\\site>', 'PS C:\\>'])(
  'highlights a command after %s',
  async prompt => {
    const highlight = await createCodeHighlighter(['console'])
    const code = `$ ls\n${prompt} python a.py\n(1) 50% done`
    const onSlide = highlight(code, 'console', { startLine: 1 })

    expect(onSlide).toMatch(/--panel-ink[^>]*> ?python/)
    expect(onSlide.replaceAll(/<[^>]*>/g, '')).toBe(code)
    expect(highlight(code, 'console')).toContain('python a.py</b>\n<span>(1) 50% done')
  },
)
