/** The slides whose steps had other topics in a release: the captions that their tags borrow, and merging their edits. */
import { parseSync } from '@slidev/parser'
import { describe, expect, it } from 'vitest'
import { projectRoot } from '#base/paths'
import { compile } from '#compiler'
import talk from '../../deck.config.ts'
import { removeChecksums } from '../../packages/cli/src/deck/deck-checksum.ts'
import { listHiddenText, RE_PODIUM_COMMENT, readSplitText } from '../../packages/cli/src/deck/merge/hidden-text.ts'
import { addPartChecksums, mergeDecks } from '../../packages/cli/src/deck/merge/merge-decks.ts'
import { readNamedSources } from '../../packages/cli/src/named-diagrams.ts'
import { borrowCaptions, findTalkCaptions } from '../../packages/cli/src/slidev/borrow-captions.ts'
import { convertFencesToTags } from '../../packages/cli/src/slidev/fences/named-fences.ts'
import { readComponentTags } from '../../packages/cli/src/slidev/read-component-tags.ts'
import { listFormerPictures } from './former-pictures.ts'
import { FIXTURES, readText } from '../talk/create-clone.ts'

const released = readText(FIXTURES, '0.12.0/slides.md')
const lastReleased = readText(FIXTURES, '0.13.0/slides.md')
const current = removeChecksums(readText(projectRoot, 'slides.md'))

const { article } = talk.decks[0]!
const source = readText(projectRoot, article)
const hidden = listHiddenText(compile(source, { file: article }), [[article, source]])

function readSlide(deck: string, id: string) {
  const { slides } = parseSync(deck, 'slides.md')
  const { content, note, frontmatter } = slides.find(slide => slide.frontmatter.routeAlias === id)!
  const { captions, keyStep, clock, clockSays } = frontmatter
  return { content, note, captions, keyStep, clock, clockSays }
}

function merge(saved: string, text: string = current): string {
  const merged = mergeDecks(saved, { text, hidden }, 'slides.md')
  expect(merged.warnings).toEqual([])
  return merged.text
}

function editCaption(deck: string, id: string): string {
  return deck.replace(new RegExp(`routeAlias: ${id}\ncaptions:\n  - "?`), '$&EDITED ')
}

function editTitle(deck: string, id: string): string {
  return deck.replace(new RegExp(`routeAlias: ${id}\n[^]*?\n\n# `), '$&EDITED ')
}

const formerPictures = [
  ...listFormerPictures('0.12.0').filter(({ picture }) => picture.options.component),
  ...listFormerPictures('0.13.0'),
]

describe.each(formerPictures)('$id of $release', ({ id, picture, currentId, release }) => {
  const former = release === '0.12.0' ? released : lastReleased

  it.each([
    [picture.id, former],
    [currentId, current],
  ])('lends %s its own captions', (captionId, deck) => {
    const { content, captions } = readSlide(deck, id)
    const tag = convertFencesToTags(content, readNamedSources('en')).split('\n').at(-1)!
    const { component, props } = readComponentTags(tag)[0]!
    const frontmatter = {}
    borrowCaptions(tag, frontmatter)

    expect(frontmatter).toEqual({ borrowedCaptions: { [captionId]: captions } })
    expect(findTalkCaptions(component, props, 'en')).toEqual(captions)
  })

  it.each([
    ['caption', editCaption],
    ['title', editTitle],
  ])('keeps the former slide until its edited %s is undone', (_, edit) => {
    const edited = edit(former, id)
    const mergedTwice = merge(merge(edited), editCaption(current, id).replace('EDITED', 'Later'))

    expect(readSlide(mergedTwice, id)).toEqual(readSlide(edited, id))
    expect(readSlide(merge(mergedTwice.replace('EDITED ', '')), id)).toEqual(readSlide(current, id))
  })
})

it.each([
  ['Mermaid block', 'two-doors', 'visitors(Users)', 'visitors(Shoppers)'],
  ['diagram title', 'control-plane', 'accTitle: The eight', 'accTitle: Our'],
  ['key step', 'two-doors', 'keyStep: 3', 'keyStep: 2'],
  ['cue', 'control-plane', '[click] These decide', '[click] They decide'],
  ['scene block', 'rolling-update', 'nginx=nginx:1.28', 'nginx=nginx:1.29'],
  ['scene’s cue', 'rolling-update', '[click] S is Ready', '[click] Look at S'],
])('keeps a slide of 0.13.0 with an edited %s', (_, id, from, to) => {
  const edited = lastReleased.replace(from, to)

  expect(readSlide(edited, id)).not.toEqual(readSlide(lastReleased, id))
  expect(readSlide(merge(edited), id)).toEqual(readSlide(edited, id))
})

it.each([
  ['0.12.0', released],
  ['0.13.0', lastReleased],
])('keeps an edit on every slide of %s', (_, deck) => {
  const edited = deck.replaceAll(/^routeAlias: .*\n/gm, '$&mine: true\n')
  expect(merge(edited).split('mine: true')).toHaveLength(edited.split('mine: true').length)
})

it.each(talk.decks)('recognizes each of Podium’s comments in $article', deck => {
  const text = readText(projectRoot, deck.article)
  const { hiddenLines } = readSplitText(text, deck.article)

  // Any other counts as the user's hidden text, which replaces their edits to its slide.
  expect(hiddenLines.filter(line => !RE_PODIUM_COMMENT.test(line.text))).toEqual([])
})

it('keeps the script away from a slide whose picture was replaced by hand', () => {
  const edited = lastReleased.replace('<WrongChain />', '<FourWords />')
  const retitled = editTitle(lastReleased, 'hub')

  expect(readSlide(merge(edited), 'hub').note).toBe(readSlide(edited, 'hub').note)
  expect(readSlide(merge(retitled), 'hub').note).toBe(readSlide(current, 'hub').note)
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

it.each(['worker-node', 'two-doors'])('warns if a Git merge leaves former captions under the new %s', id => {
  const { captions } = readSlide(current, id)
  const saved = addPartChecksums({ text: current, hidden: [] }).replace(
    captions[2],
    readSlide(released, id).captions[2],
  )

  expect(mergeDecks(saved, { text: current, hidden: [] }, 'slides.md').warnings).toEqual([
    expect.stringMatching(`^slides\\.md:\\d+: slide "${id}" has a new picture`),
  ])
})
