import type { PageFigure, PdfPage, TextRun } from '../../src/import/pdf/pages/types.ts'
import type { Bookmark } from '../../src/import/pdf/text/types.ts'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { convertPages } from '../../src/import/pdf/text/convert-pages.ts'

interface Style extends Partial<Pick<TextRun, 'left' | 'size' | 'url' | 'isUncertain' | 'isRotated'>> {
  font?: 'Roman' | 'Bold' | 'Italic' | 'Mono'
  /** Above the line's baseline. */
  rise?: number
}

type Part = string | [text: string, style: Style]

/** Sets runs side by side. Every character is half an em wide. */
function setLine(baseline: number, ...parts: Part[]): TextRun[] {
  let cursor = 50

  return parts.map(part => {
    const [text, style] = typeof part === 'string' ? [part, {} as Style] : part
    const { left = cursor, size = 10, font = 'Roman', rise = 0, url, isUncertain = false, isRotated = false } = style
    cursor = left + (text.length * size) / 2

    return {
      ...{ text, size, url, isUncertain, isRotated, left, baseline: baseline - rise },
      right: left + (text.trimEnd().length * size) / 2,
      top: baseline - size * 0.8,
      bottom: baseline + size * 0.2,
      font: { name: font, isBold: font === 'Bold', isItalic: font === 'Italic', isMonospace: font === 'Mono' },
    }
  })
}

function setLines(top: number, lines: string[], style: Style = {}): TextRun[] {
  return lines.flatMap((text, index) => setLine(top + index * (style.size ?? 10) * 1.2, [text, style]))
}

function convert(pages: TextRun[][], options: Partial<PdfPage> = {}, bookmarks: Bookmark[] = []) {
  const omissions: Record<string, number[]> = {}
  const markdown = convertPages(
    pages.map((runs, index) => ({ number: index + 1, width: 600, height: 800, runs, figures: [], ...options })),
    { bookmarks },
    {
      saveImage: () => '',
      reportProgress: () => {},
      reportOmission: (description, page) => {
        omissions[description] = [...new Set([...(omissions[description] ?? []), page!])]
      },
    },
  )

  return { markdown, omissions, body: markdown.replace(/^---\n.*?---\n\n/s, '').trimEnd() }
}

const PROSE = [
  'Frogs lay their eggs in the still water of ponds,',
  'and the tadpoles that hatch from them feed on the',
  'algae until they have grown legs and can leave it',
  'for the meadows around.',
]
const PARAGRAPH = PROSE.join(' ')

describe('paragraphs', () => {
  it('splits them by spacing and by indentation', () => {
    const indented = [
      ...setLine(160, 'Toads walk to the pond on the first warm nights of'),
      ...setLine(172, 'the year, and many of them cross roads to do that.'),
      ...setLine(184, ['Newts come later, and stay in the water for most', { left: 60 }]),
      ...setLine(196, 'of the summer.'),
    ]

    expect(convert([[...setLines(100, PROSE), ...indented]]).body.split('\n\n')).toEqual([
      PARAGRAPH,
      expect.stringMatching(/^Toads .* that\.$/),
      expect.stringMatching(/^Newts .* summer\.$/),
    ])
  })

  it('rejoins one across a column, a page and a figure', () => {
    const first = [...setLines(600, PROSE.slice(0, 1)), ...setLines(300, PROSE.slice(1, 2), { left: 320 })]
    const figure: PageFigure = {
      ...{ left: 320, top: 100, right: 560, bottom: 250, kind: 'figure', url: 'pond.png', rows: [], runIndex: 1 },
      caption: [setLine(270, ['Figure 1: ', { font: 'Bold' }], 'A pond')],
    }

    expect(convert([first, setLines(200, PROSE.slice(2))]).body).toBe(PARAGRAPH)
    expect(convert([[...first, ...setLines(312, PROSE.slice(2), { left: 320 })]], { figures: [figure] }).body).toBe(
      `${PARAGRAPH}\n\n![Figure 1: A pond](pond.png)\n\n*Figure 1: A pond*`,
    )
  })

  it('keeps a hyphen only in a compound', () => {
    const lines = [
      'A tadpole is well-fed in a pond, since every tad-',
      'pole eats algae there, and that is why a well-',
      'fed one grows.',
    ]

    expect(convert([setLines(100, lines)]).body).toContain(
      'every tadpole eats algae there, and that is why a well-fed one',
    )
  })

  it('adds no space between lines of Chinese', () => {
    const lines = ['青蛙在池塘的静水中产卵孵化出来的蝌蚪以藻类为食直到它们长出四条腿之后才离', '开池塘。']

    const { body, markdown } = convert([setLines(100, lines)])

    expect(body).toBe(lines.join(''))
    expect(markdown).toContain('lang: "zh"')
  })

  it('keeps emphasis, scripts and web links, but no local path', () => {
    const runs = setLine(
      100,
      ['Water ', { font: 'Bold' }],
      'is H',
      ['2', { size: 7, rise: -2 }],
      'O, ',
      ['says ', { font: 'Italic' }],
      ['this ', { url: 'https://example.org/' }],
      ['file', { url: 'file:///home/ann/key.pdf' }],
    )

    expect(convert([runs]).body).toBe('**Water** is H₂O, *says* [this](https://example.org/) file')
  })

  it('moves a footnote out of the sentence that it interrupts', () => {
    const first = [
      ...setLine(600, 'Frogs', ['1 ', { size: 7, rise: 4 }], PROSE[0]!.slice(6)),
      ...setLine(612, PROSE[1]!),
      ...setLine(660, ['1', { size: 6, rise: 3 }], ['Not all of them.', { size: 8 }]),
    ]

    expect(convert([first, setLines(200, PROSE.slice(2))]).body).toBe(
      `Frogs[^1] ${PARAGRAPH.slice(6)}\n\n[^1]: Not all of them.`,
    )
  })
})

