import type { Deck } from '#compiler'
import type { DeckEntry } from '#compiler/config'
import { readFileSync } from 'node:fs'
import { parseSync } from '@slidev/parser'
import { beforeAll, describe, expect, it } from 'vitest'
import { projectRoot, resolveProjectPath } from '#base/paths'
import { getSlideMinutes } from '#compiler'
import { PASSAGE_RULE, splitAtClicks } from '#compiler/notes'
import talk from '../../deck.config.ts'
import { compileSources } from '../../packages/cli/src/deck/compile-sources.ts'

const ENTRY = resolveProjectPath('unwritten.md')

interface TalkOptions {
  short?: boolean
  minutes?: number
  addition?: string
}

async function compileTalk(config: DeckEntry, { addition = '', ...version }: TalkOptions = {}): Promise<Deck> {
  const path = resolveProjectPath(config.article)
  const source = readFileSync(path, 'utf8').replace(/^## .*\{#cncf\}$/m, heading => addition + heading)
  const sources = { article: config.article, path, source, config, sourceWarnings: [] }
  return (await compileSources(sources, ENTRY, { outDir: projectRoot, ...version })).deck
}

/** The talk's own scripts name their pictures, unlike those of an instructor's slides. */
function listScriptedSlides({ slides }: Deck) {
  return slides.filter(({ notes }) => notes.some(({ data }) => data?.scriptFor))
}

function sumMinutes(deck: Deck): number {
  return listScriptedSlides(deck).reduce((minutes, slide) => minutes + getSlideMinutes(slide), 0)
}

function readNotesByAlias({ text }: Deck): Map<string, string | undefined> {
  return new Map(parseSync(text, ENTRY).slides.map(({ frontmatter, note }) => [frontmatter.routeAlias, note]))
}

describe.each(talk.decks)('the talk’s script ($language)', config => {
  let deck: Deck
  beforeAll(async () => {
    deck = await compileTalk(config)
  }, 300_000)

  it('fits its pictures, from the cover to the closing slide', () => {
    const ids = listScriptedSlides(deck).map(({ id }) => id)

    expect([...deck.warnings, ...deck.notices].filter(({ message }) => /\bscript\b/.test(message))).toEqual([])
    expect(ids.length).toBeGreaterThanOrEqual(34)
    expect([ids[0], ids.at(-1)]).toEqual(['cover', 'end'])
  })

  it('has a part for the opening and for each click', () => {
    const notes = readNotesByAlias(deck)

    for (const { id, alias, illustrationClicks = 0 } of listScriptedSlides(deck)) {
      const [script = ''] = notes.get(alias)!.split(PASSAGE_RULE)
      const parts = splitAtClicks(script).map(({ start, end }) => script.slice(start, end).trim())

      expect.soft(parts.filter(Boolean), id).toHaveLength(illustrationClicks + 1)
    }
  })

  it('replaces Podium’s cues', () => {
    const cued = listScriptedSlides(deck).filter(({ cuesWithScript = [] }) =>
      cuesWithScript.some(cue => cue.split('\n\n')[0]),
    )
    expect(cued.map(({ id }) => id)).toEqual([])
  })

  it('takes at most 40 minutes, or 18 with --short', async () => {
    expect(sumMinutes(deck)).toBeLessThanOrEqual(40)
    expect(sumMinutes(await compileTalk(config, { short: true }))).toBeLessThanOrEqual(18)
  })

  it.each([20, 25, 30])('fills %d minutes, with an added slide and all that each slide needs', async minutes => {
    const { slides, warnings } = await compileTalk(config, { minutes, addition: '## Mine {#mine}\n\n**Back up.**\n\n' })
    const ids = slides.map(({ id }) => id)
    const talkSlides = slides.slice(0, ids.indexOf('end') + 1)
    const seconds = talkSlides.reduce((total, slide) => total + Math.round(getSlideMinutes(slide) * 60), 0)

    expect(warnings).toEqual([])
    expect(seconds).toBeLessThanOrEqual(minutes * 60)
    expect(seconds).toBeGreaterThan((minutes - 1) * 60)
    expect(ids).toEqual(expect.arrayContaining(['mine', 'four-words', 'api-request', 'who-got-up', 'cheat-sheet']))
    expect(ids).toEqual(expect.arrayContaining(slides.flatMap(({ config }) => config.needs ?? [])))
  })

  it('ranks each slide that isn’t in the short version', () => {
    const unranked = listScriptedSlides(deck).filter(({ config }) => !config.short && config.priority === undefined)
    expect(unranked.map(({ id }) => id)).toEqual(['cover', 'end'])
  })

  it('gives an added slide a minute, and keeps the others’ times', async () => {
    const extended = await compileTalk(config, { addition: '## Mine {#mine}\n\n**Back up etcd.**\n\n' })

    expect(getSlideMinutes(extended.slides.find(({ id }) => id === 'mine')!)).toBe(1)
    expect(sumMinutes(extended)).toBe(sumMinutes(deck))
  })
})
