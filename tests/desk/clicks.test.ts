import type { Click } from '../../src/desk/mend/clicks.ts'
import { describe, expect, it } from 'vitest'
import { add, clicksOn, pick } from '../../src/desk/mend/clicks.ts'
import { unmark } from '../../src/desk/mend/marks.ts'
import { deckOf, outcomeOf } from './clicks.ts'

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

const titles = (text: string) => deckOf(text).slides.map(({ frontmatter }) => frontmatter.title)

describe('a click on a slide', () => {
  it('writes its mark into the article, and the deck is as it says', () => {
    const deck = deckOf(article)
    const clicks = clicksOn(article, deck, 2)!
    expect(titles(clicks.title('Patience').text)).toEqual(['Bread', 'Knead', 'Patience', 'Bake', 'Questions?'])
    expect(titles(clicks.hide!().text)).toEqual(['Bread', 'Knead', 'Bake', 'Questions?'])
    const told = clicks.tell!()
    expect(told.text).toContain('## Wait\n\n<!-- slide: text -->')
    expect(outcomeOf(told, deck)).toBe('right')
    // Taking the mark away gives the article as it was.
    const [mark] = /<!--.*-->/.exec(told.text)!
    expect(unmark(told.text, told.text.indexOf(mark), mark.length)).toBe(article)
  })

  it('puts another sentence of the paragraph before the room', () => {
    const deck = deckOf(article)
    const passage = deck.passages.find(({ sentences }) => sentences.length === 2)!
    const click = pick(article, { passage, sentences: passage.sentences.slice(0, 1) }, passage.sentences[1]!, [])
    const shown = deckOf(click.text)
    expect(click.isRight(deck, shown)).toBe(true)
    expect(click.isRight(deck, deck)).toBe(false)
    expect(shown.slides[1]!.parts.default).toContain('Wet hands keep the dough off')
  })

  it('leaves what the slide shows of the other paragraph, and takes a sentence off again', () => {
    const stones = 'A hot stone helps, if you have one at home, because it holds the heat. Leave it in the oven.'
    const text = article.replace('\n\nAt 230', `\n\n${stones}\n\nAt 230`)
    const deck = deckOf(text)
    const [stone, steam] = [deck.passages.at(-2)!, deck.passages.at(-1)!]
    const others = [{ passage: steam, sentences: steam.sentences }]
    const seen = { passage: stone, sentences: stone.sentences.slice(0, 1) }
    const words = (click: Click) => deckOf(click.text).slides[3]!.parts.default
    const chosen = pick(text, seen, stone.sentences[1]!, others)
    expect(words(chosen)).toMatch(/Leave it in the oven\.[\s\S]*At 230 degrees\. Steam makes/)
    expect(outcomeOf(chosen, deck)).toBe('right')
    const left = pick(text, seen, stone.sentences[0]!, others)
    expect(words(left)).toContain('At 230 degrees')
    expect(outcomeOf(left, deck)).toBe('right')
  })

  it('shows one more sentence of a paragraph, and takes either off again', () => {
    const sentenceOf = (text: string) => {
      const deck = deckOf(text)
      const passage = deck.passages.find(({ sentences }) => sentences.length === 2)!
      return { deck, passage, sentences: passage.sentences }
    }
    const one = sentenceOf(article)
    const both = add(article, { ...one, sentences: one.sentences.slice(0, 1) }, one.sentences[1]!, [])
    expect(outcomeOf(both, one.deck)).toBe('right')
    const two = sentenceOf(both.text)
    expect(two.deck.slides[1]!.parts.default).toMatch(/Ten minutes .* spelt\. Wet hands .* table\./)
    const left = two.sentences.map(sentence => deckOf(pick(both.text, two, sentence, []).text).slides[1]!.parts.default)
    expect(left.map(words => words!.match(/Ten minutes|Wet hands/g))).toEqual([['Wet hands'], ['Ten minutes']])
  })

  const code = Array.from({ length: 40 }, (_, i) => `bake(loaf${i}, 230)`).join('\n')
  const pickLast = (text: string) => {
    const deck = deckOf(text)
    const passage = deck.passages.find(({ sentences }) => sentences.length > 1)!
    return outcomeOf(pick(text, { passage, sentences: [] }, passage.sentences.at(-1)!, []), deck)
  }

  it('shows a sentence with a link by name and a footnote, and one above long code', () => {
    const linked = 'Knead it. Ask [the baker][shop] &amp; wait[^1].\n\n[shop]: https://example.org\n\n[^1]: Long.'
    expect(pickLast(`## Bread\n\n${linked}`)).toBe('right')
    for (const lines of [10, 12, 14, 16, 40]) {
      const some = code.split('\n').slice(0, lines).map(line => `${line} // ${'hot '.repeat(12)}`).join('\n')
      const text = `## Bread\n\nHeat it. Then bake each loaf.\n\n\`\`\`js\n${some}\n\`\`\``
      expect(pickLast(text), `${lines} lines`).toBe('right')
    }
  })

  const tab = (name: string) => `<TabItem value="${name}">\n\n\`\`\`js\n${code.slice(0, 250)}\n\`\`\`\n\n</TabItem>`
  const highlighted = `{{< highlight js >}}\n${code.replaceAll('0,', '0,\n\n')}\n{{< /highlight >}}`

  it.each([
    ['a tag of Hugo', `<div markdown="1">\n${highlighted}\n</div>`],
    ['tabs', `Choose.\n\n<Tabs>\n${tab('Gas')}\n${tab('Wood')}\n</Tabs>\n\nDone.`],
  ])('writes no mark into code or behind a tag: %s', (_, body) => {
    const text = `## Bread\n\n${body}\n`
    const deck = deckOf(text)
    const outcomes = deck.slides.map((_, at) => outcomeOf(clicksOn(text, deck, at)!.title('Crust'), deck))
    expect(outcomes.length).toBeGreaterThan(3)
    expect(new Set(outcomes)).toEqual(new Set(['right']))
  })

  it('joins a slide with one whose title had two lines', () => {
    const text = '## Knead\n\nFold it.\n\nWait a\nlong time\n---\n\nIt rises.\n'
    const { text: joined } = clicksOn(text, deckOf(text), 1)!.join!()
    expect(deckOf(joined).slides[1]!.parts.default).toContain('## Wait a long time')
  })

  it('is refused where the deck would be another one than it says', () => {
    const deck = deckOf(article)
    const { isRight } = clicksOn(article, deck, 1)!.hide!()
    expect(isRight(deck, deckOf(article.replace(/## Knead[\s\S]*?(?=## Bake)/, '')))).toBe(false)
  })

  it('is right though the picture of the cover comes or goes with it', () => {
    const deck = deckOf(article)
    const { text, isRight } = clicksOn(article, deck, 2)!.hide!()
    const [cover, ...others] = deckOf(text).slides
    const withPicture = { ...cover!, parts: { ...cover!.parts, picture: '<i></i>' } }
    expect(isRight(deck, { ...deck, slides: [withPicture, ...others] })).toBe(true)
  })

  it('speaks of its slide alone where others come of the same heading', () => {
    const lines = (word: string) =>
      `\`\`\`js\n${Array.from({ length: 30 }, (_, i) => `${word}(${i})`).join('\n\n')}\n\`\`\``
    const items = Array.from(
      { length: 24 },
      (_, i) => `- Step ${i} of a long recipe with a good many words in each line`,
    ).join('\n')
    const long = article.replace('Steam makes the crust.', `Steam makes the crust.\n\n${lines('bake')}\n\n${items}`)
    const deck = deckOf(long)
    const places = deck.slides.map(({ place }) => place!)
    expect(new Set(places.map(({ side, nth }) => side + Math.min(nth, 2)))).toEqual(
      new Set(['above1', 'below1', 'above2', 'behind1']),
    )
    const outcomes = deck.slides.slice(3, -1).flatMap((_, i) => {
      const clicks = clicksOn(long, deck, i + 3)!
      return [clicks.title('Crust'), clicks.ask('Why?'), clicks.tell!(), clicks.hide!()].map(click =>
        outcomeOf(click, deck))
    })
    expect(outcomes.length).toBeGreaterThan(16)
    expect(new Set(outcomes)).toEqual(new Set(['right']))
    // What goes on with code can be hidden after its beginning was.
    const hidden = clicksOn(long, deck, 4)!.hide!().text
    const rest = deckOf(hidden)
    expect(outcomeOf(clicksOn(hidden, rest, 4)!.hide!(), rest)).toBe('right')
  })
})
