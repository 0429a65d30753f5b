import type { Slide } from '../../../src/model/slide.ts'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { compile } from '../../../src/compile.ts'
import { applyLayouts } from '../../../src/layout/fit/apply-layouts.ts'
import { fitSlide, layOutBlocks } from '../../../src/layout/fit/fit-slide.ts'
import { createReporter } from '../../../src/model/diagnostics.ts'
import { toPlainText } from '../../../src/model/nodes.ts'
import { parseMarkdown } from '../../../src/parse/markdown/parse.ts'

const SIZES: Record<string, [number, number]> = { square: [900, 900], small: [600, 340], chart: [900, 460] }

function findImage(url: string) {
  const [width, height] = SIZES[url.split('.')[0]!] ?? [1600, 900]
  return { url: `./images/${url}`, width, height }
}

function compileSection(markdown: string, title = 'Retries') {
  const deck = compile(`---\ntitle: Talk\nlang: en\n---\n\n## ${title}\n\n${markdown}`, { file: 'a.md', findImage })
  return { ...deck, slides: deck.slides.slice(1, -1) }
}

const getLayouts = (markdown: string, title?: string) =>
  compileSection(markdown, title).slides.map(slide => slide.layout)
const toList = (items: string[], marker = '-') => items.map(item => `${marker} ${item}`).join('\n')
const toNamed = (names: string, marker?: string) =>
  toList(
    names.split('|').map(name => `**${name}** – Some text`),
    marker,
  )
const toFence = (info: string, lines: number, line = 'run()') => `\`\`\`${info}\n${`${line}\n`.repeat(lines)}\`\`\``

const SENTENCE = 'The database paused for only nine seconds, but that was long enough for every request to time out.'
const CARDS = toNamed('Time|Count|Share')
const PROS_AND_CONS = '**Pros**\n\n- One policy\n- No release\n\n**Cons**\n\n- Hides failures'

