import type { SlideConfig } from '#compiler/config'
import { parseSync } from '@slidev/parser'
import { describe, expect, it } from 'vitest'
import { compile } from '#compiler'
import config from '../../deck.config.ts'
import { renderArticlePassages } from '../../packages/cli/src/slidev/render-article-passages.ts'
import { readSlides } from '../../packages/cli/src/slidev/restore-deck.ts'

/** Returns the article text that the site shows next to slide "A". */
function renderArticleText(markdown: string, config: SlideConfig = {}): string {
  const { text } = compile(`# T\n\n## A\n\n${markdown}\n\n## B\n\nMore.`, {
    file: 'a.md',
    deckConfig: { article: 'a.md', language: 'en', output: 'slides.md', slides: { a: config } },
  })
  const { frontmatter, note } = parseSync(text, 'slides.md').slides.find(({ title }) => title === 'A')!
  return frontmatter.articleNotes ? renderArticlePassages(note!, frontmatter.articleNotes) : ''
}

/** Only its marked sentence goes on the slide. */
const long =
  'A *pod* has one address, and that is what its containers share with each other as long as it lives. ' +
  '<!-- slide: key -->Each of them can be reached there by the others, at a port of its own. '

describe('the article text of a slide', () => {
  it.each([
    ['a talk without times', {}],
    [
      'a talk with times, cue words and a question',
      { minutes: 2, ask: { en: 'Who knows?' }, notes: { en: `Answer: ${'nobody, '.repeat(30)}I think.` } },
    ],
  ])('has all paragraphs and no speaker notes in %s', (_, config) => {
    const html = renderArticleText(`${long}\n\n<!-- note: Look at Ann. -->\n\n${long}`, config)
    expect(html.match(/<p>A <em>pod<\/em> has one address.*?at a port of its own\.<\/p>/gs)).toHaveLength(2)
    expect(html.replace(/<p>.*?<\/p>\s*/gs, '')).toBe('')
    expect(html).not.toMatch(/Ann|knows|nobody|min/)
  })

  it('includes reader-only text but not skipped text or diagram source', () => {
    const html = renderArticleText(
      `${long}\n\n\`\`\`mermaid\nflowchart LR\n  a --> b\n\`\`\`\n\n` +
        '<!-- slide: text -->\n\nFor the train.\n\n<!-- slide: skip -->\n\nFor the exam.',
    )
    expect(html.match(/at a port of its own/g)).toHaveLength(1)
    expect(html).toContain('For the train.')
    expect(html).not.toMatch(/flowchart|exam/)
  })

  it('renders math and keeps dollar signs in code', () => {
    const html = renderArticleText(`All $n^2$ pairs, by \`$HOME\`. ${long}\n\n$$\nn^2\n$$\n\n${long}`)
    expect(html).toContain('class="katex"')
    expect(html).toContain('<code>$HOME</code>')
    expect(html).not.toMatch(/\$\$|\$n/)
  })
})

describe('links in the text of a slide', () => {
  const findLinks = (html: string) => [...html.matchAll(/<a href="([^"]*)"/g)].map(match => match[1]!)

  it('use the hash route for another slide, and leave web links and code unchanged', () => {
    const html = renderArticleText(
      `See [B](#b), [the docs](https://example.org/b) and \`<a href="/b">\`. ${long}\n\n${long}`,
    )
    expect(findLinks(html)).toEqual(['#/b', 'https://example.org/b'])
    expect(html).not.toContain('&quot;#/b')
  })

  it.each(config.decks)('all lead to an existing slide or to the web in $output', async ({ output }) => {
    const slides = await readSlides(output)
    const routes = slides.map(({ frontmatter }) => `#/${encodeURIComponent(frontmatter.routeAlias)}`)
    const internal = slides
      .flatMap(({ note = '', frontmatter }) => findLinks(renderArticlePassages(note, frontmatter.articleNotes ?? [])))
      .filter(href => !/^https?:/.test(href))
    expect(internal.length).toBeGreaterThan(0)
    expect(internal.filter(href => !routes.includes(href))).toEqual([])
  })
})
