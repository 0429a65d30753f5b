// @module-tag slow
/** A stored slides.md, edited on a slide whose picture has other steps today, under the same tag. */
import { join } from 'node:path'
import { parseSync } from '@slidev/parser'
import { describe, expect, it } from 'vitest'
import { projectRoot } from '#base/paths'
import { removeChecksums } from '../../packages/cli/src/deck/deck-checksum.ts'
import { mergeDecks } from '../../packages/cli/src/deck/merge/merge-decks.ts'
import { checkTags } from '../../packages/cli/src/deck/tags/check-tags.ts'
import { FIXTURES, readText } from '../talk/create-clone.ts'

type Edit = (slide: string) => string

const REDRAWN_IDS = ['deployment-life', 'etcd-watch', 'first-visit', 'cloud-tasks', 'who-got-up', 'end']

const released = readText(FIXTURES, '0.14.0/slides.md')
const current = removeChecksums(readText(projectRoot, 'slides.md'))

const listSlides = (deck: string) => parseSync(deck, 'slides.md').slides
const findSlide = (deck: string, id: string) =>
  listSlides(deck).find(({ frontmatter }) => frontmatter.routeAlias === id)!
const merge = (saved: string, text = current) => mergeDecks(saved, { text, hidden: [] }, 'slides.md')

function editSlides(deck: string, edit: Edit, ids = REDRAWN_IDS): string {
  const slides = listSlides(deck).filter(({ frontmatter }) => ids.includes(frontmatter.routeAlias))
  return slides.reduce((text, { raw }) => text.replace(raw, () => edit(raw)), deck)
}

function setKey(name: string, value: string): Edit {
  return slide =>
    slide.replace(new RegExp(`^${name}:.*\n(?: .*\n)*`, 'm'), '').replace(/^routeAlias: .*\n/m, `$&${name}: ${value}\n`)
}

const editTitle: Edit = slide => slide.replace('\n\n# ', '$&MINE ')
const editNote: Edit = slide => slide.replace('\n[click] ', '$&MINE ')
const addText = (text: string) => (slide: string) => slide.replace(/\n\n<!--\n/, `\n\n${text}$&`)
const countEdits = (deck: string) => deck.split('MINE').length - 1

function listWarnedIds(warnings: string[], message = 'has a new picture'): string[] {
  return warnings.map(
    warning => new RegExp(`^slides\\.md:\\d+: slide "(.+?)" ${message}`).exec(warning)?.[1] ?? warning,
  )
}

// 0.15.0 redrew these slides.
describe.each(['0.11.0', '0.12.0', '0.13.0', '0.14.0'])('a deck of %s', release => {
  const stored = readText(FIXTURES, release, 'slides.md')

  it.each([
    ['note', editNote],
    ['captions', setKey('captions', '[MINE, b, c, d, e, f, g, MINE]')],
  ])('keeps an edit of the %s, and warns about each slide once', (_, edit) => {
    const edited = editSlides(stored, edit)
    const { text, warnings } = merge(edited)

    expect(listWarnedIds(warnings).toSorted()).toEqual(REDRAWN_IDS.toSorted())
    expect(countEdits(text)).toBe(countEdits(edited))
    expect(merge(text, editSlides(current, editTitle)).warnings).toEqual([])
  })
})

it.each([
  ['keyStep', setKey('keyStep', '8')],
  ['clock', setKey('clock', '["1:00", "2:00", "3:00", "4:00"]')],
  ['prop', (slide: string) => slide.replace(/^(<[A-Z].*) \/>$/m, `$1 :captions="['MINE']" />`)],
  ['click', addText('<p v-click="7">MINE</p>')],
])('warns about a %s that was added to a slide', (_, edit) => {
  const edited = editSlides(released, edit)
  const { text, warnings } = merge(edited)

  expect(listWarnedIds(warnings)).toEqual(REDRAWN_IDS)
  expect(countEdits(text)).toBe(countEdits(edited))
})

it.each([
  ['an edited title', editTitle],
  ['an added paragraph', addText('MINE')],
])('gives %s today’s script, captions and clock without a warning', (_, edit) => {
  const { text, warnings } = merge(editSlides(released, edit))
  expect(warnings).toEqual([])

  for (const id of REDRAWN_IDS) {
    const { content, note, frontmatter } = findSlide(text, id)
    expect(content).toContain('MINE')
    expect(note).toBe(findSlide(current, id).note)
    expect(frontmatter).toEqual(findSlide(current, id).frontmatter)
  }
})

it('removes clicks that would do nothing, unless the slide has its own', () => {
  const edited = editSlides(released, setKey('clicks', '7'), ['who-got-up'])
  const { text, warnings } = merge(edited)
  const withOwn = merge(editSlides(edited, addText('<p v-click="7">MINE</p>'), ['who-got-up']))

  expect(listWarnedIds(warnings, 'no longer has your "clicks"')).toEqual(['who-got-up'])
  expect(findSlide(text, 'who-got-up').frontmatter).toEqual(findSlide(current, 'who-got-up').frontmatter)
  expect(findSlide(withOwn.text, 'who-got-up').frontmatter.clicks).toBe(7)
})

it.each([
  ['hidden', setKey('hide', 'true')],
  ['hidden and renamed', (slide: string) => setKey('hide', 'true')(slide).replace('routeAlias: ', '$&my-')],
  ['deleted', () => ''],
])('does not show a %s slide under its new title', (_, edit) => {
  const listShown = (deck: string): string[] =>
    listSlides(deck).flatMap(({ frontmatter }) => (frontmatter.hide ? [] : frontmatter.routeAlias))
  const { text, warnings } = merge(editSlides(released, edit))

  expect(warnings).toEqual([])
  expect(listShown(text)).toEqual(listShown(current).filter(id => !REDRAWN_IDS.includes(id)))
})

it('redraws a moved slide in its place, and warns about a copy', () => {
  const { raw } = findSlide(released, 'who-got-up')
  const withCopy = editSlides(released, slide => `${slide}\n${raw}`, ['hub'])
  const moved = editSlides(
    editSlides(released, () => '', ['who-got-up']),
    slide => `${slide}\n${raw}`,
    ['hub'],
  )
  const { text, warnings } = merge(moved)

  expect(warnings).toEqual([])
  expect(listSlides(text)[findSlide(text, 'hub').index + 1]!.raw).toBe(findSlide(current, 'who-got-up').raw)
  expect(listWarnedIds(merge(withCopy).warnings)).toEqual(['who-got-up'])
})

it('keeps the edits of every note and caption of 0.14.0, although the script is new', () => {
  const edited = released.replaceAll(/^(?:<!--\n|<article>\n|captions:\n {2}- "?)/gm, '$&MINE ')
  const { text, warnings } = merge(edited)

  expect(listWarnedIds(warnings)).toEqual(REDRAWN_IDS)
  expect(countEdits(text)).toBe(countEdits(edited))
})

it('names the line of the first caption that has no step, also after the merge', async () => {
  const entry = join(projectRoot, 'slides.md')
  const { text } = merge(editSlides(released, setKey('captions', '\n  - a\n  - b\n  - c\n  - MINE'), ['who-got-up']))
  const deck = { entry, text, language: 'en', assets: new Map(), slidevRoots: [] }

  expect(await checkTags(new Map([[entry, text]]), deck)).toMatchObject([
    { severity: 'warning', code: 'caption-count', line: text.split('\n').indexOf('  - MINE') + 1 },
  ])
}, 60_000)
