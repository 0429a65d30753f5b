import { parseSync } from '@slidev/parser'
import { describe, expect, it } from 'vitest'
import { buildReadingView } from '../../../src/build-reading-view.ts'
import { compile } from '../../../src/compile.ts'
import { toPlainText } from '../../../src/model/nodes.ts'

const OPTIONS = { file: 'a.md', language: 'en' }
const createSource = (frontmatter: string, body: string) => `---\ntitle: Talk\n${frontmatter}\n---\n\n${body}\n`

describe('front matter', () => {
  function compileFrontmatter(frontmatter: string) {
    const { text, warnings } = compile(createSource(frontmatter, '## A\n\nText.'), OPTIONS)
    return {
      headmatter: parseSync(text, 'a.md').slides[0]!.frontmatter,
      warnings: warnings.map(
        ({ line, message }) => `${line} ${/^front matter: (\w+) has no effect/.exec(message)?.[1]}`,
      ),
    }
  }

  it.each([
    ['transition: slide-left', { transition: 'slide-left' }],
    ['transition: slide-up|slide-down', { transition: 'slide-up | slide-down' }],
    ['transition: none', { transition: '' }],
    ['colorSchema: dark\nselectable: false', { colorSchema: 'dark', selectable: false }],
    ['aspectRatio: 16/9\nlayout: cover', { aspectRatio: '16/9' }],
    ['layout: post\neditor: visual\nclass: wide', { layout: 'cover', editor: false }],
  ])('applies or accepts %j', (frontmatter, headmatter) => {
    expect(compileFrontmatter(frontmatter)).toMatchObject({ headmatter, warnings: [] })
  })

  it.each([
    ['aspectRatio: 4/3', ['3 aspectRatio']],
    ['transition: convex\ncolorSchema: [dark]', ['3 transition', '4 colorSchema']],
    ['addons: [evil]\nremote: true\nhide: true', ['3 addons', '4 remote', '5 hide']],
    ['marp: true\npaginate: true\nheader: Acme', ['5 header']],
  ])('warns about %j and does not pass it on', (frontmatter, warnings) => {
    const { source, ...defaults } = compileFrontmatter('draft: false').headmatter
    const result = compileFrontmatter(frontmatter)
    expect(result.warnings).toEqual(warnings)
    expect(result.headmatter).toEqual({ ...defaults, source: expect.any(String) })
  })
})

describe('comments', () => {
  /** Returns `slide title: marker` for each ZQ marker in the notes, and checks that none is anywhere else. */
  function findNotes(frontmatter: string, body: string): string[] {
    const source = createSource(frontmatter, body)
    const { slides, text, publicBlocks } = compile(source, OPTIONS)
    const notes = slides.flatMap(({ title, notes }) =>
      (toPlainText(notes).match(/ZQ\d/g) ?? []).map(marker => `${toPlainText(title)}: ${marker}`),
    )
    expect(text.match(/ZQ\d/g) ?? []).toHaveLength(notes.length)
    expect(JSON.stringify([publicBlocks, buildReadingView(source, OPTIONS)])).not.toContain('ZQ')
    return notes
  }

  it('in a Slidev deck, only the comment that ends a slide is its note', () => {
    const body = '# A\n\n<!-- ZQ1 -->\n\nOne.\n\n<!--\nZQ2\n\n- ZQ3\n-->\n\n---\n\n# B\n\nTwo.\n\n<!-- ZQ4 -->'
    expect(findNotes('theme: seriph', body)).toEqual(['A: ZQ2', 'A: ZQ3', 'B: ZQ4'])
  })

  it('recognizes a Slidev deck by the front matter of a slide, and keeps hidden content hidden', () => {
    const body =
      '# A\n\nOne.\n\n<!-- ZQ1 %% ZQ2 %% -->\n\n---\nhide: true\n---\n\n# B\n\nTwo.\n\n<!-- ZQ3 -->\n\n---\nlayout: quote\n---\n\n# C\n\nEnd.'
    expect(findNotes('draft: false', body)).toEqual(['A: ZQ1'])
  })

  it('in a Marp deck, every comment is a note, except directives', () => {
    const body = '# A\n\n<!-- ZQ1 -->\n\nOne. <!-- ZQ2 -->\n\n---\n\n<!-- _class: ZQ3 -->\n<!-- ZQ4 -->\n\n# B\n\nTwo.'
    expect(findNotes('marp: true', body)).toEqual(['A: ZQ1', 'A: ZQ2', 'B: ZQ4'])
  })

  it.each([
    ['with rules', 'layout: post', '# A\n\nOne.\n\n<!-- ZQ1 -->\n\n---\n\n# B\n\nTwo.'],
    ['with a Slidev setting', 'transition: fade', '# A\n\nOne.\n\n<!-- ZQ1 -->'],
    ['about Slidev', 'draft: false', '# A\n\n```md\n---\nlayout: center\n---\n```\n\n<!-- ZQ1 -->'],
  ])('in an article %s, comments stay hidden', (_, frontmatter, body) => {
    expect(findNotes(frontmatter, body)).toEqual([])
  })
})

it('hides a note above the heading of a hidden slide', () => {
  const body = '# A\n\nOne.\n\n---\n\n<!-- ZQ -->\n\n# B\n\n<!-- slide: hide -->\n\nTwo.'
  expect(compile(createSource('marp: true', body), OPTIONS).text).not.toContain('ZQ')
})
