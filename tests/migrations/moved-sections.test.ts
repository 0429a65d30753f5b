// @module-tag slow
/** What a clone hid in an earlier release stays hidden, although Podium has moved, split and reworded sections. */
import { parseSync } from '@slidev/parser'
import { describe, expect, it } from 'vitest'
import { projectRoot } from '#base/paths'
import { buildReadingView, compile } from '#compiler'
import talk from '../../deck.config.ts'
import { removeChecksums } from '../../packages/cli/src/deck/deck-checksum.ts'
import { hashSections } from '../../packages/cli/src/deck/merge/hash-sections.ts'
import { listHiddenText } from '../../packages/cli/src/deck/merge/hidden-text.ts'
import { readMergeBase } from '../../packages/cli/src/deck/merge/merge-base.ts'
import { addPartChecksums, mergeDecks } from '../../packages/cli/src/deck/merge/merge-decks.ts'
import { assertStillHidden } from '../../packages/cli/src/migrations/assert-still-hidden.ts'
import { hideSplitSection } from '../../packages/cli/src/migrations/hide-split-slide.ts'
import { FIXTURES, readText } from '../talk/create-clone.ts'

const MARKET = 'ovh-and-french-market'

describe('in the article', () => {
  const TITLE = '# Talk\n\n'
  const NIGHT = '## The night {#the-night}\n\nOne machine loses its power at night.\n\n'
  const HEADING = '## Bare metal {#then-and-now}\n\n'
  const INTRO = 'Kubernetes also runs on physical servers.\n\n'
  const CASE = 'OVH offered it on dedicated servers with Platform9.\n\n'
  const SUBSECTION = `### The market {#${MARKET}}\n\nThere were two cases.\n\n`
  const SECTION = HEADING + INTRO + CASE
  const UPGRADED = TITLE + HEADING + INTRO + SUBSECTION + CASE + NIGHT

  const hideSection = (text: string) => text.replace(HEADING, '$&<!-- slide: hide -->\n\n')
  const hideCase = (text: string) => text.replace(CASE, '<!-- slide: hide start -->\n$&<!-- slide: hide end -->\n\n')

  function compileArticle(source: string) {
    const deck = compile(source, { file: 'a.md' })
    return { deck, hidden: listHiddenText(deck, [['a.md', source]]) }
  }

  /** `previous` is the article that the committed deck was generated from. */
  function check(source: string, previous: string, sections?: string[], pictureRevision?: number): void {
    const saved = compileArticle(previous)
    const base = readMergeBase(addPartChecksums({ text: saved.deck.text, hidden: saved.hidden, sections }))!
    base.pictureRevision = pictureRevision ?? base.pictureRevision
    const { deck, hidden } = compileArticle(source)
    assertStillHidden({ article: 'a.md', path: 'a.md', source, sourceWarnings: [] }, deck, hidden, base)
  }

  describe.each([
    ['slide: hide', hideSection],
    ['a range', hideCase],
    ['an attribute', (text: string) => text.replace('{#then-and-now}', '{#then-and-now .hidden}')],
    ['a comment', (text: string) => text.replace('with Platform9', '%% $& %%')],
    ['slide: skip', (text: string) => text.replace(CASE, '<!-- slide: skip -->\n\n$&')],
  ])('%s', (_, hide) => {
    const previous = TITLE + NIGHT + hide(SECTION)

    it('stops a merge that kept Podium’s side', () => {
      expect(() => check(UPGRADED, previous)).toThrow('that you hid before the upgrade')
      expect(() => check(UPGRADED, previous, hashSections(previous))).toThrow('that you hid before the upgrade')
    })

    it('stops a merge that kept the user’s side, even with Podium’s deck', () => {
      expect(() => check(UPGRADED + hide(SECTION), UPGRADED, hashSections(UPGRADED))).toThrow('appears twice')
    })

    it('accepts the section once it is hidden again', () => {
      expect(() => check(hideSection(UPGRADED), previous)).not.toThrow()
    })
  })

  it('stops if the new slide illustrates hidden text', () => {
    const previous = TITLE + NIGHT + hideCase(SECTION)
    const hidden = UPGRADED.replace('There were', '<!-- slide: hide -->\n\n$&')

    expect(() => check(hideCase(UPGRADED), previous)).toThrow(`the new slide ${MARKET} illustrates`)
    expect(() => check(hidden, previous)).not.toThrow()
    expect(() => check(hideCase(UPGRADED), hidden, hashSections(hidden))).not.toThrow()
  })

  it('recognizes a hidden paragraph of 0.13.0 that Podium has reworded', () => {
    const released =
      '**Kubernetes also runs directly on physical servers, whether you rent them or own them.** A pod that claims a volume stays Pending until you supply one, and so does a LoadBalancer Service’s external IP without a balancer. The original article, from December 2021, reported two cases in France.\n\n'
    const hideParagraph = (text: string) => `<!-- slide: hide start -->\n${text}<!-- slide: hide end -->\n\n`
    const previous = TITLE + NIGHT + HEADING + hideParagraph(released) + CASE

    expect(() => check(UPGRADED, previous)).toThrow('then-and-now publishes text that you hid')
    expect(() => check(UPGRADED.replace(INTRO, `${hideParagraph(INTRO)}Ours.\n\n`), previous)).not.toThrow()
  })

  it.each([
    [
      'a paragraph',
      (text: string) => text.replace(/^The choice .*\n/m, '<!-- slide: hide start -->\n$&<!-- slide: hide end -->\n'),
    ],
    ['a section', (text: string) => text.replace('{#first-visit}\n', '$&\n<!-- slide: hide -->\n')],
  ])('recognizes %s that was hidden in 0.14.0, and is reworded', (_, hide) => {
    const write = (title: string, text: string) =>
      `${UPGRADED}## ${title} {#first-visit}\n\n${text}\n\nDespite its name, kube-proxy doesn’t forward packets itself.\n\n%% Ask Ada. %%\n`
    const previous = hide(write('Kernel rules', 'The choice is random, so the pods’ shares are uneven.'))
    const reworded = write('A wheel', 'The choice is random. Visitors come in through a NodePort.')

    expect(() => check(reworded, previous, hashSections(previous), 0)).toThrow(
      'first-visit publishes text that you hid',
    )
    expect(() => check(hide(reworded), previous, hashSections(previous), 0)).not.toThrow()
  })

  it('lets the user publish a section later', () => {
    const previous = hideSection(UPGRADED)
    expect(() => check(UPGRADED, previous, hashSections(previous))).not.toThrow()
  })

  it('lets the user publish a section and move another at once', () => {
    const previous = hideSection(UPGRADED)
    const reordered = UPGRADED.replace(NIGHT, '').replace(TITLE, TITLE + NIGHT)
    expect(() => check(reordered, previous, hashSections(previous))).not.toThrow()
  })

  it('accepts a distant copy of a hidden section that Podium has not moved', () => {
    const source = (TITLE + SECTION + NIGHT + hideSection(SECTION)).replaceAll('then-and-now', 'exams')
    expect(() => check(source, source)).not.toThrow()
  })

  it('accepts a remark beside the market cases', () => {
    const cases = readText(projectRoot, talk.decks[0]!.article).match(/^(?:OVH’s|In the experience) .*\n\n/gm)!
    const addCases = (text: string) => text.replace(CASE, `<!-- Check these dates. -->\n\n${cases.join('')}`)
    expect(() => check(addCases(UPGRADED), addCases(TITLE + NIGHT + SECTION))).not.toThrow()
  })

  it('accepts a rewrite beside its hidden original', () => {
    const source = TITLE + hideSection(SECTION) + SECTION + NIGHT
    expect(() => check(source, source)).not.toThrow()
  })
})

