import { describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import { compile } from '#compiler'
import { compileOutline, readCitedArticle, readOutline } from '#compiler/outline'
import { indexSlides } from '../../packages/cli/src/reading-view/index-slides.ts'

function readMoved(deck: string): Record<string, string> | undefined {
  return parse(deck.split(/^---$/m)[1]!).moved
}

function compileHeadings(headings: string[]) {
  const sections = headings.map(heading => `## ${heading}\n\nWait.\n\n`).join('')
  const { text, slides } = compile(`# Retries\n\n${sections}`, { file: 'a.md', language: 'en' })
  return { aliases: slides.slice(1, -1).map(({ alias }) => alias), moved: readMoved(text) }
}

describe('a heading with special spaces', () => {
  it.each(['\u00A0', '\u202F', '\u2003', '\u2009', '\u3000', '\u00A0\u00A0'])(
    'has hyphens in its URL for %j, and a redirect',
    space => {
      expect(compileHeadings([`Each${space}café${space}waits`])).toEqual({
        aliases: ['each-cafe-waits'],
        moved: { eachcafewaits: 'each-cafe-waits' },
      })
    },
  )

  it.each([
    ['Pourquoi\u00A0?', 'pourquoi'],
    ['Note\u202F: attendre', 'note-attendre'],
    ['Back\u00A0off {#wait}', 'wait'],
  ])('keeps the URL of %j', (heading, alias) => {
    expect(compileHeadings([heading])).toEqual({ aliases: [alias], moved: undefined })
  })

  it('leaves another slide its URL', () => {
    expect(compileHeadings(['Back\u00A0off', 'Back off']).aliases).toEqual(['backoff', 'back-off'])
  })

  it('redirects each repetition', () => {
    const { moved } = compileHeadings(['Back\u00A0off', 'Back\u00A0off'])
    expect(moved).toEqual({ 'backoff': 'back-off', 'backoff-1': 'back-off-1' })
  })

  it('keeps its links and its entry in the deck config', () => {
    const source = '# Retries\n\n## Back\u00A0off\n\nWait.\n\n## Next\n\nSee [above](#backoff).\n'
    const deckConfig = { article: 'a.md', language: 'en', output: 'slides.md', slides: { backoff: { minutes: 7 } } }
    const { text, slides, warnings } = compile(source, { file: 'a.md', deckConfig })

    expect(text).toContain('[above](/back-off)')
    expect(slides[1]!.config.minutes).toBe(7)
    expect(warnings).toEqual([])
  })

  it('has hyphens and a redirect in an outline', () => {
    const options = { file: 'a.outline.md' }
    const outline = readOutline(
      '---\nsource: a.md\n---\n\n##\u00A0Back\u00A0off\n<!-- from: none -->\n\nWait.',
      options.file,
    )
    const { text } = compileOutline(outline!, readCitedArticle('# Retries\n\nWait.', { file: 'a.md' }), options)

    expect(text).toContain('routeAlias: back-off')
    expect(readMoved(text)).toEqual({ backoff: 'back-off' })
  })

  it('is linked from its passage in the reading view', () => {
    const deck = [{ routeAlias: 'cover', moved: compileHeadings(['Back\u00A0off']).moved }, { routeAlias: 'back-off' }]

    expect(indexSlides(deck, false).findOwn('backoff')?.route).toBe('back-off')
    expect(indexSlides(deck, true).findOwn('slide:backoff')?.route).toBe('back-off')
  })
})
