import type { ImageLookup } from '../src/model/image-lookup.ts'
import { describe, expect, it } from 'vitest'
import { compile } from '../src/compile.ts'
import downloadingHidden from './hidden-by-0.8.0.json' with { type: 'json' }
import hiddenByRelease from './hidden-by-8beba6ae.json' with { type: 'json' }
import variedHidden from './hidden-by-9d3ebe8a.json' with { type: 'json' }
import {
  createDownloadingArticle,
  createHidingArticle,
  createVariedHidingArticle,
  listMarkers,
} from './hiding-articles.ts'
import { sampleCases } from './sweep.ts'

const HIDE = '<!-- slide: this, hide only -->'

function compileArticle(source: string, findImage: ImageLookup = url => ({ url, width: 800, height: 500 })) {
  const deck = compile(source, { file: 'a.md', language: 'en', findImage })
  const blocks = JSON.stringify(deck.publicBlocks, (key, value) => (key === 'data' ? undefined : value))
  return { ...deck, publicMarkers: listMarkers(blocks), slideMarkers: listMarkers(deck.text) }
}

function createList(count: number, suffix: (at: number) => string = () => ''): string {
  const item = (at: number) => `- Item m${at}m is long enough to need the whole width of its slide${suffix(at)}`
  return Array.from({ length: count }, (_, at) => item(at)).join('\n')
}

