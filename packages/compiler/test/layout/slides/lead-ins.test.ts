import { parseSync } from '@slidev/parser'
import { describe, expect, it } from 'vitest'
import { buildReadingView } from '../../../src/build-reading-view.ts'
import { compile } from '../../../src/compile.ts'

type Options = Partial<Parameters<typeof compile>[1]>

const TOADS = '## Toads\n\nToads walk.\n'
const NEWTS = '## Newts\n\nNewts swim.\n'
const HIDDEN_TOADS = TOADS.replace('\n\n', '\n\n<!-- slide: hide -->\n\n')

function writeArticle(script: string, rest: string): string {
  return `---\ntitle: Ponds\nscript: true\n---\n\n## Frogs\n\n<!-- slide: short -->\n\n<!-- script: ${script} -->\n\nFrogs jump.\n\n${rest}`
}

function compileScript(script: string, rest: string, options: Options = {}) {
  const deck = compile(writeArticle(script, rest), { file: 'ponds.md', ...options })
  const frogs = parseSync(deck.text, 'slides.md').slides.find(({ frontmatter }) => frontmatter.routeAlias === 'frogs')!
  const [, spoken] = frogs.note!.split('\n\n<hr')[0]!.split(/(?<=^[^\n]*)\n\n/)
  return { ...deck, spoken, slideMinutes: frogs.frontmatter.minutes as number }
}

describe('[next ID]', () => {
  it.each([
    ['They jump. [next toads] Who walks?', 'They jump. Who walks?', 'They jump.'],
    ['They jump.[next toads] Who **walks** in `mud`?', 'They jump. Who **walks** in `mud`?', 'They jump.'],
    ['They jump. **[next toads] Toads** walk.', 'They jump. **Toads** walk.', 'They jump.'],
    ['They jump, [next toads] but toads walk.', 'They jump, but toads walk.', 'They jump.'],
    ['Go. [next toads] Who walks? *(Wait.)*', 'Go. Who walks? <em>(Wait.)</em>', 'Go. <em>(Wait.)</em>'],
    ['Go. [next toads] Who *(wait)* walks?', 'Go. Who <em>(wait)</em> walks?', 'Go.'],
    ['Go. *(Wait. [next toads] Toads follow.)*', 'Go. <em>(Wait. Toads follow.)</em>', 'Go. <em>(Wait.)</em>'],
    ['Go. *([next toads] Toads follow.)*', 'Go. <em>(Toads follow.)</em>', 'Go.'],
    ['Go. [next toads] *(Toads follow.)*', 'Go. <em>(Toads follow.)</em>', 'Go.'],
    ['Go.\n\n[next toads] Who walks?', 'Go.\n\nWho walks?', 'Go.'],
    ['Go, [next toads] and walk. [next newts] and swim.', 'Go, and walk.', 'Go, and swim.'],
    ['Go. [next toads, newts] Who else?', 'Go. Who else?', 'Go. Who else?'],
  ])('says %j only before its slide', (script, kept, dropped) => {
    expect(compileScript(script, TOADS + NEWTS).spoken).toBe(kept)
    expect(compileScript(script, NEWTS + TOADS).spoken).toBe(dropped)
  })

  it('ends at a click', () => {
    const rest = `<!-- slide: pause -->\n\nThey croak.\n\n${NEWTS}${TOADS}`
    const deck = compileScript('Go. [next toads] Walk.\n[click] Croak.', rest)

    expect(deck.spoken).toBe('Go.\n\n[click] Croak.')
    expect(deck.warnings).toEqual([])
  })

  it.each<[string, string, Options]>([
    ['is hidden', HIDDEN_TOADS + NEWTS, {}],
    ['is not in the short version', TOADS + NEWTS, { short: true }],
    ['is left out for a leak', TOADS + NEWTS, { omittedLines: [{ first: 14, last: 16 }] }],
  ])('is left out without a warning if its slide %s', (_, rest, options) => {
    const deck = compileScript('Go. [next toads] Who walks?', rest, options)

    expect(deck.spoken).toBe('Go.')
    expect(deck.warnings).toEqual([])
  })

  it.each(['others', 'toads'])('leads through a divider to %s', id => {
    const chapter = (title: string, section: string) => `## ${title}\n\n#${section}\n### More\n\nMore text.\n\n`
    const deck = compileScript(`Go. [next ${id}] Who walks?`, chapter('Others', TOADS) + chapter('Last', NEWTS))

    expect(deck.text).toContain('layout: section')
    expect(deck.spoken).toBe('Go. Who walks?')
  })

  it('leads to the closing slide', () => {
    expect(compileScript('Go. [next end] That is all.', '').spoken).toBe('Go. That is all.')
  })

  it('times the words that are left', () => {
    const script = `${'word '.repeat(130)}[next toads] ${'word '.repeat(130)}`

    expect(compileScript(script, TOADS + NEWTS).slideMinutes).toBe(2)
    expect(compileScript(script, NEWTS + TOADS).slideMinutes).toBe(1)
  })

  it('counts the words that are left for --minutes', () => {
    const deck = compileScript(`Go. [next toads] ${'word '.repeat(1300)}`, HIDDEN_TOADS + NEWTS, { minutes: 5 })

    expect(deck.text).toContain('routeAlias: newts')
    expect(deck.warnings).toEqual([])
  })

  it('reports an unknown ID, and keeps the words', () => {
    const deck = compileScript('Go. [next tods] Who walks?', TOADS)

    expect(deck.spoken).toBe('Go. Who walks?')
    expect(deck.warnings).toMatchObject([
      { code: 'unknown-section', line: 10, message: '[next tods]: no slide has this ID. Did you mean "toads"?' },
    ])
  })

  it('leaves code and a stage direction as they are', () => {
    const deck = compileScript('Write `[next newts]` here. [next slide]', TOADS + NEWTS)

    expect(deck.spoken?.replaceAll('\\', '')).toBe('Write `[next newts]` here. [next slide]')
    expect(deck.warnings).toEqual([])
  })

  it('is not in the reading view', () => {
    const view = buildReadingView(writeArticle('Go. [next toads] Who walks?', TOADS), { file: 'ponds.md' })

    expect(JSON.stringify(view)).not.toMatch(/\[next|Who walks/)
  })
})
