// @module-tag slow
/** A stored slides.md, edited on a slide whose picture Podium has since redrawn. */
import { join } from 'node:path'
import { parseSync } from '@slidev/parser'
import { describe, expect, it } from 'vitest'
import { projectRoot } from '#base/paths'
import { buildReadingView, compile } from '#compiler'
import talk from '../../deck.config.ts'
import { removeChecksums } from '../../packages/cli/src/deck/deck-checksum.ts'
import { listHiddenText, RE_PODIUM_COMMENT, readSplitText } from '../../packages/cli/src/deck/merge/hidden-text.ts'
import { addPartChecksums, mergeDecks } from '../../packages/cli/src/deck/merge/merge-decks.ts'
import { checkTags } from '../../packages/cli/src/deck/tags/check-tags.ts'
import { replaceRedrawnPictures } from '../../packages/cli/src/migrations/replace-redrawn-pictures.ts'
import { followSlides } from '../../packages/cli/src/reading-view/follow-slides.ts'
import { readSlideFigures } from '../../packages/cli/src/reading-view/read-slide-figures.ts'
import { borrowCaptions, findTalkCaptions } from '../../packages/cli/src/slidev/borrow-captions.ts'
import { restoreDeck } from '../../packages/cli/src/slidev/restore-deck.ts'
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

const matchNewPicture = (id: string) => expect.stringMatching(`^slides\\.md:\\d+: slide "${id}" has a new picture`)

describe.each([
  ['the-service', released, '<ServiceAddress />'],
  ['worker-node', released, '<PodStartup />'],
  ['then-and-now', released, '<BareMetal />'],
  ['map-etcd', released, '<EtcdKeys view="members" />'],
  ['exams', released, '<ExamPaths view="roles" />'],
  ['exams', lastReleased, '<ExamPaths view="roles" />'],
])('%s (%#)', (id, stored, tag) => {
  it('keeps an edited caption under today’s picture, with one warning', () => {
    const edited = editCaption(stored, id)
    const { text, warnings } = mergeDecks(edited, { text: current, hidden }, 'slides.md')

    expect(warnings).toEqual([matchNewPicture(id)])
    expect(readSlide(text, id).content).toBe(readSlide(current, id).content)
    expect(readSlide(text, id).captions).toEqual(readSlide(edited, id).captions)
    expect(merge(text)).toBe(text)
  })

  it('shows today’s picture and captions under an edited title', async () => {
    const { content, captions } = readSlide(await restoreDeck(merge(editTitle(stored, id)), 'slides.md'), id)

    expect(content).toContain('# EDITED ')
    expect(content).toContain(tag)
    expect(captions).toEqual(readSlide(current, id).captions)
  })
})

it.each(['control-plane', 'two-doors'])('keeps an edited caption under the new diagram of %s', id => {
  const edited = editCaption(lastReleased, id)
  const { text, warnings } = mergeDecks(edited, { text: current, hidden }, 'slides.md')

  expect(warnings).toEqual([matchNewPicture(id)])
  expect(readSlide(text, id)).toEqual({ ...readSlide(current, id), captions: readSlide(edited, id).captions })
})

it.each([
  ['<SameDoor class="mine" :at="1"/>', '<ServiceAddress class="mine" :at="1" />'],
  ['<worker-node></worker-node>', '<PodStartup />'],
  ['<ThenAndNow />', '<BareMetal />'],
  ['<ClusterStar />\n<Landscape />', '<ClusterStrand view="whole" />\n<LandscapeLayers />'],
  ['A<CoverArt seed="a" />', 'A'],
  ['We had `<SameDoor />`.\n\n```vue\n<SameDoor />\n```', 'We had `<SameDoor />`.\n\n```vue\n<SameDoor />\n```'],
])('shows %j as %j', (stored, shown) => {
  expect(replaceRedrawnPictures(stored)).toBe(shown)
})

it('names each slide that still has the tag of a deleted picture', async () => {
  const entry = join(projectRoot, 'slides.md')
  const text = merge(editTitle(released, 'worker-node'))
  const deck = { entry, text, language: 'en', assets: new Map(), slidevRoots: [] }
  const line = text.split('\n').indexOf('<WorkerNode />') + 1

  expect(await checkTags(new Map([[entry, text]]), deck)).toMatchObject([
    { severity: 'warning', line, message: expect.stringMatching(/slide "worker-node" has changed.*<PodStartup \/>$/) },
  ])
}, 60_000)

it('shows edited captions under today’s picture in the reading view', async () => {
  const edited = editCaption(editTitle(released, 'the-service'), 'the-service')
  const { text } = mergeDecks(edited, { text: current, hidden }, 'slides.md')
  const deckFigures = await readSlideFigures(text, 'slides.md', { language: 'en', includePortrait: false })
  const reading = buildReadingView(source, { file: article, deckConfig: talk.decks[0] })

  expect(followSlides(reading, deckFigures).find(({ id }) => id === 'the-service')).toMatchObject({
    config: { component: 'ServiceAddress' },
    captions: readSlide(edited, 'the-service').captions,
  })
})

it.each(['EtcdKeys', 'ExamPaths'])('lends <%s> without a view the captions of its slide', name => {
  const frontmatter = {}
  borrowCaptions(`<${name} />`, frontmatter)
  const { captions } = readSlide(current, name === 'EtcdKeys' ? 'map-etcd' : 'exams')

  expect(frontmatter).toEqual({ borrowedCaptions: { [name]: captions } })
  expect(findTalkCaptions(name, {}, 'en')).toEqual(captions)
})

it.each([
  ['Mermaid block', 'two-doors', 'visitors(Users)', 'visitors(Shoppers)'],
  ['diagram title', 'control-plane', 'accTitle: The eight', 'accTitle: Our'],
  ['scene block', 'rolling-update', 'nginx=nginx:1.28', 'nginx=nginx:1.29'],
])('keeps a slide of 0.13.0 with an edited %s', (_, id, from, to) => {
  const edited = lastReleased.replace(from, to)

  expect(readSlide(edited, id)).not.toEqual(readSlide(lastReleased, id))
  expect(readSlide(merge(edited), id)).toEqual(readSlide(edited, id))
})

it.each([
  ['0.12.0', released],
  ['0.13.0', lastReleased],
  ['0.14.0', readText(FIXTURES, '0.14.0/slides.md')],
  ['0.15.0', readText(FIXTURES, '0.15.0/slides.md')],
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

it.each([
  ['control-plane', '[click] These decide', '[click] They decide'],
  ['rolling-update', '[click] S is Ready', '[click] Look at S'],
])('keeps an edited cue beside the new picture of %s, with a warning', (id, from, to) => {
  const { text, warnings } = mergeDecks(lastReleased.replace(from, to), { text: current, hidden }, 'slides.md')

  expect(warnings).toEqual([matchNewPicture(id)])
  expect(readSlide(text, id).content).toBe(readSlide(current, id).content)
  expect(readSlide(text, id).note).toContain(to)
})
