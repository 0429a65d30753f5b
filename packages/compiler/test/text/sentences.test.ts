import type { Paragraph, PhrasingContent } from 'mdast'
import remarkParse from 'remark-parse'
import { unified } from 'unified'
import { describe, expect, it } from 'vitest'
import { selectKeySentences } from '../../src/layout/selection/key-sentence.ts'
import { toPlainText } from '../../src/model/nodes.ts'
import { flattenInline, splitSentences } from '../../src/text/prose/split-sentences.ts'
import { truncateInline } from '../../src/text/prose/truncate-inline.ts'

function split(text: string, language = 'en'): string[] {
  return splitSentences(text, language).map(({ start, end }) => text.slice(start, end))
}

function parseInline(markdown: string): PhrasingContent[] {
  return (unified().use(remarkParse).parse(markdown).children[0] as Paragraph).children
}

describe('sentence splitting', () => {
  it("doesn't split after English abbreviations, initials or versions", () => {
    expect(
      split('See fig. 3, e.g. the one by Dr. J. Smith, cf. p. 12. It runs v1.2.3 on Node.js. Really?! Yes.'),
    ).toEqual([
      'See fig. 3, e.g. the one by Dr. J. Smith, cf. p. 12.',
      'It runs v1.2.3 on Node.js.',
      'Really?!',
      'Yes.',
    ])
  })

  it('handles French abbreviations, spaces before punctuation and guillemets', () => {
    expect(
      split(
        'M. Dupont (cf. p. 12, etc.) l’utilise : « Pourquoi ? » demanda-t-il. Mme. Durand, p. ex., répond ! Oui.',
        'fr',
      ),
    ).toEqual([
      'M. Dupont (cf. p. 12, etc.) l’utilise : « Pourquoi ? » demanda-t-il.',
      'Mme. Durand, p. ex., répond !',
      'Oui.',
    ])
  })

  it('splits at the terminators of other scripts', () => {
    expect(split('これは文です。次の文です。', 'ja')).toHaveLength(2)
    expect(split('هل هذا سؤال؟ نعم.', 'ar')).toHaveLength(2)
  })
})

describe('the key sentence', () => {
  it('keeps its formatting and is truncated at a clause or word', () => {
    expect(selectKeySentences(parseInline('A *b c* d. E.'), 'en', [0])).toMatchObject([
      { value: 'A ' },
      { type: 'emphasis' },
      { value: ' d.' },
    ])
    const long = `The store ${'of many words '.repeat(9)}(and more of them, ${'again '.repeat(20)}) ends.`
    const cut = toPlainText(truncateInline(parseInline(long), 160))
    expect(cut.length).toBeLessThanOrEqual(160)
    expect(cut).toMatch(/words…$/)
  })

  it('is never truncated inside a surrogate pair', () => {
    const emoji = parseInline('👩'.repeat(80))
    for (let cap = 10; cap < 30; cap++) expect(flattenInline(truncateInline(emoji, cap)).isWellFormed()).toBe(true)
  })
})
