import type { CompileOptions } from '../src/model/compile-options.ts'
import { describe, expect, it } from 'vitest'
import { collectAssetRequests } from '../src/asset-requests.ts'
import { compile } from '../src/compile.ts'
import { toPlainText } from '../src/model/nodes.ts'
import { readArticleMeta } from '../src/parse/read-article.ts'

/** Lists each slide as `title: text [images]`, and its footnotes. A scene is `[scene]`. */
function compileSlides(source: string, options?: Partial<CompileOptions>) {
  const { requests } = collectAssetRequests(source, 'a.md')
  const deck = compile(source, {
    file: 'a.md',
    language: 'en',
    findImage: url => ({ url, width: 800, height: 500 }),
    illustrations: new Map(requests.map(({ key }, at) => [key, { markup: `<Scene name="s${at}" />` }])),
    ...options,
  })
  const slides = deck.slides.map(({ title, body, slots, props }) => {
    const figures = slots.flatMap(({ markup, nodes }) =>
      markup ? 'scene' : (JSON.stringify(nodes).match(/\w+\.png/g) ?? []),
    )
    const text = [props.subtitle, ...body.map(block => toPlainText(block)), figures.length > 0 && `[${figures}]`]
    return `${toPlainText(title)}: ${text.filter(Boolean).join(' / ')}`.replaceAll('\u00A0', ' ').trim()
  })
  const footnotes = deck.slides.map(({ footnotes = [] }) => toPlainText(footnotes).replaceAll('\u00A0', ' '))
  return { ...deck, slides, footnotes }
}

const SCENE = '```scene\nkubectl create deployment web --image=nginx\n```'

describe('the safeguard', () => {
  it.each([`## Only\n\n${SCENE}`, SCENE, '# Only\n\n<!-- slide: scene pod-starts -->'])(
    'plays the scene of %j',
    source => {
      const { slides, warnings } = compileSlides(source)
      expect(slides[1]).toMatch(/\[scene\]$/)
      expect(warnings).toEqual([])
    },
  )

  it.each(['---', '## Secret\n\n<!-- slide: hide -->\n\nZQ'])('keeps an empty heading before %j', after => {
    expect(compileSlides(`# T\n\n## Live demo\n\n${after}\n\n## B\n\nText.`).slides).toContain('Live demo:')
  })

  it.each([
    ['scene', 1, '<!-- slide: scene pod-starts -->\n\n# T\n\n## A\n\nText.'],
    ['scene', 5, '# T\n\n## A\n\n<!-- slide: scene pod-starts -->\n<!-- slide: scene pod-lost -->'],
    ['scene', 5, '# T\n\n## A\n\n<!-- slide: scene pod-starts -->\n<!-- slide: skip -->\n\nText.'],
    ['image', 7, '# T\n\n## A\n\n<!-- slide: scene pod-starts -->\n\n![](a.png)'],
    ['exercise', 9, '# T\n\n## A\n\nText.\n\n<!-- slide: end -->\n\n<!-- slide: exercise typo -->'],
  ])('warns about a lost %s on line %i', (kind, line, source) => {
    expect(compileSlides(source).warnings).toMatchObject([
      { code: 'content-omitted', line, message: expect.stringContaining(`this ${kind} is on no slide`) },
    ])
  })

  it('is silent about the scene of a text-only section, which the reading view shows', () => {
    const source = '# T\n\n## A\n\nText.\n\n## B\n\n<!-- slide: text -->\n<!-- slide: scene pod-starts -->\n\nText.'
    const { slides, warnings } = compileSlides(source)
    expect(slides.join()).not.toContain('[scene]')
    expect(warnings).toEqual([])
  })

  it('warns about a heading that has only a footnote', () => {
    const { warnings } = compileSlides('# T\n\n## A[^1]\n\n## B\n\nText.\n\n[^1]: Survey.')
    expect(warnings).toMatchObject([{ code: 'content-omitted', line: 3 }])
  })

  it.each(['text', 'skip', 'hide', 'this, text'])('is silent about `slide: %s`', directive => {
    const source = `# T\n\n## A\n\nText.\n\n## B\n\n<!-- slide: ${directive} -->\n\n![](a.png)\n\n## C\n\nText.`
    const { slides, warnings } = compileSlides(source)
    expect(slides.join()).not.toContain('a.png')
    expect(warnings).toEqual([])
  })
})

