import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { buildReadingView, splitArticle, splitFrontMatter, splitHiddenText } from '../../index.ts'
import { scaleRuns } from '../sweep.ts'

const FILE = 'book.md'
const FILLER = 'The tide rises twice a day. '.repeat(3)

/** Each takes a unique number. The words `shown` and `secret` mark what is public and what isn't. */
const BLOCKS: ((id: number) => string)[] = [
  id => `# Chapter shown${id}\n\n${FILLER}`,
  id => `## Section shown${id}\n\n${FILLER}`,
  id => `## Cited shown${id}\n\nTides shown${id}[^${id % 3}] rise. ${FILLER}`,
  id => `## List\n\n- shown${id}\n\n- ${FILLER}`,
  id => `## Code\n\n\`\`\`text\nshown${id}\n\n# Not a chapter\n\n${FILLER}\n\`\`\``,
  id => `<!-- slide: hide start -->\n\n# Exam secret${id}\n\n${FILLER}\n\nsecret${id}\n\n<!-- slide: hide end -->`,
  id => `## Exam secret${id}\n\n<!-- slide: hide -->\n\n### Part secret${id}\n\n${FILLER}\n\nsecret${id}`,
  id => `## Talk\n\nshown${id}\n\n<!-- slide: skip -->\n\n${FILLER}\n\nsecret${id}\n\nsecret${id}`,
  id => `## Note\n\nshown${id}\n\n<!-- note: First\n\n# secret${id}\n\n${FILLER} -->`,
]
const OTHER_MARKERS = [
  ['%%', '%%'],
  ['<div hidden>', '</div>'],
  ['::: notes', ':::'],
].map(
  ([open, close]) =>
    (id: number) =>
      `## Aside\n\nshown${id}\n\n${open}\n\n${`# secret${id}\n\n${FILLER}\n\n`.repeat(3)}${close}`,
)

const HEADER = '---\ntitle: Tides\nlang: en\n---\n\n## Start\n\nText.'
const FOOTNOTES = '## End\n\nAll[^0][^1][^2].\n\n[^0]: Note zero.\n\n[^1]: Note one.\n\n[^2]: Note two.'

function generateBooks(blocks: typeof BLOCKS): fc.Arbitrary<string> {
  return fc
    .array(fc.constantFrom(...blocks), { minLength: 8, maxLength: 24 })
    .map(chosen => `${[HEADER, ...chosen.map((create, id) => create(id)), FOOTNOTES].join('\n\n')}\n`)
}

const split = (source: string, maxBytes?: number) => splitArticle(source, { file: FILE, maxBytes })
const listMarkers = (text: string): string[] => text.match(/(?:shown|secret)\d+/g) ?? []
const readPublicText = (text: string): string => splitHiddenText(text, FILE).publicText
const createChapter = (name: string): string => `## ${name}\n\n${FILLER}\n\n### Detail\n\n${FILLER}\n\n`

describe('splitArticle', () => {
  it.each([true, false])(
    'keeps text in order and private, and blocks whole (only directives: %s)',
    async hasOnlyDirectives => {
      const books = generateBooks(hasOnlyDirectives ? BLOCKS : [...BLOCKS, ...OTHER_MARKERS])
      const property = fc.asyncProperty(books, fc.integer({ min: 700, max: 2000 }), async (book, maxBytes) => {
        const parts = await splitArticle(book, { file: FILE, maxBytes, hasOnlyDirectives })
        const publicTexts = parts.map(readPublicText)

        expect(parts.flatMap(listMarkers)).toEqual(listMarkers(book))
        expect(publicTexts.flatMap(listMarkers)).toEqual(listMarkers(readPublicText(book)))
        for (const [index, part] of parts.entries()) {
          expect(splitFrontMatter(part, FILE).meta.language).toBe('en')
          expect(part.split('```').length % 2).toBe(1)
          for (const [label] of part.matchAll(/\[\^\d\]/g)) expect(publicTexts[index]).toContain(`${label}: Note`)
          if (!part.includes('secret')) expect(part.length).toBeLessThanOrEqual(maxBytes)
        }
      })
      await fc.assert(property, { numRuns: scaleRuns(6, 8) })
    },
  )

  it('returns an article within the limit as it is', async () => {
    expect(await split('# Tides\n\n\nText')).toEqual(['# Tides\n\n\nText'])
  })

  it('prefers chapters to their sections, and numbers the titles', async () => {
    const parts = await split(`# Tides\n\n${['One', 'Two', 'Three'].map(createChapter).join('')}`, 400)

    expect(parts.map(part => part.match(/^(?:title:|##?) .*/gm))).toEqual([
      ['# Tides', '## One'],
      ['title: Tides (2/3)', '## Two'],
      ['title: Tides (3/3)', '## Three'],
    ])
  })

  it('splits a text without headings between paragraphs, and counts bytes', async () => {
    const parts = await split(`${'é'.repeat(100)}\n\n`.repeat(4), 500)

    expect(parts).toEqual(Array.from({ length: 2 }, () => `${'é'.repeat(100)}\n\n${'é'.repeat(100)}\n`))
  })

  it('keeps a hidden definition hidden where it is used', async () => {
    const definitions = '<!-- slide: hide start -->\n\n[^a]: secret1\n\n<!-- slide: hide end -->\n'
    const parts = await split(`# Tides\n\nSee[^a].\n\n${['One', 'Two'].map(createChapter).join('')}${definitions}`, 450)

    expect(parts[0]).toContain('[^a]: secret1')
    for (const part of parts) expect(JSON.stringify(buildReadingView(part, { file: FILE }))).not.toContain('secret')
  })

  it("repeats a document's error about covered content", async () => {
    const comment = '<!-- covered: a shape was in front of something here. -->'
    const parts = await split(`${comment}\n\n${['One', 'Two'].map(createChapter).join('')}`, 400)

    expect(parts.map(part => part.includes(comment))).toEqual([true, true])
  })
})