describe.each(talk.decks)('in $article', ({ article }) => {
  const source = readText(projectRoot, article)
  const RE_PARENT = /(?<=\{#then-and-now\}\n)[\s\S]*?(?=\n#)/
  const RE_CASE = /^.*Platform9.*Platform9.*$/m

  function listSectionIds(edited: string): string[] {
    return buildReadingView(hideSplitSection(edited, article, article), { file: article }).passages.map(({ id }) => id)
  }

  it.each([
    ['slide: hide', RE_PARENT, '\n<!-- slide: hide -->\n$&'],
    ['slide: skip', RE_PARENT, '\n<!-- slide: skip -->\n$&'],
    ['a range', RE_PARENT, '\n<!-- slide: hide start -->\n$&\n<!-- slide: hide end -->\n'],
    ['a comment around a case', RE_CASE, '%% $& %%'],
  ])('hides the market cases with %s', (_, pattern, marked) => {
    expect(listSectionIds(source.replace(pattern, marked))).not.toContain(MARKET)
  })

  // Podium skips reading the sections while their text is its own, so these markers are at its edges.
  it.each([
    ['ends above their heading', /^#.*\{#then-and-now\}\n[\s\S]*?(?=\n#)/m],
    ['ends below them', /^#.*\{#then-and-now\}\n[\s\S]*?\n## .*\n/m],
  ])('hides the market cases with a range that starts above then-and-now and %s', (_, pattern) => {
    const marked = '<!-- slide: hide start -->\n\n$&\n<!-- slide: hide end -->\n'
    expect(listSectionIds(source.replace(pattern, marked))).not.toContain(MARKET)
  })

  it.each([1, 20])('shows them with a remark of %i sentences', count => {
    const remark = `<!-- ${'Check these dates. '.repeat(count)}-->`
    expect(listSectionIds(source.replace(RE_CASE, `${remark}\n\n$&`))).toContain(MARKET)
  })
})

describe('in slides.md', () => {
  const released = readText(FIXTURES, '0.13.0/slides.md')
  const current = removeChecksums(readText(projectRoot, 'slides.md'))
  const merge = (saved: string) => mergeDecks(saved, { text: current, hidden: [] }, 'slides.md').text

  const listSlides = (deck: string) => parseSync(deck, 'slides.md').slides
  const listShown = (deck: string): string[] =>
    listSlides(deck).flatMap(({ frontmatter }) =>
      frontmatter.hide || frontmatter.disabled ? [] : frontmatter.routeAlias,
    )

  const addKey = (deck: string, key: string) => deck.replace('routeAlias: then-and-now\n', `$&${key}\n`)
  const deleteSlide = (deck: string) =>
    deck.replace(listSlides(deck).find(({ frontmatter }) => frontmatter.routeAlias === 'then-and-now')!.raw, '')

  it.each([
    ['hidden', addKey(released, 'hide: true')],
    ['disabled', addKey(released, 'disabled: true')],
    ['deleted', deleteSlide(released)],
    ['hidden after the upgrade', addKey(merge(released), 'hide: true')],
  ])('hides the market cases if then-and-now is %s', (_, edited) => {
    const merged = merge(edited)

    expect(listShown(merged)).toEqual(listShown(current).filter(id => id !== 'then-and-now' && id !== MARKET))
    expect(merge(merged)).toBe(merged)
  })

  it('shows them again with then-and-now, or if the user removes their key', () => {
    const merged = merge(addKey(released, 'disabled: true'))

    expect(listShown(merge(merged.replace('disabled: true\n', '')))).toEqual(listShown(current))
    expect(listShown(merge(merged.replace('hide: true\n', '')))).toContain(MARKET)
  })
})