describe('footnotes', () => {
  it('appear on each slide that has their mark, and not on others', () => {
    const source =
      '# T\n\n## A\n\nOne.[^a]\n\n## B\n\nTwo.\n\n## C\n\n- Three[^b]\n- Four[^a]\n\n[^a]: Survey.\n[^b]: Guess.\n[^1]: Unused.'
    expect(compileSlides(source).footnotes).toEqual(['', '1 Survey.', '', '1 Survey.2 Guess.', ''])
  })

  it('are cut with a notice if they are long, and stay whole in the notes', () => {
    const { footnotes, notices, warnings, text } = compileSlides(
      `# T\n\n## A\n\nOne.[^a]\n\n[^a]: ${'word '.repeat(300)}last`,
    )
    expect(footnotes[1]).toMatch(/^1 word .*…$/)
    expect(text).toContain('word last')
    expect({ notices, warnings }).toMatchObject({ notices: [{ code: 'text-shortened' }], warnings: [] })
  })

  it("include an image's credit", () => {
    expect(compileSlides('# T\n\n## A\n\n![](a.png)\n\n*Source: county survey*').footnotes[1]).toBe(
      'Source: county survey',
    )
  })
})

describe('captions', () => {
  it('come from the alt text of a figure, with the number that the text refers to', () => {
    const source =
      '# T\n\n## A\n\n![Queues. Source: survey](a.png){#fig-queue_1 width=50%}\n\n## B\n\nAs @fig-queue_1 shows, and not @fig-other-one.'
    expect(compileSlides(source).slides.slice(1, 3)).toEqual([
      'A: Figure 1. Queues. Source: survey / [a.png]',
      'B: As Figure 1 shows, and not other one.',
    ])
  })

  it.each(['a.png "Queues (2024)"', "a.png 'Queues'", '<my plots/a.png>', 'plots(2)/a.png'])(
    'get their number from the attributes after (%s)',
    destination => {
      const source = `# T\n\n## A\n\n![Queues](${destination}){ #fig:queue width=80% }\n\n## B\n\nSee @fig:queue.`
      expect(compileSlides(source).slides.slice(1, 3)).toEqual(['A: Figure 1. Queues / [a.png]', 'B: See Figure 1.'])
    },
  )

  it('are not the centred line that a pause reveals', () => {
    const source = '# T\n\n## A\n\n![](a.png)\n\n<!-- slide: pause -->\n\n<center>A heron</center>'
    const { slides } = compile(source, { file: 'a.md', findImage: url => ({ url, width: 800, height: 500 }) })
    expect(slides[1]!.body).toMatchObject([{ data: { startsClick: true } }])
  })

  it('leave braces that hold no attributes after a link with a title', () => {
    const source = '# T\n\n## A\n\nThe [set](https://example.org "Sets"){1, 2} is small.'
    expect(compileSlides(source).slides[1]).toBe('A: The set{1, 2} is small.')
  })

  it("number tables in the article's language", () => {
    const source = '# T\n\n## A\n\n| a |\n| - |\n| b |\n\n: Les étangs {#tbl-a}\n\n## B\n\nVoir @tbl-a.'
    expect(compileSlides(source, { language: 'fr' }).slides.slice(1, 3)).toEqual([
      'A: Tableau 1. Les étangs / a b',
      'B: Voir Tableau 1.',
    ])
  })

  it.each([
    [
      '<p><img src="a.png"> <img src="b.png"><br>Both are faster.</p>\n\nBut now it is slower.\n\n<p><img src="c.png"><br>Slower.</p>',
      ['A: Both are faster. / [a.png,b.png]', 'A: But now it is slower. / Slower. / [c.png]'],
    ],
    ['![](a.png)\nFaster.\n![](b.png)\nSlower.', ['A: Faster. / [a.png]', 'A: Slower. / [b.png]']],
    ['![](a.png) *Faster*\n\n![](b.png) *Slower*', ['A: Faster / [a.png]', 'A: Slower / [b.png]']],
  ])('stay with their images in %j', (body, slides) => {
    expect(compileSlides(`# T\n\n## A\n\n${body}`).slides.slice(1, -1)).toEqual(slides)
  })

  it("don't point back to a sentence that isn't shown", () => {
    const opening = 'If you want to run a job with no shell at all, you can pass the direct option to the runner.'
    const middle = `This is useful for ${'very '.repeat(26)}short jobs.`
    const filler = `${'The runner always subtracts the time that the shell needs to start. '.repeat(3)}`
    const source = `# T\n\n## A\n\n${filler}\n\n${opening} ${middle} Note that you cannot use wildcards in this case.\n\n\`\`\`sh\njob\n\`\`\``
    const [before, last] = compileSlides(source).slides.slice(-3)
    expect(before).toContain(opening)
    expect(last).toMatch(/in this case\. \/ job$/)
  })
})