describe('the shape of the Markdown', () => {
  it.each([
    ['statement', 'Every retry is a bet.'],
    ['long-list', `${SENTENCE}\n\n${SENTENCE}`],
    ['long-list', toList([SENTENCE, SENTENCE, SENTENCE])],
    ['short-list', toList(['Traffic rises', 'Load arrives in waves', 'Queues never drain'])],
    ['bullets', toList([...'abcdefg'])],
    ['bullets', '- Parent\n  - Child\n- Other'],
    ['cards', toNamed('Backoff|Jitter')],
    ['cards', toList(['**Time:** one deadline', '`count`: three attempts', 'Share – a tenth'])],
    ['cards', toNamed('2FA|3D|5G')],
    ['cards', toNamed('RFC 1918|RFC 1919|RFC 2001')],
    ['cards', toNamed('2019|2024')],
    ['figure', '- **64×** the load'],
    ['figures', toList(['**40 s** to recover', '**1.1×** the load', '**$1,250.5M** saved'])],
    ['figures', toNamed('1024 MB|2048 MB|4096 MB')],
    ['figures', toList(['**18 min** before', '**6 min** after'])],
    ['steps', toNamed('Classify|Pay|Wait', '1.')],
    ['step-rows', toList(['Count every attempt', 'Find every layer'], '1.')],
    ['timeline', toNamed('2022|2023|2024')],
    ['timeline', toNamed('Sept. 2022|Q1 2023|2024-05-01|Today')],
    ['timeline', toNamed('09:14|09:20|10:02 UTC')],
    ['timeline', toNamed('2022年3月|2023年|2024年')],
    ['timeline', toNamed('2.1|2.2|2.3')],
    ['timeline', toNamed('1.9|1.10|2.0')],
    ['timeline', toNamed('v3|v2.1|1.0.4')],
    ['cards', toNamed('1.2.0|1.3.0')],
    ['figures', toNamed('4.8|4.6|4.5')],
    ['figures', toNamed('1.5|2.3|4.8')],
    ['figures', toNamed('1.000.000|2.000.000')],
    ['figures', toList(['**0.91** precision', '**0.93** recall', '**0.95** accuracy'])],
    ['pros-cons', PROS_AND_CONS],
    ['code', toFence('ts', 8)],
    ['tall-code', toFence('ts', 18)],
    ['terminal', toFence('console', 3, '$ drill pause')],
    ['quote', '> It was back in nine seconds.'],
    ['formula', '$$E = mc^2$$'],
    ['picture', '![Waves](waves.png)\n\nRetries per second.'],
    ['picture', '![Latency chart](latency.jpg)'],
    ['picture', '![The sea](small.jpg)'],
    ['picture', '![The sea](sea.jpg)\n\nWe run the drill every month.'],
    ['picture-text', `${SENTENCE}\n\n![Clients](square.png)`],
    ['placeholder', '<img src="https://example.org/layers.png" alt="Layer_Diagram_v2">'],
  ])('picks %s for %j', (layout, markdown) => {
    expect(getLayouts(markdown)).toEqual([layout])
  })

  it('puts an image beside a long title and caption if it is larger there', () => {
    const section = `${SENTENCE}\n\n![Waves](chart.png)`
    expect(getLayouts(section)).toEqual(['picture'])
    expect(getLayouts(section, 'Every retry is a bet that the server still has some room to spare')).toEqual([
      'picture-text',
    ])
  })

  it('falls back rather than break a word', () => {
    const list = toList(['Eins', 'Zwei', 'Drei'])
    expect(getLayouts(list, 'Wiederholungsversuchsbegrenzung')).toEqual(['bullets'])
    expect(getLayouts(list, 'Grenzen')).toEqual(['short-list'])
  })

  it('takes a title from a directive into account', () => {
    const directive = '<!-- slide: this, title Wiederholungsversuchsbegrenzung -->'
    expect(getLayouts(`${directive}\n\n${toList(['Eins', 'Zwei', 'Drei'])}`)).toEqual(['bullets'])
  })

  it('colours two lists as good and bad only if their labels say so', () => {
    const getKind = (first: string, second: string) =>
      compileSection(`**${first}**\n\n- a\n\n**${second}**\n\n- b`).slides[0]!.props.kind
    expect([getKind('Avantages', 'Inconvénients'), getKind('Cons', 'Pros'), getKind('Before', 'After')]).toEqual([
      'pros-cons',
      'cons-pros',
      'neutral',
    ])
  })

  it('labels a remote image with its site', () => {
    const { slides } = compileSection('![Layers](https://example.org/layers.png)')
    expect(toPlainText(slides[0]!.body)).toBe('Image on example.org Layers')
  })

  it.each(['ts [retry.ts] {1}', 'ts title="retry.ts"'])('shows the file name of %s', info => {
    expect(compileSection(toFence(info, 2)).slides[0]!.props.codeFile).toBe('retry.ts')
  })

  it('keeps a table of many narrow columns whole', () => {
    const row = (name: string) => `| ${name} |${' 1 |'.repeat(8)}`
    const { slides } = compileSection([row('Bit'), `|${' - |'.repeat(9)}`, row('Value'), row('Mask')].join('\n'))
    expect(slides).toMatchObject([{ layout: 'table', props: { size: 'huge' } }])
  })

  it('splits a long quotation between sentences, each part with its attribution', () => {
    const { slides, warnings } = compileSection(`> ${`${SENTENCE} `.repeat(10)}\n>\n> — The engineer`)
    expect(slides.map(({ body }) => toPlainText(body))).toEqual(
      Array.from({ length: 2 }).fill(`${`${SENTENCE} `.repeat(5)}— The engineer`),
    )
    expect(warnings).toEqual([])
  })
})

