// @module-tag slow
import { createHash } from 'node:crypto'
import { expect, it } from 'vitest'
import * as compiler from '../index.ts'
import * as outlines from '../outline.ts'
import recorded from './hidden-by-0.9.0.json' with { type: 'json' }
import { listOutputMarkers } from './list-output-markers.ts'
import { createMarkedArticle } from './marked-articles.ts'
import { sampleCases } from './sweep.ts'

/** The recording has ranges of numbers: `3-5 9`. */
function isListed(marker: string, ranges: string): boolean {
  const number = Number(marker.slice(1, -1))
  return (ranges.match(/[\d-]+/g) ?? []).some(range => {
    const [first, last = first] = range.split('-').map(Number)
    return first! <= number && number <= last!
  })
}

// For each seed: what 0.9.0 didn't publish, didn't cite and had in no output, and a hash of the bundle's answer.
it.each(sampleCases([...recorded.entries()]))('keeps private what 0.9.0 did in article %i', (seed, record) => {
  const [unpublished = '', uncited = '', hidden = '', answer] = record
  const { published, cited, inDeck, hiddenParts } = listOutputMarkers(compiler, outlines, createMarkedArticle(seed))

  expect(published.filter(marker => isListed(marker, unpublished))).toEqual([])
  expect(cited.filter(marker => isListed(marker, uncited))).toEqual([])
  expect(inDeck.filter(marker => isListed(marker, hidden))).toEqual([])

  // If this fails after an update, keep the bundle on the dependency's old version.
  const fromBundle = hiddenParts ? { ...hiddenParts, mediaUrls: undefined } : null
  expect(createHash('sha256').update(JSON.stringify(fromBundle)).digest('hex').slice(0, 8)).toBe(answer)
})
