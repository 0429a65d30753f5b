import { describe, expect, it } from 'vitest'
import { buildReadingView } from '../../src/build-reading-view.ts'
import { compile } from '../../src/compile.ts'

const FRONT = '---\ntitle: Ponds\n---\n\n## Frogs {#frogs}\n\nFrogs jump.\n\n'
const HIDDEN = '## Toads {#toads}\n\n<!-- slide: hide -->\n\nToads walk.\n\n'
const deckConfig = { article: 'ponds.md', language: 'en', output: 'slides.md', bareHeadings: 'kicker' } as const

function render(source: string, options: Partial<Parameters<typeof compile>[1]> = {}) {
  const deck = compile(source, { file: 'ponds.md', ...options })
  const view = JSON.stringify(buildReadingView(source, { file: 'ponds.md', ...options }))
  return { deck, all: deck.text + view, ids: deck.slides.map(({ id }) => id) }
}

function extend(base: string, keys: string, body = '') {
  return render(`---\nextends: kubernetes\n${keys}\n---\n\n${body}`, {
    deckConfig,
    base: { source: base, file: 'base.md' },
  })
}

describe('an empty heading', () => {
  const EMPTIED = `${FRONT}## Care {#care}\n\n### Updates {#updates}\n\n## Newts {#newts}\n\nNewts swim.\n`

  it('is left out with its empty parent where headings are labels', () => {
    const { deck, all, ids } = render(EMPTIED, { deckConfig })

    expect(ids).toEqual(['cover', 'frogs', 'newts', 'end'])
    expect(all).not.toMatch(/Updates|Care/)
    expect(deck.warnings).toEqual([])
  })

  it('is left out of a base article, but not of the file that extends it', () => {
    expect(extend(EMPTIED, '', '## Break\n').ids).toEqual(['cover', 'frogs', 'newts', 'break', 'end'])
  })

  it('stays if it has a note, and in other articles', () => {
    expect(render(EMPTIED.replace('{#updates}', '$&\n\n<!-- note: Wait. -->'), { deckConfig }).ids).toContain('updates')
    expect(render(EMPTIED).ids).toContain('updates')
  })
})

describe('a link to a hidden section', () => {
  const writeMenu = (items: string[]) => `## Menu\n\n<!-- note: Choose. -->\n\n- ${items.join('\n- ')}\n`

  it.each([
    [['[ZQ](#toads)', 'Frogs are green'], 'Frogs are green'],
    [['**[ZQ](#toads)**.', 'Frogs are green'], 'Frogs are green'],
    [['Land: [ZQ](#toads), [frogs](#frogs)', 'Plain'], 'Land: [frogs](/frogs)\n'],
    [['[a](#frogs), [ZQ](#toads), [b](#frogs).', 'Plain'], '[a](/frogs), [b](/frogs).'],
    [['ZQ: [ZQ](#toads)', 'Water: [frogs](#frogs)'], '[frogs](/frogs)'],
  ])('leaves the list %j', (items, left) => {
    const { deck, all } = render(FRONT + HIDDEN + writeMenu(items))

    expect(all).not.toContain('ZQ')
    expect(deck.text).toContain(left)
    expect(deck.notices.filter(({ code }) => code === 'broken-link')).toEqual([])
  })

  it.each(['[ZQ](#toads) are brown', 'Read about [ZQ](#toads)', 'Never touch: [ZQ](#toads)'])(
    'keeps its text in the item %j',
    item => expect(render(FRONT + HIDDEN + writeMenu([item, 'Plain'])).deck.text).toContain('ZQ'),
  )

  it('takes along a section that had nothing else', () => {
    const { deck, ids } = render(FRONT + HIDDEN + writeMenu(['[ZQ](#toads)']))

    expect(ids).toEqual(['cover', 'frogs', 'end'])
    expect(deck.text).not.toContain('Choose')
  })

  it('leaves the menu of a base article, unless its slide is replaced', () => {
    const base = `${FRONT}## Toads {#toads}\n\nToads walk.\n\n${writeMenu(['[ZQ](#toads)', '[frogs](#frogs)'])}`

    expect(extend(base, 'hide: [toads]').all).not.toContain('ZQ')
    expect(extend(base, 'hide: [toads]', '## Mine {#toads}\n\nMy toads.\n').deck.text).toContain('[ZQ](/toads)')
  })
})