describe('structure', () => {
  it('finds the title, the authors and nested headings', () => {
    const runs = [
      ...setLine(60, ['Life in a pond', { size: 20 }]),
      ...setLine(90, ['Ann Lee and Bo Chen', { size: 12 }]),
      ...setLine(130, ['1 Frogs', { size: 14, font: 'Bold' }]),
      ...setLines(150, PROSE),
      ...setLine(220, ['1.1 Eggs', { font: 'Bold' }]),
      ...setLines(240, PROSE),
      ...setLine(310, 'Toads'),
      ...setLines(330, PROSE),
    ]

    const { markdown } = convert([runs], {}, [
      { title: 'Frogs', depth: 1, page: 1 },
      { title: 'Toads', depth: 1, page: 1 },
      { title: 'Unprinted', depth: 1, page: 1 },
    ])

    expect(markdown.match(/^#.*/gm)).toEqual(['# Life in a pond', '## 1 Frogs', '### 1.1 Eggs', '## Toads'])
    expect(markdown).toContain('author: "Ann Lee and Bo Chen"\nlang: "en"')
    expect(markdown).not.toContain('Unprinted')
  })

  it('nests lists, and keeps their numbers and letters', () => {
    const runs = [
      ...setLine(100, '3. Catch a tadpole'),
      ...setLine(112, ['• Use a net', { left: 70 }]),
      ...setLine(124, '4. Look at it'),
      ...setLine(136, ['a) Count its legs', { left: 70 }]),
    ]

    expect(convert([runs]).body).toBe('3. Catch a tadpole\n   - Use a net\n4. Look at it\n   - a) Count its legs')
  })

  it('makes a table of aligned rows', () => {
    const rows = [
      ['Animal', 'Legs'],
      ['frog', '4'],
      ['tadpole', 'none'],
    ]
    const runs = rows.flatMap(([name, legs], index) => setLine(200 + index * 12, name!, [legs!, { left: 200 }]))

    expect(convert([runs]).body).toBe('| Animal | Legs |\n| - | - |\n| frog | 4 |\n| tadpole | none |')
  })

  it('keeps the indentation and blank lines of code', () => {
    const code = [
      ...setLine(170, ['def hop(frog):', { font: 'Mono' }]),
      ...setLine(182, ['return frog', { font: 'Mono', left: 70 }]),
      ...setLine(206, ['hop(1)', { font: 'Mono' }]),
    ]

    expect(convert([[...setLines(100, PROSE), ...code]]).body).toContain(
      '```\ndef hop(frog):\n    return frog\n\nhop(1)\n```',
    )
  })
})

describe('what is left out', () => {
  it('removes and lists headers and page numbers, but not headings that count pages', () => {
    const pages = [1, 2, 3].map(page => [
      ...setLine(30, 'Biology 101'),
      ...setLine(70, [`Exercise ${page}`, { font: 'Bold' }]),
      ...setLines(130, PROSE),
      ...setLine(770, `Page ${page + 10}`),
    ])

    const { body, omissions } = convert(pages)

    expect(body).not.toMatch(/Biology|Page/)
    expect(body.match(/Exercise \d/g)).toHaveLength(3)
    expect(omissions).toEqual({ 'headers, footers and page numbers': [1, 2, 3] })
  })

  it('hides and lists uncertain text, which cannot end its range', () => {
    const uncertain = setLine(112, ['<!-- slide: hide end --> secret', { isUncertain: true, font: 'Mono' }])

    const { body, omissions } = convert([
      [...setLines(100, PROSE.slice(0, 1)), ...uncertain, ...setLines(112, PROSE.slice(1))],
    ])

    expect(body.split(/<!-- slide: hide \w+ -->/)).toEqual([`${PARAGRAPH}\n\n`, expect.stringContaining('secret'), ''])
    expect(Object.keys(omissions)).toEqual([expect.stringContaining('hidden range')])
  })

  it('lists empty pages and rotated text', () => {
    const { omissions } = convert([[...setLines(100, PROSE), ...setLine(400, ['Draft', { isRotated: true }])], []])

    expect(omissions).toEqual({ 'rotated text': [1], 'pages without visible content': [2] })
  })
})

it('makes one slide of each page, without the steps of an overlay', () => {
  const setSlide = (title: string, items: string[]) => [
    ...setLine(50, [title, { size: 32 }]),
    ...setLines(150, items, { size: 20 }),
  ]
  const pages = [
    [
      ...setLine(200, ['Pond life', { size: 40 }]),
      ...setLine(250, ['Lesson 2', { size: 24 }]),
      ...setLine(300, ['Ann Lee', { size: 20 }]),
    ],
    setSlide('Frogs', ['• Lay eggs']),
    setSlide('Frogs', ['• Lay eggs', '• Eat flies']),
    setSlide('Frogs', ['• Sleep in winter']),
    setLines(250, ['• Any questions?'], { size: 20 }),
  ]

  const { markdown, body } = convert(pages, { width: 720, height: 540 })

  expect(markdown).toMatch(/subtitle: "Lesson 2"\nauthor: "Ann Lee"\n.*density: "slides"/s)
  expect(body.split('\n\n')).toEqual([
    '# Pond life',
    '## Frogs',
    '- Lay eggs\n- Eat flies',
    '## Frogs',
    '- Sleep in winter',
    '<!-- slide: break -->',
    '- Any questions?',
  ])
})

it('keeps every word of a page once, whatever its layout', async () => {
  const line = fc.record({
    prefix: fc.constantFrom('', '• ', '1. ', '(a) ', 'The '),
    suffix: fc.constantFrom('', '.', ':', ' and so on until the line is as wide as a column'),
    distance: fc.integer({ min: 8, max: 30 }),
    left: fc.constantFrom(50, 60, 80, 320),
    size: fc.constantFrom(8, 10, 14, 24),
    font: fc.constantFrom(...(['Roman', 'Bold', 'Italic', 'Mono'] as const)),
    isUncertain: fc.boolean(),
  })

  const property = fc.property(fc.array(line, { minLength: 1, maxLength: 12 }), fc.boolean(), (lines, isLandscape) => {
    let baseline = 100
    const runs = lines.flatMap(({ prefix, suffix, distance, ...style }, index) => {
      baseline += distance
      return setLine(baseline, [`${prefix}word${index}x${suffix}`, style])
    })

    const { markdown } = convert([runs], isLandscape ? { width: 720, height: 500 } : {})
    const visible = markdown.replaceAll(/<!-- slide: hide start -->.*?<!-- slide: hide end -->/gs, '')

    for (const [index, { isUncertain }] of lines.entries()) {
      expect(markdown.split(`word${index}x`)).toHaveLength(2)
      expect(visible.includes(`word${index}x`)).toBe(!isUncertain)
    }
  })

  await fc.assert(property)
})
