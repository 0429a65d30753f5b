import type { CompileOptions } from '../../../src/model/compile-options.ts'
import type { Deck } from '../../../src/model/deck.ts'
import type { Slide } from '../../../src/model/slide.ts'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { compile } from '../../../src/compile.ts'
import { toPlainText } from '../../../src/model/nodes.ts'
import { getSlideBlocks } from '../../../src/model/slide.ts'
import { scaleRuns } from '../../sweep.ts'

const KEY = '<!-- slide: key -->'
const IMAGE = '![](storm.png)'

function compileArticle(source: string, options: Partial<CompileOptions> = {}): Deck {
  return compile(source, {
    file: 'a.md',
    language: 'en',
    findImage: url => ({ url, width: 640, height: 480 }),
    ...options,
  })
}

function getText(slide: Slide): string {
  return getSlideBlocks(slide)
    .map(block => toPlainText(block))
    .join(' ')
    .trim()
}

/** Returns the visible text of the slides between the cover and the closing slide. */
function getTexts(source: string, options?: Partial<CompileOptions>): string[] {
  return compileArticle(source, options).slides.slice(1, -1).map(getText)
}

function createCode(lines: number, name = 'open'): string {
  return `\`\`\`js\n${Array.from({ length: lines }, (_, i) => `${name}(${i})`).join('\n')}\n\`\`\``
}

/** A sentence that its number identifies. */
function createSentence(id: number, words = 14): string {
  return `Sentence S${id} ${'waters the garden beds daily '
    .repeat(words)
    .split(' ')
    .slice(0, words - 2)
    .join(' ')}.`
}

function createParagraph(firstId: number, sentences: number): string {
  return Array.from({ length: sentences }, (_, i) => createSentence(firstId + i)).join(' ')
}

function findIds(text: string): number[] {
  return [...text.matchAll(/\bS(\d+)/g)].map(([, id]) => Number(id))
}

const sentenceSpec = fc.record({ words: fc.integer({ min: 3, max: 45 }), isKey: fc.nat(3).map(n => n === 0) })
const paragraphSpec = fc.array(sentenceSpec, { minLength: 1, maxLength: 8 })
const figureSpec = fc.constantFrom(
  IMAGE,
  createCode(2),
  createCode(16),
  '- one\n- two',
  '$$a = b$$',
  '| a |\n|-|\n| b |',
  '> Wet.',
  '### Sub',
)
const PROPERTY_OPTIONS = { numRuns: scaleRuns(4) }

/** Numbers the sentences of generated blocks. */
function writeArticle(blocks: (string | { words: number; isKey: boolean }[])[], hasKeys: boolean) {
  const sentences: { text: string; isKey: boolean }[] = []
  const parts = blocks.map(block =>
    typeof block === 'string'
      ? block
      : block
          .map(({ words, isKey }) => {
            const text = createSentence(sentences.length, words)
            sentences.push({ text, isKey })
            return hasKeys && isKey ? `${KEY}${text}` : text
          })
          .join(' '),
  )
  return { source: `## Topic\n\n${parts.join('\n\n')}\n\n## Other\n\n### Last\n\nText.`, sentences }
}

