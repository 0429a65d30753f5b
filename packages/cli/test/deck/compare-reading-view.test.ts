import { expect, it } from 'vitest'
import { compareReadingView } from '../../src/deck/merge/compare-reading-view.ts'
import { splitDeck } from '../../src/deck/merge/slide-parts.ts'
import { createDeck, generate, SAMPLE_ARTICLE } from './sample-deck.ts'

const DECK = await createDeck(SAMPLE_ARTICLE)
const { text } = await generate(SAMPLE_ARTICLE)
const compare = (deck: string) => compareReadingView(deck, text, 'slides.md').map(({ message }) => message)

it('names the slides that were deleted, hidden or added by hand', () => {
  const pods = splitDeck(text).find(({ alias }) => alias === 'pods')!.raw!
  const deck = DECK.replace(pods, '').replace('routeAlias: labels', '$&\nhide: true')

  expect(compare(`${deck}\n---\n\n# Mine\n\n---\nsrc: ./extra.md\n---\n`)).toEqual([
    expect.stringMatching(/ keep .*: "About pods" \(pods\), "About labels" \(labels\)\. .*slide: hide.* the article$/),
    expect.stringMatching(/ lack .*: "Mine", src: \.\/extra\.md\. .*section of the article/),
  ])
})

it('says nothing about an edited or renamed slide, or an added one that is hidden', () => {
  const deck = DECK.replace('# About pods', '# Mine').replace('routeAlias: nodes', 'routeAlias: machines')
  expect(compare(`${deck}\n---\nhide: true\n---\n\n# Later\n`)).toEqual([])
})
