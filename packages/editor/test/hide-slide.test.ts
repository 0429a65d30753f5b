import { expect, it } from 'vitest'
import { hideSlide } from '../src/edits/actions.ts'
import { removeRangeMarkers } from '../src/edits/edit-directives.ts'
import { compileEditorDeck, getEditOutcome } from './helpers.ts'

const article = `# Ponds

## Frogs

Frogs lay eggs.

### Tadpoles

Tadpoles eat algae.

1. How many legs has a frog?
   - [ ] two
   - [x] four

## Practice

Try it on the cluster.

\`\`\`exercise
goal: Start the shop
solved:
- 3 pods -l app=shop ready
\`\`\`

## Toads

Toads walk.
`

it.each(['Frogs', 'Tadpoles', 'How many legs has a frog?', 'Practice', 'Start the shop', 'Toads'])(
  'the Hide button hides only the slide "%s"',
  title => {
    const deck = compileEditorDeck(article)
    const index = deck.slides.findLastIndex(({ frontmatter }) => frontmatter.title === title)
    expect(getEditOutcome(hideSlide(article, deck, index)!, deck)).toBe('right')
  },
)

/** Hides the first slide that shows a word. */
function hideSlideWith(source: string, word: string) {
  const before = compileEditorDeck(source)
  const index = before.slides.findIndex(({ parts }) => parts.default!.includes(word))
  const { text, verify } = hideSlide(source, before, index)!
  const after = compileEditorDeck(text)
  const titles = after.slides.slice(1, -1).map(({ frontmatter }) => frontmatter.title)
  return { text, after, titles, isAccepted: verify(before, after), range: before.slides[index]!.range }
}

const createArticle = (body: string) => `# Ponds\n\n## Frogs\n\n${body}\n\n## Toads\n\nToads walk.\n`

it.each([
  '<!-- note: ZQ -->',
  '::: notes\nZQ\n:::',
  'Speaker notes: ZQ',
  '<!-- slide: skip -->\n\nZQ',
  '<!-- slide: text -->\n\nZQ',
])('takes %j with the slide', behind => {
  const { after, titles, isAccepted } = hideSlideWith(createArticle(`Eggs float.\n\n${behind}`), 'Eggs')
  expect(isAccepted).toBe(true)
  expect(titles).toEqual(['Toads'])
  expect(after.text).not.toContain('ZQ')
})

it.each(['---', '<!-- slide: break -->'])('keeps the heading for the slide on the other side of %s', separator => {
  const source = createArticle(
    `Eggs float.\n\n<!-- note: Eggs -->\n\n${separator}\n\n<!-- note: Legs -->\n\nLegs grow.`,
  )
  for (const word of ['Eggs', 'Legs']) {
    const { after, titles, isAccepted } = hideSlideWith(source, word)
    expect(isAccepted).toBe(true)
    expect(titles).toEqual(['Frogs', 'Toads'])
    expect(after.text).not.toContain(word)
  }
})

it('leaves no empty page in a Marp deck', () => {
  const source = '---\nmarp: true\n---\n\n# Ponds\n\n---\n\n## Frogs\n\nEggs float.\n\n---\n\nLegs grow.\n'
  expect(hideSlideWith(source, 'Eggs')).toMatchObject({ titles: ['Frogs'], isAccepted: true })
})

it('hides all of a table that takes several slides', () => {
  const rows = Array.from({ length: 40 }, (_, index) => `| Pond${index} | ${index} |`)
  const { range, titles, isAccepted } = hideSlideWith(
    createArticle(`| a | b |\n| - | - |\n${rows.join('\n')}`),
    'Pond39',
  )
  expect(range?.isShared).toBe(true)
  expect(isAccepted).toBe(true)
  expect(titles).toEqual(['Toads'])
})

it('leaves the fence of the next callout outside the range', () => {
  const { text, isAccepted } = hideSlideWith(
    createArticle('Eggs float.\n\n::: callout\n\n## Legs\n\nThey grow.\n\n:::'),
    'Eggs',
  )
  expect(isAccepted).toBe(true)
  expect(text).not.toMatch(/callout\s*<!--/)
})

it('hides neighbouring slides one after the other', () => {
  const source = createArticle('Eggs float.\n\n## Newts\n\nTails stay.')
  for (const [first, second] of [
    ['Eggs', 'Tails'],
    ['Tails', 'Eggs'],
  ] as const) {
    const { titles, isAccepted } = hideSlideWith(hideSlideWith(source, first).text, second)
    expect(isAccepted).toBe(true)
    expect(titles).toEqual(['Toads'])
  }
})

it.each([article, article.trimEnd(), article.replaceAll('\n', '\r\n')])('restores article %# exactly', source => {
  const { text, after } = hideSlideWith(source, 'walk')
  expect(removeRangeMarkers(text, after.hiddenRanges[0]!)).toBe(source)
})
