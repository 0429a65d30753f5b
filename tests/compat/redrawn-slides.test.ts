/** The slides whose steps had other topics in 0.12.0: the captions that their tags borrow, and merging their edits. */
import { parseSync } from '@slidev/parser'
import { describe, expect, it } from 'vitest'
import { projectRoot } from '#base/paths'
import { removeChecksums } from '../../packages/cli/src/deck/deck-checksum.ts'
import { addPartChecksums, mergeDecks } from '../../packages/cli/src/deck/merge/merge-decks.ts'
import { borrowCaptions, findTalkCaptions } from '../../packages/cli/src/slidev/borrow-captions.ts'
import { readComponentTags } from '../../packages/cli/src/slidev/read-component-tags.ts'
import { FORMER_SLIDES } from '../../packages/kubernetes/src/compat/talk/former-slides.ts'
import { FIXTURES, readText } from './upgraded-clone.ts'

const released = readText(FIXTURES, '0.12.0/slides.md')
const current = removeChecksums(readText(projectRoot, 'slides.md'))

function readSlide(deck: string, id: string) {
  const { slides } = parseSync(deck, 'slides.md')
  const { content, note, frontmatter } = slides.find(slide => slide.frontmatter.routeAlias === id)!
  const { captions, keyStep, clock, clockSays } = frontmatter
  return { content, note, captions, keyStep, clock, clockSays }
}

function merge(saved: string, text: string = current): string {
  const merged = mergeDecks(saved, { text, hidden: [] }, 'slides.md')
  expect(merged.warnings).toEqual([])
  return merged.text
}

function editCaption(deck: string, id: string): string {
  return deck.replace(new RegExp(`routeAlias: ${id}\ncaptions:\n  - "?`), '$&EDITED ')
}

function editTitle(deck: string, id: string): string {
  return deck.replace(new RegExp(`routeAlias: ${id}\n[^]*?\n\n# `), '$&EDITED ')
}

describe.each([...FORMER_SLIDES])('%s', (id, { formerId, currentId }) => {
  it.each([
    [formerId, released],
    [currentId, current],
  ])('lends %s its own captions', (captionId, deck) => {
    const { content, captions } = readSlide(deck, id)
    const { component, props } = readComponentTags(content).at(-1)!
    const frontmatter = {}
    borrowCaptions(content.split('\n').at(-1)!, frontmatter)

    expect(frontmatter).toEqual({ borrowedCaptions: { [captionId]: captions } })
    expect(findTalkCaptions(component, props, 'en')).toEqual(captions)
  })

  it.each([
    ['caption', editCaption],
    ['title', editTitle],
  ])('keeps the former slide until its edited %s is undone', (_, edit) => {
    const edited = edit(released, id)
    const mergedTwice = merge(merge(edited), editCaption(current, id).replace('EDITED', 'Later'))

    expect(readSlide(mergedTwice, id)).toEqual(readSlide(edited, id))
    expect(readSlide(merge(mergedTwice.replace('EDITED ', '')), id)).toEqual(readSlide(current, id))
  })
})

it('merges an edited caption with a new title if the picture is the same', () => {
  const edited = editCaption(addPartChecksums({ text: current, hidden: [] }), 'exams')
  const { content, captions } = readSlide(merge(edited, editTitle(current, 'exams')), 'exams')

  expect(content).toContain('EDITED')
  expect(captions[0]).toContain('EDITED')
})

it('redraws a slide whose edit doesn’t depend on its steps', () => {
  const edited = released.replace('routeAlias: exams\n', '$&class: mine\n')
  expect(readSlide(merge(edited), 'exams')).toEqual(readSlide(current, 'exams'))
})

it('warns if a Git merge leaves former captions under the new tag', () => {
  const { captions } = readSlide(current, 'worker-node')
  const saved = addPartChecksums({ text: current, hidden: [] }).replace(
    captions[2],
    readSlide(released, 'worker-node').captions[2],
  )

  expect(mergeDecks(saved, { text: current, hidden: [] }, 'slides.md').warnings).toEqual([
    expect.stringMatching(/^slides\.md:\d+: slide "worker-node" has a new picture/),
  ])
})