describe('a Marp deck', () => {
  const compilePages = (...pages: string[]) => compileSlides(`---\nmarp: true\n---\n\n${pages.join('\n\n---\n\n')}`)

  it('has one slide for each page', () => {
    const { slides, warnings, text } = compilePages(
      '![bg left](a.png)\n# Doors\n## Who opens them',
      '# Uses\n\n#### Deliveries\n#### Night rounds',
      '# Live demo',
      'No heading. See [who](#who-holds-a-key).',
      '# The lock\n\n#### Who holds a key?\n- The porter\n- The driver\n\n![bg right:40% contain](b.png)',
    )
    expect(slides.slice(0, -1)).toEqual([
      'Doors: Who opens them / [a.png]',
      'Uses: Deliveries / Night rounds',
      'Live demo:',
      'Live demo: No heading. See who.',
      'The lock: Who holds a key? / The porter The driver / [b.png]',
    ])
    expect(warnings).toEqual([])
    expect(text).toMatch(/who-holds-a-key"?: ?"?the-lock/)
    expect(text).not.toContain('bg right')
  })

  it('keeps the headings that a directive needs', () => {
    const { slides } = compilePages('# T', '# A\n\nOne.\n\n## B\n\n<!-- slide: skip -->\n\nZQ\n\n## C\n\nThree.')
    expect(slides.slice(1, -1)).toEqual(['A: One.', 'C: Three.'])
  })
})

describe('front matter', () => {
  const wrap = (yaml: string, body = '## A\n\nText.') => `---\n${yaml}\n---\n\n${body}`

  it('puts the subtitle on the cover, instead of the description', () => {
    expect(compileSlides(wrap('title: T\nsubtitle: S\ndescription: D')).slides[0]).toBe('T: S')
  })

  it('matches keys in any letter case', () => {
    expect(readArticleMeta(wrap('Title: T\nLANG: fr\nExtends: kubernetes\nHide: [cncf]'), 'a.md')).toMatchObject({
      title: 'T',
      language: 'fr',
      extends: { line: 4, hide: [{ id: 'cncf', line: 5 }] },
    })
  })

  it("doesn't fail on a capitalized key of another tool", () => {
    const { warnings, notices } = compileSlides(wrap('Title: {a: b}\nTheme: dark'))
    expect({ warnings, notices }).toMatchObject({ warnings: [], notices: [{ line: 3 }] })
  })

  it("reads Quarto's format options", () => {
    const yaml = 'format:\n  revealjs:\n    logo: a.png\n    footer: Harvest\n    incremental: true'
    expect(readArticleMeta(wrap(yaml), 'a.md')).toMatchObject({
      look: { logo: { address: 'a.png', line: 4 } },
      footer: 'Harvest',
      incremental: true,
    })
  })

  it('cites the works in `references`', () => {
    const yaml =
      'title: T\nreferences:\n- id: roe\n  title: Caches\n  author: [{family: Roe, given: Jan}]\n  issued: {date-parts: [[2020]]}'
    expect(compileSlides(wrap(yaml, '## A\n\nSmall wins [@roe].')).slides.slice(1, 3)).toEqual([
      'A: Small wins (Roe 2020).',
      'References: Roe, J. (2020) Caches.',
    ])
  })
})

describe('attributes after a link with a title', () => {
  it.each([
    ['[Docs](https://example.org "Manual"){#manual}', 'manual'],
    ['[API](https://example.org "Manual"){target=_blank} notes', 'apitarget_blank-notes'],
  ])('keep the released URL of the heading %s', (heading, alias) => {
    const { slides } = compile(`# T\n\n## ${heading}\n\nText.`, { file: 'a.md' })
    expect(slides[1]!.alias).toBe(alias)
  })
})
