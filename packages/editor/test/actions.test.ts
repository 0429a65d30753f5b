import type { ArticleEdit } from '../src/edits/actions.ts'
import { describe, expect, it } from 'vitest'
import { addSentence, getSlideActions, hideSlide, pickSentence } from '../src/edits/actions.ts'
import { removeDirective } from '../src/edits/edit-directives.ts'
import { compileEditorDeck, getEditOutcome } from './helpers.ts'

const article = `---
title: Bread
lang: en
---

## Knead

Ten minutes of kneading are enough for a dough that is made of wheat, and five for one of spelt. Wet hands keep the dough off your fingers, and a wet board keeps it off the table.

## Wait

An hour in a warm place. The dough doubles.

## Bake

At 230 degrees. Steam makes the crust.
`

const getTitles = (text: string) => compileEditorDeck(text).slides.map(({ frontmatter }) => frontmatter.title)

describe('slide actions', () => {
  it('write a directive that has the intended effect', () => {
    const deck = compileEditorDeck(article)
    const actions = getSlideActions(article, deck, 2)!
    expect(getTitles(actions.setTitle('Patience').text)).toEqual(['Bread', 'Knead', 'Patience', 'Bake', 'Questions?'])
    expect(getTitles(hideSlide(article, deck, 2)!.text)).toEqual(['Bread', 'Knead', 'Bake', 'Questions?'])
    const toNotes = actions.keepAsText!()
    expect(toNotes.text).toContain('## Wait\n\n<!-- slide: text -->')
    expect(getEditOutcome(toNotes, deck)).toBe('right')
    // Removing the directive restores the article.
    const [mark] = /<!--.*-->/.exec(toNotes.text)!
    expect(removeDirective(toNotes.text, toNotes.text.indexOf(mark), mark.length)).toBe(article)
  })

  it('show another sentence of the paragraph', () => {
    const deck = compileEditorDeck(article)
    const passage = deck.passages.find(({ sentences }) => sentences.length === 2)!
    const edit = pickSentence(article, { passage, sentences: passage.sentences.slice(0, 1) }, passage.sentences[1]!, [])
    const shown = compileEditorDeck(edit.text)
    expect(edit.verify(deck, shown)).toBe(true)
    expect(edit.verify(deck, compileEditorDeck(article.replace('Ten', '<!-- slide: key -->Ten')))).toBe(false)
    expect(shown.slides[1]!.parts.default!.trim()).toMatch(/^Wet hands keep the dough off/)
  })

  it("keep the other paragraph's sentences, and deselect a sentence", () => {
    const stones = 'A hot stone helps, if you have one at home, because it holds the heat. Leave it in the oven.'
    const text = article.replace('\n\nAt 230', `\n\n${stones}\n\nAt 230`)
    const deck = compileEditorDeck(text)
    const [stone, steam] = [deck.passages.at(-2)!, deck.passages.at(-1)!]
    const others = [{ passage: steam, sentences: steam.sentences }]
    const seen = { passage: stone, sentences: stone.sentences.slice(0, 1) }
    const getSlideBody = (edit: ArticleEdit) => compileEditorDeck(edit.text).slides[3]!.parts.default
    const chosen = pickSentence(text, seen, stone.sentences[1]!, others)
    expect(getSlideBody(chosen)).toMatch(/Leave it in the oven\.[\s\S]*At 230 degrees\. Steam makes/)
    expect(getEditOutcome(chosen, deck)).toBe('right')
    const left = pickSentence(text, seen, stone.sentences[0]!, others)
    expect(getSlideBody(left)).toContain('At 230 degrees')
    expect(getEditOutcome(left, deck)).toBe('right')
  })

  it('add a sentence of a paragraph, and remove either one again', () => {
    const findSentences = (text: string) => {
      const deck = compileEditorDeck(text)
      const passage = deck.passages.find(({ sentences }) => sentences.length === 2)!
      return { deck, passage, sentences: passage.sentences }
    }
    const one = findSentences(article)
    const both = addSentence(article, { ...one, sentences: one.sentences.slice(0, 1) }, one.sentences[1]!, [])
    expect(getEditOutcome(both, one.deck)).toBe('right')
    const two = findSentences(both.text)
    expect(two.deck.slides[1]!.parts.default).toMatch(/Ten minutes .* spelt\. Wet hands .* table\./)
    const left = two.sentences.map(
      sentence => compileEditorDeck(pickSentence(both.text, two, sentence, []).text).slides[1]!.parts.default,
    )
    expect(left.map(getSlideBody => getSlideBody!.match(/Ten minutes|Wet hands/g))).toEqual([
      ['Wet hands'],
      ['Ten minutes'],
    ])
  })

  const code = Array.from({ length: 40 }, (_, i) => `bake(loaf${i}, 230)`).join('\n')
  const pickLast = (text: string) => {
    const deck = compileEditorDeck(text)
    const passage = deck.passages.find(({ sentences }) => sentences.length > 1)!
    return getEditOutcome(pickSentence(text, { passage, sentences: [] }, passage.sentences.at(-1)!, []), deck)
  }

  it('show a sentence with a reference link and a footnote, and one above long code', () => {
    const linked = 'Knead it. Ask [the baker][shop] &amp; wait[^1].\n\n[shop]: https://example.org\n\n[^1]: Long.'
    expect(pickLast(`## Bread\n\n${linked}`)).toBe('right')
    for (const lines of [10, 12, 14, 16, 40]) {
      const some = code
        .split('\n')
        .slice(0, lines)
        .map(line => `${line} // ${'hot '.repeat(12)}`)
        .join('\n')
      const text = `## Bread\n\nHeat it. Then bake each loaf.\n\n\`\`\`js\n${some}\n\`\`\``
      expect(pickLast(text), `${lines} lines`).toBe('right')
    }
  })

  const createTab = (name: string) =>
    `<TabItem value="${name}">\n\n\`\`\`js\n${code.slice(0, 250)}\n\`\`\`\n\n</TabItem>`
  const highlighted = `{{< highlight js >}}\n${code.replaceAll('0,', '0,\n\n')}\n{{< /highlight >}}`

  it.each([
    ['a tag of Hugo', `<div markdown="1">\n${highlighted}\n</div>`],
    ['tabs', `Choose.\n\n<Tabs>\n${createTab('Gas')}\n${createTab('Wood')}\n</Tabs>\n\nDone.`],
  ])('never write a directive inside code or after a tag: %s', (_, body) => {
    const text = `## Bread\n\n${body}\n`
    const deck = compileEditorDeck(text)
    const outcomes = deck.slides.map((_, at) =>
      getEditOutcome(getSlideActions(text, deck, at)!.setTitle('Crust'), deck),
    )
    expect(outcomes.length).toBeGreaterThan(3)
    expect(new Set(outcomes)).toEqual(new Set(['right']))
  })

  it('join a slide with one that has a two-line title', () => {
    const text = '## Knead\n\nFold it.\n\nWait a\nlong time\n---\n\nIt rises.\n'
    const { text: joined } = getSlideActions(text, compileEditorDeck(text), 1)!.join!()
    expect(compileEditorDeck(joined).slides[1]!.parts.default).toContain('## Wait a long time')
  })

  it('fail verification if the deck changes in an unintended way', () => {
    const deck = compileEditorDeck(article)
    const { verify } = hideSlide(article, deck, 1)!
    expect(verify(deck, compileEditorDeck(article.replace(/## Knead[\s\S]*?(?=## Bake)/, '')))).toBe(false)
  })

  it('keep a paragraph that takes two slides as text', () => {
    const long = `## Knead\n\nFold it.\n\n## Wait\n\n${'The dough rises in a warm place for an hour. '.repeat(8)}\n`
    const deck = compileEditorDeck(long)
    const { text, verify } = getSlideActions(long, deck, 2)!.keepAsText!()
    const after = compileEditorDeck(text)
    expect([deck.slides.length, after.slides.length]).toEqual([5, 3])
    expect(verify(deck, after)).toBe(true)
  })

  it('pass verification when the cover art appears or disappears', () => {
    const deck = compileEditorDeck(article)
    const { text, verify } = getSlideActions(article, deck, 2)!.keepAsText!()
    const [cover, ...others] = compileEditorDeck(text).slides
    const withImage = { ...cover!, parts: { ...cover!.parts, picture: '<i></i>' } }
    expect(verify(deck, { ...deck, slides: [withImage, ...others] })).toBe(true)
  })

  it('affect only their slide when a section has several', { tags: 'slow' }, () => {
    const createCodeBlock = (word: string) =>
      `\`\`\`js\n${Array.from({ length: 30 }, (_, i) => `${word}(${i})`).join('\n\n')}\n\`\`\``
    const items = Array.from(
      { length: 24 },
      (_, i) => `- Step ${i} of a long recipe with a good many words in each line`,
    ).join('\n')
    const long = article.replace(
      'Steam makes the crust.',
      `Steam makes the crust.\n\n${createCodeBlock('bake')}\n\n${items}`,
    )
    const deck = compileEditorDeck(long)
    const places = deck.slides.map(({ place }) => place!)
    expect(new Set(places.map(({ side, nth }) => side + Math.min(nth, 2)))).toEqual(
      new Set(['above1', 'below1', 'above2', 'behind1']),
    )
    const outcomes = deck.slides.slice(3, -1).flatMap((_, i) => {
      const actions = getSlideActions(long, deck, i + 3)!
      return [
        actions.setTitle('Crust'),
        actions.addQuestion('Why?'),
        actions.keepAsText!(),
        hideSlide(long, deck, i + 3)!,
      ].map(edit => getEditOutcome(edit, deck))
    })
    expect(outcomes.length).toBeGreaterThan(16)
    expect(new Set(outcomes)).toEqual(new Set(['right']))
    // The slide that takes a hidden one's place can be hidden too.
    const hidden = hideSlide(long, deck, 4)!.text
    const rest = compileEditorDeck(hidden)
    expect(getEditOutcome(hideSlide(hidden, rest, 4)!, rest)).toBe('right')
  })
})