describe('slide: this, hide only', () => {
  it('hides everything that release 8beba6ae hid', { tags: 'slow' }, () => {
    const leaks = sampleCases([...hiddenByRelease.entries()]).flatMap(([seed, markers]) => {
      const { publicMarkers } = compileArticle(createHidingArticle(seed))
      return publicMarkers.filter(marker => markers.split(' ').includes(marker)).map(marker => `${seed}: ${marker}`)
    })
    expect(leaks).toEqual([])
  })

  it.each([
    ['9d3ebe8a', variedHidden, (seed: number) => ({ source: createVariedHidingArticle(seed), findImage: undefined })],
    ['0.8.0', downloadingHidden, createDownloadingArticle],
  ])('hides everything that release %s hid, and rarely more', { tags: 'slow' }, (_, hiddenBySeed, createArticle) => {
    const cases = sampleCases([...hiddenBySeed.entries()])
    const leaks: string[] = []
    let widened = 0

    for (const [seed, recorded] of cases) {
      const { source, findImage } = createArticle(seed)
      const { publicMarkers, slideMarkers } = compileArticle(source, findImage)
      const wasHidden = (marker: string) => recorded.split(' ').includes(marker.slice(1, -1))
      // The recording is of `publicBlocks`. They kept an emptied heading, and dropped one that the slides below it show.
      const markers = listMarkers(source.replaceAll(/^#.*/gm, ''))
      const exposed = publicMarkers.filter(marker => markers.includes(marker) || !slideMarkers.includes(marker))

      leaks.push(...exposed.filter(wasHidden).map(marker => `${seed}: ${marker}`))
      if (markers.some(marker => !wasHidden(marker) && !publicMarkers.includes(marker))) widened++
    }

    expect(leaks).toEqual([])
    expect(widened).toBeLessThanOrEqual(cases.length / 10)
  })

  it('hides all of a list that only its footnotes would split', () => {
    const body = `${createList(9, at => (at < 3 ? `[^${at}]` : ''))}\n\n[^0]: A.\n[^1]: B.\n[^2]: C.`
    expect(compileArticle(`# T\n\n## A\n\n${body}`).slides).toHaveLength(4)
    expect(compileArticle(`# T\n\n## A\n\n${HIDE}\n\n${body}`)).toMatchObject({
      slideMarkers: [],
      notices: [{ code: 'ambiguous-hide' }],
    })
  })

  it('reports a list that it hides only in part', () => {
    const { slideMarkers, notices, warnings } = compileArticle(`# T\n\n## A\n\n${HIDE}\n\n${createList(12)}`)
    expect(slideMarkers).toEqual(['m6m', 'm7m', 'm8m', 'm9m', 'm10m', 'm11m'])
    expect({ notices, warnings }).toMatchObject({
      notices: [{ code: 'ambiguous-hide' }, { code: 'partly-hidden', line: 7 }],
      warnings: [],
    })
  })

  it("keeps the footnote of a hidden part out of the other part's notes", () => {
    const list = createList(12, at => (at === 11 ? '[^1]' : ''))
    const { text } = compileArticle(`# T\n\n## A\n\n<!-- slide: this 2, hide only -->\n\n${list}\n\n[^1]: ZQ`)
    expect(text).toContain('m0m')
    expect(text).not.toContain('ZQ')
  })

  it("doesn't turn a hidden first page of a Marp deck into the cover", () => {
    const source = `---\nmarp: true\n---\n\n# T\n\n${HIDE}\n\nZQ\n\n---\n\n# B\n\nText.`
    expect(compileArticle(source).text).not.toContain('ZQ')
  })
})

it('hides the list that release 8beba6ae showed beside a class diagram, which is now wider', () => {
  const diagram = 'classDiagram\n  Pond <|-- Lake'
  const source = `# T\n\n## A\n\n- ZQ\n- Two\n- Three\n\n${HIDE}\n\n\`\`\`mermaid\n${diagram}\n\`\`\`\n\n## B\n\nPublic.`
  const diagrams = new Map([[diagram, [{ name: 'a', width: 868, height: 316, title: '' }]]])
  const deck = compile(source, { file: 'a.md', language: 'en', diagrams })
  expect(deck.text + JSON.stringify(deck.publicBlocks)).not.toContain('ZQ')
  expect(deck.text).toContain('Public.')
})

it.each([
  { change: 'has its whole label', diagram: 'graph LR\n  a["?x&region=eu"]' },
  { change: 'has its type parameter', diagram: 'graph LR\n  a["List<String>"]' },
  { change: 'is over the size limit', diagram: `graph TB${'\n  a --> b'.repeat(300)}`, isDrawn: false },
])('hides the list that was beside a diagram that $change', ({ diagram, isDrawn = true }) => {
  const source = `# T\n\n## A\n\n\`\`\`mermaid\n${diagram}\n\`\`\`\n\n${HIDE}\n\n- ZQ\n- Two\n- Three\n- Four\n- Five\n- Six\n\n## B\n\nPublic.`
  const diagrams = new Map([[diagram, [{ name: 'a', width: 868, height: 316, title: 'ZQ' }]]])
  const deck = compile(source, { file: 'a.md', language: 'en', diagrams: isDrawn ? diagrams : undefined })

  expect(deck.text + JSON.stringify(deck.publicBlocks)).not.toMatch(/ZQ|a --> b/)
  expect(deck.text).toContain('Public.')
})

it('hides a quiz that release 79d6fb1c showed as a checklist on the hidden slide', () => {
  const source =
    '# T\n\n## A\n\nWhich m1m?\n\n- [x] m2m\n- [ ] m3m\n\n<!-- slide: this, hide -->\n\nm4m.\n\n## B\n\nm5m.'
  const { slideMarkers, publicMarkers, notices } = compileArticle(source)

  expect({ slideMarkers, publicMarkers }).toEqual({ slideMarkers: ['m5m'], publicMarkers: ['m5m'] })
  expect(notices).toMatchObject([{ message: expect.stringMatching(/lines 5–12.*slide: hide start/) }])
})

it.each([
  ['<ruby>学<rt>がくがく</rt>生<rt>せい</rt></ruby>', 9, 0, 12],
  ['<kbd>Ctrl</kbd><kbd>C</kbd><kbd>V</kbd>', 13, 15, 15],
  ['<b>x</b> ![](file:///a/$&.png)', 2, 11, 26],
])('hides what 0.9.0 hid in text with %s', (html, seed, first, last) => {
  const source = createHidingArticle(seed).replace(/\b(?:worker|message|deadline|budget)\b/g, html)
  const findImage: ImageLookup = url =>
    url.startsWith('file:') ? { problem: 'not found' } : { url, width: 800, height: 500 }

  const { slideMarkers } = compileArticle(source, findImage)
  const hidden = listMarkers(source).filter(marker => !slideMarkers.includes(marker))
  expect(hidden).toEqual(Array.from({ length: last - first + 1 }, (_, index) => `m${first + index}m`))
})