describe('slide: layout', () => {
  const request = (name: string, markdown: string) => compileSection(`<!-- slide: layout ${name} -->\n\n${markdown}`)

  it.each([
    ['cards', toNamed('2022|2023|2024'), 'cards'],
    ['timeline', toNamed('Spring|Summer|Autumn'), 'timeline'],
    ['steps', CARDS, 'steps'],
    ['figures', toList(['**Half** the cost', '**Twice** the speed']), 'figures'],
    ['short-list', 'One thing. Another thing.', 'short-list'],
    ['bullets', CARDS, 'bullets'],
    ['terminal', toFence('sh', 2), 'terminal'],
    ['code', toFence('console', 2, '$ ls'), 'code'],
    ['picture', '![The sea](sea.jpg)', 'picture'],
    ['photo', '![The sea](sea.png)', 'photo'],
    ['picture-text', 'A chart.\n\n![Waves](waves.png)', 'picture-text'],
    ['cards', CARDS, 'cards'],
    ['tall-code', `It runs.\n\n${toFence('ts', 4)}`, 'tall-code'],
  ])('%s overrides the shape', (name, markdown, layout) => {
    expect(request(name, markdown)).toMatchObject({ slides: [{ layout }], warnings: [], notices: [] })
  })

  it("says what it needs if the content doesn't suit", () => {
    expect(request('timeline', '| a |\n| - |\n| b |')).toMatchObject({
      slides: [{ layout: 'table' }],
      warnings: [{ code: 'layout-not-suitable', message: expect.stringContaining('`**2024** – text`') }],
    })
  })

  it('passes --strict with a released name that has no effect', () => {
    expect(request('bullets', '| a |\n| - |\n| b |')).toMatchObject({
      warnings: [],
      notices: [{ code: 'layout-not-suitable' }],
    })
  })
})

describe('blocks as written', () => {
  const [base] = compileSection('Text.').slides as [Slide]
  function layOut(markdown: string) {
    const blocks = parseMarkdown(markdown).children.map((block, order) => ({ ...block, data: { order } }))
    const { slide, fits } = layOutBlocks(
      { ...base, props: {}, isArranged: false, isVerbatim: true },
      blocks as Slide['body'],
      'en',
    )
    const context = { language: 'en', report: createReporter('') }
    return { slides: applyLayouts(fitSlide(slide, context), context), fits, blocks }
  }

  it.each([
    ['cards', CARDS],
    ['short-list', toList(['One', 'Two', 'Three'])],
    ['bullets', '- Parent\n  - Child\n- Other'],
    ['quote', '> It was back.'],
    ['code', toFence('ts', 3)],
    ['pros-cons', PROS_AND_CONS],
  ])('keep a caption above and a closing line below %s', (layout, markdown) => {
    const { slides, fits } = layOut(`First this.\n\n${markdown}\n\nThen that.`)
    expect({ slides, fits }).toMatchObject({ slides: [{ layout, props: { caption: 1, closing: 1 } }], fits: true })
    expect(toPlainText(slides[0]!.body)).toMatch(/^First this\..*Then that\.$/)
  })

  it("stay on one slide with all their words, even if they don't fit", async () => {
    const shapes = (count: number) => [
      toList(Array.from<string>({ length: count }).fill(SENTENCE)),
      `${SENTENCE} `.repeat(count),
      `> ${`${SENTENCE} `.repeat(count)}`,
      toFence('ts', 3 * count),
    ]
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 16 }), fc.nat(3), (count, shape) => {
        const { slides, fits, blocks } = layOut(shapes(count)[shape]!)
        const getLetters = (some: Slide['body']) => toPlainText(some).replaceAll(' ', '')
        expect(slides.map(({ body }) => getLetters(body))).toEqual([getLetters(blocks as Slide['body'])])
        if (count <= 3 || count >= 14) expect(fits).toBe(count <= 3)
      }),
      { numRuns: 40 },
    )
  })
})

it('gives each of two long labelled lists its own title', () => {
  const list = Array.from({ length: 7 }, (_, at) => `- Explain step number ${at} of the lesson, with an example`).join(
    '\n',
  )
  const { slides } = compileSection(`Some context.\n\n**Lesson one**\n\n${list}\n\n**Lesson two**\n\n${list}`)
  expect(slides.map(({ title }) => toPlainText(title))).toEqual(['Retries', 'Lesson one', 'Lesson two'])
})