describe('a text slide', () => {
  it('shows consecutive whole sentences, none of them twice', async () => {
    await fc.assert(
      fc.property(fc.array(paragraphSpec, { minLength: 1, maxLength: 12 }), blocks => {
        const { source, sentences } = writeArticle(blocks, false)
        const texts = getTexts(source).filter(text => findIds(text).length > 0)
        expect(texts).not.toEqual([])
        for (const text of texts) expect(sentences.map(({ text }) => text).join(' ')).toContain(text)
        const ids = texts.flatMap(findIds)
        expect(ids).toEqual([...new Set(ids)].toSorted((a, b) => a - b))
      }),
      PROPERTY_OPTIONS,
    )
  })

  it('shows a short section in full, with its contrast and its conclusion', () => {
    const paragraphs = [
      'Pessimistic locking blocks other writers. The first writer takes a lock on the row and keeps it until the commit.',
      'By contrast, optimistic locking checks at the end. No writer ever waits for another one. In the end we chose it.',
    ]
    expect(getTexts(`## Locks\n\n${paragraphs.join('\n\n')}`)).toEqual([paragraphs.join(' ')])
  })

  it('is made for every 180 words, under the heading and without a counter', () => {
    const paragraphs = Array.from({ length: 9 }, (_, i) => createParagraph(i * 10, 4))
    const slides = compileArticle(`## Beds\n\n${paragraphs.join('\n\n')}`).slides.slice(1, -1)
    expect(slides.map(({ title, alias }) => [toPlainText(title), alias])).toEqual([
      ['Beds', 'beds'],
      ['Beds', 'beds-2'],
      ['Beds', 'beds-3'],
    ])
    const everywhere = slides
      .flatMap(({ body, notes }) => [...body, ...notes].map(block => toPlainText(block)))
      .join(' ')
    for (const paragraph of paragraphs) expect(everywhere).toContain(paragraph)
  })

  it('prefers the passage about the heading', () => {
    const point = 'A cache keeps responses close to visitors, so a warm cache answers without the origin server.'
    const filler = 'We do not yet say why or how, and no one has had a lot to add to it so far. '
    const body = `${filler.repeat(3)}

${point}

${filler.repeat(3)}`
    expect(
      getTexts(`## Cache

${createCode(16)}

${body}`).slice(1),
    ).toEqual([point])
  })

  it('ends before a sentence that announces the subsections', () => {
    expect(getTexts('# T\n\nProbably not.\n\nHere is why:\n\n## Cost\n\nIt is high.')).toEqual([
      'Probably not.',
      'It is high.',
    ])
  })

  it('is titled by its bold opening, which it does not repeat', () => {
    const source = `## A\n\n${IMAGE}\n\n${createCode(1)}\n\n**Too much — far too much:** ${createParagraph(0, 6)}`
    const slides = compileArticle(source).slides.slice(-3, -1)
    expect(slides.map(slide => [toPlainText(slide.title), getText(slide)])).toEqual([
      ['Too much — far too much', expect.stringMatching(/^Sentence S0/)],
      ['Too much — far too much', expect.stringMatching(/^Sentence S3/)],
    ])
  })

  it('counts Chinese text by its characters', () => {
    const sentence = '缓存把响应保存在离访问者很近的地方以便快速读取。'
    const texts = getTexts(`## 缓存\n\n${sentence.repeat(10)}`, { language: 'zh' })
    expect(texts.map(text => text.replaceAll(' ', ''))).toEqual([sentence.repeat(5), sentence.repeat(5)])
  })
})

describe('a caption', () => {
  it('is the paragraph next to the figure', () => {
    const caption = 'When all clients retry at the same moment, they overload the server again.'
    expect(getTexts(`## A\n\n${createParagraph(0, 4)}\n\n${caption}\n\n${IMAGE}`)).toEqual([
      createParagraph(0, 4),
      caption,
    ])
  })

  it('is the end of a long paragraph, from the sentence that it refers to', () => {
    const ending = 'A policy lists the modules that a program may load. It looks like this:'
    const texts = getTexts(`## A\n\n${createParagraph(0, 6)} ${ending}\n\n${createCode(1)}`)
    expect(texts.at(-1)).toBe(`${ending} open(0)`)
    expect(texts.slice(0, -1).join(' ')).toBe(createParagraph(0, 6))
  })

  it('follows an image that has no text before it', () => {
    expect(getTexts(`## A\n\n${IMAGE}\n\n${createParagraph(0, 6)}`).map(findIds)).toEqual([[0], [1, 2], [3, 4, 5]])
  })

  it('includes the rest of a sentence that a formula interrupts', () => {
    expect(
      getTexts(`## A\n\n${createParagraph(0, 7)}\n\nSince\n\\[\na = b\n\\]\nboth sides grow together.`).at(-1),
    ).toMatch(/Since .* both sides grow together\.$/)
  })

  it('continues without a warning', () => {
    const findImage = (url: string) => ({ url, width: 2000, height: 500 })
    expect(compileArticle(`## A\n\n${createParagraph(0, 5)}\n\n${IMAGE}`, { findImage }).warnings).toEqual([])
  })
})

it('keeps the short steps of a list together around a code block', () => {
  const steps = '1. Import it.\n2. Call it:\n\n   ```js\n   run()\n   ```\n\n3. Stop it.'
  expect(getTexts(`## A\n\n${steps}\n\n${createParagraph(0, 7)}`)[0]).toBe('Import it. Call it: run() Stop it.')
})

