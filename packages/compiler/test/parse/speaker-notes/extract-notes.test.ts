import type { Deck } from '../../../src/model/deck.ts'
import { describe, expect, it } from 'vitest'
import { buildReadingView } from '../../../src/build-reading-view.ts'
import { compile } from '../../../src/compile.ts'
import { toPlainText } from '../../../src/model/nodes.ts'

const SECRET = 'Nobody knows of the test'

/** The published text of a deck: its slides and the public lines of its notes. */
function getPublishedText({ slides, text }: Deck): string {
  const notes = text
    .split('<!--\n')
    .slice(1)
    .map(part => part.split('\n-->')[0]!.split('\n'))
  const ranges = [...text.matchAll(/^articleNotes: (.*)$/gm)].map(
    ([, lines]) => JSON.parse(lines!) as [number, number][],
  )
  const shown = slides.flatMap(({ title, body, slots }) => [
    toPlainText(title),
    ...[...body, ...slots.flatMap(({ nodes }) => nodes)].map(block => toPlainText(block)),
  ])
  const read = ranges.flatMap((slideRanges, at) =>
    slideRanges.flatMap(([first, last]) => notes[at]?.slice(first - 1, last) ?? []),
  )
  return [...shown, ...read].join('\n')
}

/** Compiles `markdown` between a sentence and another heading. */
function compileBothViews(markdown: string, tool = '') {
  const [title, heading] = tool === 'Org' ? ['#+TITLE:', '*'] : tool === 'AsciiDoc' ? ['=', '=='] : ['#', '##']
  const source =
    `${title} Volcanoes\n\n${heading} Where they stand\n\n` +
    `Most stand where plates meet.\n\n${markdown}\n\n${heading} Where else\n\nOn islands.\n`
  const deck = compile(source, { file: 'a.md' })
  const read = buildReadingView(source, { file: 'a.md' })
  return {
    deck,
    page: read.passages
      .map(({ titleHtml, leadHtml, bodyHtml, answerHtml }) => [titleHtml, leadHtml, bodyHtml, answerHtml].join('\n'))
      .join('\n'),
  }
}

const BOX = 'Show the map.\n\n- first the ring\n- Nobody knows of the test\n\n### Then\n\n```js\nmap()\n```'

