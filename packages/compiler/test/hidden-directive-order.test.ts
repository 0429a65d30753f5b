import { expect, it } from 'vitest'
import { compile } from '../src/compile.ts'
import { DIRECTIVES } from '../src/parse/directives/definitions.ts'

/** The value of `title`, `question` and `credit` is the rest of the comment, so `hide` can't follow them. */
const NEVER_BEFORE_HIDE = ['this', 'hide', 'title', 'question', 'credit']
const VALUES: Record<string, string> = { minutes: ' 2' }

const names = [...DIRECTIVES].filter(([, { scope }]) => scope === 'slide').map(([name]) => name)

// With a second hidden slide, a name that the frozen compiler doesn't know gives no error.
it.each(names.filter(name => !NEVER_BEFORE_HIDE.includes(name)))('hides a slide with "this, %s, hide"', name => {
  const source = [
    '# Talk',
    '## Shown\n\nThis is public.',
    `## First\n\n<!-- slide: this, ${name}${VALUES[name] ?? ''}, hide -->\n\nThe first canary.`,
    '## Second\n\n<!-- slide: this, hide -->\n\nThe second canary.',
  ].join('\n\n')
  const { text } = compile(source, { file: 'a.md', language: 'en' })

  expect(text).toContain('This is public.')
  expect(text).not.toContain('canary')
})