describe('marked text', () => {
  const blocksSpec = fc.array(fc.oneof(paragraphSpec, paragraphSpec, figureSpec), { minLength: 1, maxLength: 7 })

  it('always appears in full with slide: key', async () => {
    await fc.assert(
      fc.property(blocksSpec, blocks => {
        const { source, sentences } = writeArticle(blocks, true)
        const shown = getTexts(source).join(' ')
        for (const { text } of sentences.filter(({ isKey }) => isKey)) expect(shown).toContain(text)
      }),
      PROPERTY_OPTIONS,
    )
  })

  it('is all text with density: reading', async () => {
    await fc.assert(
      fc.property(blocksSpec, blocks => {
        const { source, sentences } = writeArticle(blocks, false)
        const shown = getTexts(`---\ndensity: reading\n---\n\n${source}`).join(' ')
        expect(findIds(shown)).toEqual(sentences.map((_, id) => id))
      }),
      PROPERTY_OPTIONS,
    )
  })

  it.each([KEY, '<!-- slide: this, minutes 2 -->\n\n'])('with %j takes no slide from another paragraph', mark => {
    const paragraphs = Array.from({ length: 6 }, (_, i) => createParagraph(i * 10, 4))
    const before = getTexts(`## A\n\n${paragraphs.join('\n\n')}`)
    const after = getTexts(`## A\n\n${paragraphs.slice(0, -1).join('\n\n')}\n\n${mark}${paragraphs.at(-1)}`)
    expect(after).toEqual([...before, expect.stringContaining('S50')])
  })

  it('appears after a pause', () => {
    const step = `${createSentence(10)}\n\n**Bold.** ${createParagraph(20, 7)}`
    expect(getTexts(`## A\n\nFirst.\n\n<!-- slide: pause -->\n\n${step}`).join()).toContain('S10')
  })

  it('is shortened for slide: together, which passes --strict', () => {
    const { slides, warnings } = compileArticle(
      `## A\n\n<!-- slide: together -->\n\n${createParagraph(0, 5)}\n\n## B\n\n${createParagraph(10, 5)}\n\n${createCode(3)}`,
    )
    expect(slides).toHaveLength(3)
    expect(warnings).toEqual([])
  })
})

it('warns about an unknown density', () => {
  expect(compileArticle('---\ndensity: high\n---\n\nText.').warnings).toMatchObject([
    { line: 2, message: expect.stringContaining('talk, reading or slides') },
  ])
})

describe('text about the article', () => {
  const createArticle = (opening: string, closing = '') =>
    `---\ntitle: Nodes\n---\n\n${opening}\n\n## Result\n\nNo request failed.\n\n${closing}`

  it.each([
    ['**Author**: A. Writer (Example Corp)', ['A. Writer']],
    ['_By [Ann Lee](https://example.org) and Bo van Dijk_', ['Ann Lee', 'Bo van Dijk']],
    ['**Auteurs :** Zoé Martin, Léo Petit', ['Zoé Martin', 'Léo Petit']],
  ])('goes to the cover: %s', (byline, authors) => {
    const { slides, publicBlocks } = compileArticle(createArticle(byline))
    expect(slides.map(({ id }) => id)).toEqual(['cover', 'result', 'end'])
    expect(slides[0]?.props.authors).toEqual(authors)
    expect(publicBlocks).toHaveLength(3)
  })

  it.each([
    ['> **Note:** This post first appeared on the Example Corp blog.', ''],
    ['', '---\n\n_A. Writer is an engineer at Example Corp._'],
    ['', '## About the author\n\nShe grows tomatoes.'],
    ['## Benefits\n\nDraining offers several advantages:', ''],
  ])('gets no slide, but is in the notes: %j %j', (opening, closing) => {
    const source = createArticle(opening, closing).replace('advantages:\n\n## ', 'advantages:\n\n### ')
    expect(getTexts(source)).toEqual(['No request failed.'])
    expect(compileArticle(source).text).toMatch(/first appeared|an engineer|tomatoes|several advantages/)
  })

  it.each(['By default, Kubernetes waits.', 'By Monday', 'The paper was first published in 1978.', `${KEY}By Ann Lee`])(
    'is not %j',
    opening => {
      expect(getTexts(createArticle(opening))).toHaveLength(2)
    },
  )

  it('keeps the URL of a section that has no slide', () => {
    const { text } = compileArticle('# T\n\n## Benefits\n\nThere are several:\n\n### Speed\n\nIt is fast.')
    expect(text).toContain('moved: { benefits: speed }')
  })
})

describe('a shortened talk', () => {
  const source = [
    '# An outage\n\n## What happened\n\nWe run three replicas.',
    'Each one has its own disk.',
    'The disks are in one rack.',
    '**The rack lost power, and we lost all three.**\n\n## Thanks to our sponsor\n\nExample Corp paid for the pizza.',
  ].join('\n\n---\n\n')

  it('keeps the most important slides and lists the others', () => {
    const { slides, notices, warnings } = compileArticle(source, { minutes: 1 })
    expect(slides.slice(1, -1).map(getText)).toEqual(['The rack lost power, and we lost all three.'])
    expect(notices.map(({ line }) => line)).toEqual([5, 9, 13, 21])
    expect(warnings).toEqual([])
  })

  it('keeps key sentences', () => {
    expect(getTexts(source.replace('Each one', `${KEY}Each one`), { minutes: 1 })).toEqual([
      'Each one has its own disk.',
    ])
  })
})
