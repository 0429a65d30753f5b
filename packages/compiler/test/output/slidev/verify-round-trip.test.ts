import { describe, expect, it } from 'vitest'
import { serializeDeck } from '../../../src/output/slidev/serialize-deck.ts'
import { assertReadsBack } from '../../../src/output/slidev/verify-round-trip.ts'

const slide = {
  frontmatter: { layout: 'statement', title: 'a -- b --- c', routeAlias: 'a' },
  content: '# A\n\ntext',
  note: 'a note',
  line: 7,
}

describe('assertReadsBack', () => {
  it('accepts a deck that parses as written', () => {
    expect(() => assertReadsBack(serializeDeck([slide, slide]), [slide, slide], 'a.md')).not.toThrow()
  })

  it('rejects a slide that Slidev would parse differently, with its source line', () => {
    for (const changed of [
      { content: '# A\n\n---\n\ntext' },
      { content: '# A\n\n<!-- x' },
      { note: 'a --> b' },
      { content: '' },
    ]) {
      const bad = { ...slide, ...changed }
      expect(() => assertReadsBack(serializeDeck([bad, slide]), [bad, { ...slide, content: '# B' }], 'a.md')).toThrow(
        expect.objectContaining({ file: 'a.md', line: 7 }),
      )
    }
  })
})