describe('speaker notes in the syntax of other tools', () => {
  it.each([
    ['Pandoc', `::: notes\n${BOX}\n:::`],
    ['Quarto', `::: {.notes}\n${BOX}\n:::`],
    ['Quarto, with more attributes', `:::: {#n1 .notes .smaller data-x="a b"}\n${BOX}\n::::`],
    ["a name of one's own", `::: {.speaker-notes}\n${BOX}\n:::`],
    ['French', `::: {.notes-orateur}\n${BOX}\n:::`],
    ['colons behind it', `::: notes :::\n${BOX}\n:::`],
    ['MyST', `:::{notes}\n${BOX}\n:::`],
    ['MyST, between backticks', `\`\`\`\`{notes}\n${BOX}\n\`\`\`\``],
    ['AsciiDoc', `[.notes]\n--\n${SECRET}.\n--`],
    ['a box in it', `::: notes\n::: {.callout-tip}\n## Mind\n${SECRET}.\n:::\nAnd more.\n:::`],
    [
      'a box around it',
      ':::: {.columns}\n::: {.column width="40%"}\nOn land.\n\n::: notes\n' +
        `${BOX}\n:::\n\n:::\n::: {.column}\nIn the sea.\n:::\n::::`,
    ],
    ['no end', `::: notes\nShow the map.\n\n${SECRET}.`],
    ['a quote around it', `> Said Ann.\n>\n> ::: notes\n> ${SECRET}.\n> :::`],
    ['a list around it', `- on land\n\n  ::: notes\n  ${SECRET}.\n  :::\n- in the sea`],
    ['reveal.js', `<aside class="notes">\n  ${SECRET}.\n</aside>`],
    ['reveal.js, with Markdown in it', `<aside class='notes small' data-markdown>\n\n${BOX}\n\n</aside>`],
    ['reveal.js, on one line', `<ASIDE CLASS=notes>${SECRET}, <b>none</b>.</ASIDE>`],
    [
      'reveal.js, within an element',
      `<div class="r-stack">\n<p>On land.</p>\n<aside class="notes"><aside>a</aside>${SECRET}.</aside>\n</div>`,
    ],
    ['an element without its end', `<aside class="notes">\n${SECRET}.`],
    ['a sentence around it', `On land<span class="notes">${SECRET}</span>, too.`],
    ['a component', `<Notes>\n  ${SECRET}.\n</Notes>`],
    ['Deckset', `^ Show the map.\n^ ${SECRET}.`],
    ['Deckset, over two lines', `^ Show the map, since\n${SECRET}.`],
    ['Beamer', `\\note{Show the map {\\em now}. ${SECRET}.}`],
    ['Org', `#+BEGIN_NOTES\n${SECRET}.\n#+END_NOTES`],
    ['words that mean the speaker', `Speaker notes: ${SECRET}.`],
    ['French words that mean the speaker', `**Notes de l’orateur\u00A0:**\n\n${SECRET}.`],
    ['a footnote of its own', `::: notes\nShow the map.[^1]\n:::\n\n[^1]: ${SECRET}.`],
  ])('stay private: %s', (name, markdown) => {
    for (const source of [markdown, markdown.replaceAll('\n', '\r\n')]) {
      const { deck, page } = compileBothViews(source, name)
      expect(getPublishedText(deck)).not.toMatch(/Nobody knows|Show the map/)
      expect(page).not.toMatch(/Nobody knows|Show the map/)
      expect(
        deck.slides
          .flatMap(({ notes }) => notes)
          .map(block => toPlainText(block))
          .join(),
      ).toContain(SECRET)
      expect(getPublishedText(deck)).toContain('On islands')
      expect(page).toContain('On islands')
    }
  })

  it('do not include note admonitions or code', () => {
    const { deck, page } = compileBothViews(`::: note\n${SECRET}.\n:::\n\n\`\`\`md\n::: notes\nIn code.\n:::\n\`\`\``)
    expect(getPublishedText(deck)).toContain(SECRET)
    expect(page).toContain(SECRET)
    expect(deck.text).toContain('::: notes\nIn code.\n:::')
  })

  const slides = ['# Volcanoes', '## Where\n\n- on land\n- in the sea', '## How high\n\nVery.']

  it.each([
    ['reveal.js', '---', `Note: Show the map.\n\n${SECRET}.`],
    ['reveal.js, below a list', '---', `\nNotes:\n- ${SECRET}`],
    ['reveal.js, slides below each other', '\n--', `Note: ${SECRET}.`],
    ['French', '---', `Note\u00A0: ${SECRET}.`],
    ['remark', '---', `???\n${SECRET}.`],
    ['Deckset', '---', `^${SECRET}.`],
    ['a converter', '<!-- Slide number: 3 -->', `### Notes:\n${SECRET}.`],
  ])('end with their slide in a deck: %s', (_, separator, note) => {
    const source = slides.map(slide => `${slide}\n\n${note}`).join(`\n${separator}\n`)
    const deck = compile(source, { file: 'a.md' })
    expect(deck.slides.map(({ title }) => toPlainText(title))).toEqual(['Volcanoes', 'Where', 'How high', 'Questions?'])
    expect(getPublishedText(deck)).not.toContain(SECRET)
    expect(
      deck.slides.slice(0, 3).every(({ notes }) =>
        notes
          .map(block => toPlainText(block))
          .join()
          .includes(SECRET),
      ),
    ).toBe(true)
    expect(deck.warnings).toEqual([])
  })

  it('get one notice in an article, where "Note:" may be public', () => {
    const { deck } = compileBothViews('Note: they are hot.\n\nNotes:\n\n- very hot')
    expect(getPublishedText(deck)).toContain('Note: they are hot.')
    expect(deck.warnings).toEqual([])
    expect(deck.notices.map(({ line, message }) => `${line}: ${message}`)).toEqual([
      '7: “Note:” is public here. For a speaker note, use <!-- note: … -->',
    ])
  })
})

describe('deckset slides', () => {
  it('compile without their presentation settings', () => {
    const { slides, warnings } = compile(
      'footer: School garden\nslidenumbers: true\n\n# [fit] Bees\n\n---\n\n![left fit](a.png)\n\n' +
        '# Where\n\n[.column]\n\nIn gardens.\n\n---\n\n# When\n\n[.text: #fff, alignment(left)]\n\nIn summer.',
      { file: 'a.md', findImage: url => ({ url: `./images/${url}`, width: 640, height: 400 }) },
    )
    expect(slides.map(({ title, body }) => [toPlainText(title), ...body.map(block => toPlainText(block))])).toEqual([
      ['Bees'],
      ['Where', 'In gardens.'],
      ['When', 'In summer.'],
      ['Questions?'],
    ])
    expect(slides[1]!.slots).toHaveLength(1)
    expect(warnings).toEqual([])
  })
})

it('names the lines of an included file in which "Note:" is public', () => {
  const findText = () => 'Text.\n\nNote: say they are hot.\n\nNote: say very hot.\n'
  const { warnings } = compile('## A\n\nText.\n\n{{< include part.md >}}\n', { file: 'a.md', findText })
  expect(warnings).toMatchObject([
    { line: 5, message: expect.stringContaining('in part.md:3, “Note:” is public here') },
    { line: 5, message: expect.stringContaining('in part.md:5, “Note:” is public here') },
  ])
})
